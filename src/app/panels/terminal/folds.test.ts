import { expect, test } from 'vitest';
import { generatedRanges } from './folds.ts';

const folded = (text: string) => generatedRanges(text).map(({ from, to }) => text.slice(from, to).trim());

test("the status and the last-applied annotation are folded, but not a field of the user's with that name", () => {
  const metadata =
    'metadata:\n  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: |\n      {}\n    a: b\n';
  expect(folded(`${metadata}spec:\n  status:\n    own: 1\nstatus:\n  replicas: 1\n`)).toEqual(['{}', 'replicas: 1']);
});

test('each item of a List has its own status', () => {
  const item = (phase: string) => `- kind: Pod\n  status:\n    phase: ${phase}\n`;
  expect(folded(`items:\n${item('A')}${item('B')}kind: List\n`)).toEqual(['phase: A', 'phase: B']);
});

import { expect, test } from 'vitest';
import { commandMoments } from './Moments.tsx';

const long = `kubectl patch ingress store -p '${'x'.repeat(200)}'`;

test.each([
  [{ type: 'terminal', terminal: 'page', input: `${long}\n` }, long],
  [{ type: 'terminal', terminal: 'page', input: 'y'.repeat(1_001) }, `${'y'.repeat(1_000)}…`],
  [{ type: 'editor', terminal: 'page', edit: 1, text: 'kind: Pod' }, '(saved in the editor)'],
] as const)('a replay lists what the student did (%#)', (command, text) => {
  expect(commandMoments([{ atUs: 1, command }])).toEqual([{ atUs: 1, text, isStep: false }]);
});

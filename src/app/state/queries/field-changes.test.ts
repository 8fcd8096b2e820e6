import { expect, test } from 'vitest';
import { fieldChanges } from './field-changes.ts';

test('names fields as deep down as they differ, and leaves away what every write changes', () => {
  const before = {
    metadata: { name: 'web', resourceVersion: '1' },
    spec: { containers: [{ image: 'a' }] },
    status: { phase: 'Pending' },
  };
  const after = {
    metadata: { name: 'web', resourceVersion: '2' },
    spec: { containers: [{ image: 'b' }], nodeName: 'node-1' },
    status: { phase: 'Pending' },
  };
  expect(fieldChanges(before, after)).toEqual([
    { path: 'spec.containers[0].image', before: '"a"', after: '"b"' },
    { path: 'spec.nodeName', before: undefined, after: '"node-1"' },
  ]);
  expect(fieldChanges(before, before)).toEqual([]);
  expect(fieldChanges(before, after, 1)).toHaveLength(1);
});

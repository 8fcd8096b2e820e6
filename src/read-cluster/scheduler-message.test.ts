import { expect, test } from 'vitest';
import { parseSchedulerMessage } from './scheduler-message.ts';

const NOT_HELPFUL = 'preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.';

// The messages of v1.32 and v1.34 are from tests/conformance/golden. v1.37 drops v1.34's remark about claims.
test.each([
  [
    'v1.32',
    "1 node(s) didn't match Pod's node affinity/selector, 1 node(s) had untolerated taint {a: b}, 1 node(s) were unschedulable.",
    NOT_HELPFUL,
    ['1 labels', '1 taint a', '1 cordon'],
  ],
  [
    'v1.32',
    '3 Insufficient cpu, 3 Insufficient example.com/gpu, 3 Insufficient memory.',
    'preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.',
    ['3 resources cpu', '3 resources example.com/gpu', '3 resources memory'],
  ],
  [
    'v1.32',
    '3 Insufficient cpu.',
    "preemption: 0/3 nodes are available: 3 node(s) didn't match pod affinity rules.",
    ['3 resources cpu'],
  ],
  ['v1.32', 'pod has unbound immediate PersistentVolumeClaims.', NOT_HELPFUL, ['3 disk']],
  [
    'v1.34',
    '1 node(s) were unschedulable, 2 node(s) had untolerated taint(s).',
    `no new claims to deallocate, ${NOT_HELPFUL}`,
    ['1 cordon', '2 taint'],
  ],
  [
    'v1.37',
    '1 Insufficient cpu, 1 node(s) had untolerated taint(s), 1 node(s) were unschedulable.',
    NOT_HELPFUL,
    ['1 resources cpu', '1 taint', '1 cordon'],
  ],
])('%s: %s', (_, list, remarks, expected) => {
  const { summary, nodeCount, reasons } = parseSchedulerMessage(`0/3 nodes are available: ${list} ${remarks}`);
  expect([summary, nodeCount]).toEqual([`0/3 nodes are available: ${list}`, 3]);
  expect(reasons.map((one) => `${one.count} ${one.kind} ${one.resource ?? one.taintKey ?? ''}`.trim())).toEqual(
    expected,
  );
});

test.each([
  ['Too many pods', { kind: 'resources', resource: 'pods' }],
  ["node(s) didn't satisfy existing pods anti-affinity rules", { kind: 'antiAffinity' }],
  ["node(s) didn't match pod affinity rules", { kind: 'affinity' }],
  ["node(s) didn't match pod topology spread constraints (missing required label)", { kind: 'spread' }],
  ["node(s) didn't have free ports for the requested pod ports", { kind: 'port' }],
  ["node(s) didn't match the requested node name", { kind: undefined }],
])('%s', (text, reason) => {
  expect(parseSchedulerMessage(`0/2 nodes are available: 2 ${text}.`).reasons).toMatchObject([{ ...reason, text }]);
});

import { expect, test } from 'vitest';
import { obstaclesIn, withNodeHealth } from './obstacles.ts';

const TAINT = 'node(s) had untolerated taint';

test.each([
  [`1 ${TAINT} {node-role.kubernetes.io/control-plane: }, 3 Insufficient cpu.`, ['cpu 3']],
  ['1 node(s) were unschedulable, 2 Insufficient memory, 3 Insufficient cpu.', ['cpu 3', 'memory 2', 'cordon 1']],
  [`1 ${TAINT} {gpu: yes}, 2 ${TAINT} {node.kubernetes.io/unreachable: }.`, ['taint 3']],
  [`1 ${TAINT}(s), 3 Insufficient cpu. no new claims to deallocate,`, ['cpu 3']],
  [`3 ${TAINT}(s), 1 Too many pods.`, ['taint 2', 'resources 1']],
  ['3 Insufficient nvidia.com/gpu, 3 Too many pods.', ['resources 3']],
  ["3 node(s) didn't match Pod's node affinity/selector.", ['labels 3']],
  [
    "1 node(s) had volume node affinity conflict, 2 node(s) didn't match pod anti-affinity rules.",
    ['affinity 2', 'disk 1'],
  ],
  ['pod has unbound immediate PersistentVolumeClaims.', ['disk 4']],
  ["4 node(s) didn't satisfy plugin(s) [NodeName].", []],
])('%s', (reasons, expected) => {
  const message = `0/4 nodes are available: ${reasons} preemption: 0/4 nodes are available: 1 Insufficient cpu, 3 Preemption is not helpful for scheduling.`;
  expect(obstaclesIn(message).map(({ what, count }) => `${what} ${count}`)).toEqual(expected);
});

test('finds nothing in other messages', () => {
  expect(obstaclesIn('running PreBind plugin "VolumeBinding": binding volumes: timed out')).toEqual([]);
});

test.each([
  [
    ['node.kubernetes.io/not-ready', 'node.kubernetes.io/disk-pressure', 'gpu'],
    ['unhealthy 2', 'taint 1'],
  ],
  [
    ['node.cloudprovider.kubernetes.io/uninitialized', 'gpu', 'gpu'],
    ['taint 2', 'unhealthy 1'],
  ],
  [
    ['node.kubernetes.io/out-of-service', 'gpu', 'gpu'],
    ['taint 2', 'outOfService 1'],
  ],
  [['node-role.kubernetes.io/control-plane'], []],
])('tells unhealthy nodes from tainted ones: %s', (keys, expected) => {
  const nodes = keys.map((key) => ({ taints: [{ key, effect: 'NoSchedule' }] }));
  const obstacles = withNodeHealth([{ what: 'taint', count: 3 }], nodes);
  expect(obstacles.map(({ what, count }) => `${what} ${count}`)).toEqual(expected);
});

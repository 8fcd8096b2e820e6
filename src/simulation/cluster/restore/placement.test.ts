import { expect, test } from 'vitest';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { Placement } from './placement.ts';

const node = (zone: string, cpu = '4', taints: readonly object[] = []): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { labels: { 'topology.kubernetes.io/zone': zone } },
  spec: { taints },
  status: { allocatable: { cpu, memory: '8Gi', pods: '10' } },
});
const workload = (replicas: number, cpu?: string): Parameters<Placement['place']>[0] => ({
  name: 'web',
  replicas,
  image: 'nginx',
  ...(cpu === undefined ? {} : { cpu }),
});

test('equal nodes take turns, through the zones', () => {
  const placement = new Placement([node('a'), node('a'), node('b')]);
  expect(placement.place(workload(3))).toEqual([0, 2, 1]);
  expect(placement.place(workload(4))).toEqual([0, 2, 1, 0]);
});

test('a larger node takes more, and what repels Pods takes none', () => {
  const placed = new Placement([
    node('a', '4'),
    node('a', '16'),
    node('a', '64', [{ key: 'k', effect: 'NoSchedule' }]),
  ]).place(workload(12, '1'));
  expect(placed.filter((index) => index === 0).length).toBeLessThan(placed.filter((index) => index === 1).length);
  expect(placed).not.toContain(2);
});

test('what finds no room is left out, and smaller Pods still find theirs', () => {
  const placement = new Placement([node('a'), node('b')]);
  expect(placement.place(workload(5, '3'))).toEqual([0, 1]);
  expect(placement.place(workload(5, '500m'))).toHaveLength(4);
  expect(placement.place(workload(100))).toHaveLength(14);
});

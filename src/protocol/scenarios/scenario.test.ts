import { describe, expect, test } from 'vitest';
import { defaultTopology, groupsOf, parseScenario, scenarioOf, workers } from '../index.ts';

const clusterOf = (scenario: object) => {
  const parsed = parseScenario(scenario);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.refusal));
  return parsed.value.topology;
};
const refusalOf = (scenario: object) => {
  const parsed = parseScenario(scenario);
  return parsed.ok ? undefined : parsed.refusal;
};

describe('groups of nodes', () => {
  test('count on and stand in zones in turn', () => {
    const { nodes } = clusterOf({
      nodes: [
        { name: 'gpu', count: 3, zones: ['a', 'b'], cpu: 32, extended: { 'nvidia.com/gpu': 4 } },
        { name: 'big', zone: 'c' },
      ],
    });
    expect(nodes).toEqual([
      { name: 'gpu-1', zone: 'a', cpu: '32', memory: '8Gi', extended: { 'nvidia.com/gpu': 4 } },
      { name: 'gpu-2', zone: 'b', cpu: '32', memory: '8Gi', extended: { 'nvidia.com/gpu': 4 } },
      { name: 'gpu-3', zone: 'a', cpu: '32', memory: '8Gi', extended: { 'nvidia.com/gpu': 4 } },
      { name: 'big', zone: 'c', cpu: '4', memory: '8Gi' },
    ]);
  });

  test('are found again in any cluster', () => {
    expect(groupsOf(defaultTopology.nodes)).toEqual([
      { name: 'node', count: 3, zones: ['zone-a', 'zone-b', 'zone-c'], cpu: '4', memory: '8Gi', pods: 110 },
    ]);
    const odd = [
      ...workers({ count: 5, firstIndex: 0, zones: ['a', 'b'] }).nodes,
      { name: 'node-5', zone: 'a', cpu: '4', memory: '8Gi', pods: 110 },
      { name: 'x', zone: 'z', cpu: '1', memory: '1Gi' },
    ];
    for (const nodes of [workers({ count: 1 }).nodes, workers({ count: 100 }).nodes, odd]) {
      expect(clusterOf({ nodes: groupsOf(nodes) }).nodes).toEqual(nodes);
    }
  });
});

test('a cluster written as a scenario is the same cluster', () => {
  const topology = {
    ...workers({
      count: 4,
      storage: true,
      cloud: true,
      autoscaler: { min: 2, max: 9 },
      replicas: 3,
      etcdMembers: 5,
      name: 'Four',
      kubernetesVersion: '1.34',
    }),
    proxyMode: 'ipvs' as const,
    ipvsScheduler: 'lc' as const,
    networkPlugin: 'policy' as const,
    timings: { nodeEvictionRate: 0.5 },
  };
  expect(clusterOf(scenarioOf(topology))).toEqual(topology);
});

test.each([
  [{ autoscaler: { min: 3, max: 10 } }, 'cloud', 'choice', 'true'],
  [{ cloud: true, autoscaler: { min: 4, max: 10 } }, 'autoscaler.min', 'range', '1–3'],
  [{ cloud: true, autoscaler: { min: 1, max: 2 } }, 'autoscaler.max', 'range', '3–60'],
  [{ cloud: true, autoscaler: { min: 1 } }, 'autoscaler.max', 'number', undefined],
  [{ cloud: true, nodes: 61, autoscaler: { min: 1, max: 61 } }, 'nodes', 'range', '1–60'],
  [{ nodes: [] }, 'nodes', 'range', '1–5000'],
  [{ nodes: 1_000_000 }, 'nodes', 'range', '1–5000'],
  [
    {
      nodes: [
        { name: 'a', count: 3_000 },
        { name: 'b', count: 3_000 },
      ],
    },
    'nodes',
    'range',
    '1–5000',
  ],
  [{ nodes: [{ name: 'a', cpu: 0 }] }, 'nodes[0].cpu', 'positive', undefined],
  [
    { nodes: [{ name: 'a', extended: { gpu: 1 } }] },
    'nodes[0].extended.gpu',
    'format',
    'nvidia.com/gpu, amd.com/gpu, example.com/fpga',
  ],
  [{ proxyMode: 'ebpf' }, 'proxyMode', 'choice', 'iptables, ipvs, nftables, userspace'],
  [{ proxyMode: 'nftables', ipvsScheduler: 'rr' }, 'proxyMode', 'choice', 'ipvs'],
  [{ bare: true, dns: true }, 'bare', 'conflict', 'dns'],
  [{ bare: true, controlPlane: { node: false } }, 'bare', 'conflict', 'controlPlane.node: false'],
  [{ networkPlugin: 'calico' }, 'networkPlugin', 'choice', 'bridge, policy, routed-policy'],
  [{ controlPlane: { etcdMembers: 2 } }, 'controlPlane.etcdMembers', 'choice', '1, 3, 5'],
  [{ controlPlane: { replicas: 2 } }, 'controlPlane.replicas', 'choice', '1, 3'],
  [{ controlPlane: { replicas: 3, etcdMembers: 1 } }, 'controlPlane.etcdMembers', 'choice', '3, 5'],
  [{ controlPlane: { replicas: 3 }, nodes: [{ name: 'control-plane-3' }] }, 'nodes[0].name', 'twice', undefined],
  [{ controlPlane: { etcdMembers: 3 }, nodes: [{ name: 'etcd-2' }] }, 'nodes[0].name', 'twice', undefined],
  [{ timings: { crossZoneLatencyMs: -0.1 } }, 'timings.crossZoneLatencyMs', 'between', '0–10000'],
  [{ timings: { leaderElectRenewDeadlineMs: 20_000 } }, 'timings.leaderElectRenewDeadlineMs', 'range', '500–14999'],
  [{ timings: { leaderElectLeaseDurationMs: 9_000 } }, 'timings.leaderElectLeaseDurationMs', 'range', '10001–86400000'],
])('%j is refused at %s', (scenario, field, code, limit) => {
  expect(refusalOf(scenario)).toEqual({ field, code, limit });
});

test('names fields that it does not know, wherever they stand', () => {
  const found = parseScenario({
    nodes: [{ name: 'big', count: 2, zones: ['a'], memroy: '64Gi' }],
    controlPlane: { zone: 'a', colour: 'blue' },
    manifests: 'kind: List',
    commands: [{ atMs: 40_000, type: 'kubectl', line: 'get pods', quiet: true }],
  });
  expect(found.ok && found.unknown).toEqual(['nodes[0].memroy', 'controlPlane.colour', 'commands[0].quiet']);
  const known = parseScenario({
    nodes: [{ name: 'big', count: 2, firstIndex: 0 }],
    commands: [{ type: 'kubectl', line: 'get pods' }],
  });
  expect(known.ok && known.unknown).toBe(undefined);
});

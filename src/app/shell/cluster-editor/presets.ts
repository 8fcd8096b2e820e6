import {
  LATEST_VERSION,
  livePresetIds,
  minikubeCluster,
  type NodeSpec,
  onVersion,
  type Topology,
  workers,
} from '../../../protocol/index.ts';

export const presetIds = [
  'bare',
  'minikube',
  'one',
  'three',
  'zones',
  'ha',
  'cloud',
  'gpu',
  'hundred',
  'thousand',
  'fiveThousand',
] as const;
export type PresetId = (typeof presetIds)[number];

/** The clusters in the menu and the palette: those with a running app, the empty ones, and the large ones. */
export const menuGroups = [
  ['shop', ...livePresetIds],
  ['bare', 'minikube', 'one', 'three'],
  ['hundred', 'thousand', 'fiveThousand'],
] as const;
export type MenuPresetId = (typeof menuGroups)[number][number];

const gpuNode = (index: number): NodeSpec => ({
  name: `gpu-${index}`,
  zone: index % 2 === 1 ? 'zone-a' : 'zone-b',
  cpu: '32',
  memory: '256Gi',
  pods: 110,
  extended: { 'nvidia.com/gpu': 8 },
  labels: { accelerator: 'nvidia' },
  taints: [{ key: 'nvidia.com/gpu', value: 'present', effect: 'NoSchedule' }],
});

/** The preset names stored in session files. The page shows translations of them. */
export const presetNames: Readonly<Record<PresetId, string>> = {
  bare: 'Bare machines',
  minikube: 'minikube',
  one: 'One node',
  three: 'Three workers',
  zones: 'Three zones',
  ha: 'HA 3+3 zones',
  cloud: 'In a cloud',
  gpu: 'GPU farm',
  hundred: '100 nodes',
  thousand: '1,000 nodes',
  fiveThousand: '5,000 nodes',
};

/** A large cluster that's already running three Deployments, with 30 small pods per node in total. */
function large(count: number, name: string): Topology {
  const part = (app: string, perNode: number) => ({
    name: app,
    namespace: 'shop',
    replicas: count * perNode,
    image: 'nginx:1.27',
    cpu: '250m',
    memory: '256Mi',
  });
  return workers({
    count,
    hollow: true,
    name,
    cpu: '16',
    memory: '64Gi',
    running: [part('web', 15), part('api', 10), part('worker', 5)],
  });
}

/**
 * Returns the topology of a preset cluster, on the latest Kubernetes. Those that run real containers have DNS and
 * enforce NetworkPolicies.
 */
export function presetOf(id: PresetId): Topology {
  const topology = onVersion(machinesOf(id), LATEST_VERSION);
  return topology.dns ? { ...topology, networkPlugin: topology.cloud ? 'routed-policy' : 'policy' } : topology;
}

function machinesOf(id: PresetId): Topology {
  const name = presetNames[id];
  switch (id) {
    case 'bare':
      return { ...workers({ count: 2, name }), bare: true };
    case 'minikube':
      return minikubeCluster;
    case 'one':
      return workers({ count: 1, storage: true, metrics: true, dns: true, controlPlaneNode: false, name });
    case 'three':
      return workers({ count: 3, storage: true, metrics: true, dns: true, name });
    case 'zones':
      return workers({ count: 6, storage: true, metrics: true, dns: true, name });
    case 'ha':
      return workers({ count: 6, storage: true, metrics: true, dns: true, replicas: 3, name });
    case 'cloud': {
      const autoscaler = { min: 3, max: 10 };
      return workers({ count: 3, storage: true, metrics: true, dns: true, cloud: true, autoscaler, name });
    }
    case 'gpu': {
      const farm = workers({ count: 2, zones: ['zone-a', 'zone-b'], storage: true, metrics: true, dns: true, name });
      return { ...farm, nodes: [...farm.nodes, ...[1, 2, 3, 4].map(gpuNode)] };
    }
    case 'hundred':
      return large(100, name);
    case 'thousand':
      return large(1_000, name);
    case 'fiveThousand':
      return large(5_000, name);
  }
}

// The clusters that open with a running app, each to show one thing. Links name them, so a released one never changes.
import { LATEST_VERSION } from '../../simulation/versions/names.ts';
import { CURRENT_REVISION } from '../sessions/revision.ts';
import type { SessionFile } from '../sessions/session-file.ts';
import { liveSetupOf, outsideZoneB, tiersSetupOf, type Details } from './shop-setup.ts';
import { workers, type NodeSpec, type Topology, type WorkersOptions } from '../scenarios/topology.ts';

export const livePresetIds = ['live-tiers', 'live-zones', 'live-ha', 'live-cloud', 'live-gpu'] as const;
export type LivePresetId = (typeof livePresetIds)[number];

/** Every node is Ready by then, also behind an election and in a cloud. */
const NODES_READY_US = 30_000_000;

const cluster = (options: WorkersOptions): Topology => ({
  ...workers({ storage: true, metrics: true, kubernetesVersion: LATEST_VERSION, ...options }),
  dns: 'control-plane',
  networkPlugin: options.cloud ? 'routed-policy' : 'policy',
});

function running(topology: Topology, commands: SessionFile['commands']): SessionFile {
  const playheadUs = commands.at(-1)!.atUs + 30_000_000;
  return { version: 1, naming: 'asked', revision: CURRENT_REVISION, seed: 'shop', topology, commands, playheadUs };
}

const shopOn = (topology: Topology, details: Partial<Details> = {}): SessionFile =>
  running(topology, liveSetupOf(NODES_READY_US, details));

/** Gives each zone its share of the pods, but lets replacements start when a zone is lost. */
const spread = {
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'DoNotSchedule',
      nodeTaintsPolicy: 'Honor',
      labelSelector: { matchLabels: { app: 'shop' } },
      matchLabelKeys: ['pod-template-hash'],
    },
  ],
};

const autoscaler = {
  group: 'autoscaling',
  resource: 'horizontalpodautoscalers',
  body: {
    apiVersion: 'autoscaling/v1',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'shop', namespace: 'default' },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'shop' },
      minReplicas: 3,
      maxReplicas: 12,
      targetCPUUtilizationPercentage: 50,
    },
  },
};

const gpuNode = (node: NodeSpec, index: number): NodeSpec => ({
  ...node,
  name: `gpu-${index + 1}`,
  extended: { 'nvidia.com/gpu': 2 },
  labels: { accelerator: 'nvidia' },
  taints: [{ key: 'nvidia.com/gpu', value: 'present', effect: 'NoSchedule' }],
});

const withGpus = cluster({ name: 'A shop with GPUs', count: 2, zones: ['zone-a'] });

export const livePresets: Readonly<Record<LivePresetId, SessionFile>> = {
  'live-tiers': running(cluster({ name: 'Three tiers', count: 2, zones: ['zone-a'] }), tiersSetupOf(NODES_READY_US)),
  'live-zones': shopOn(cluster({ name: 'A shop in 3 zones', count: 6 }), {
    replicas: 6,
    shopPod: spread,
    cartPod: outsideZoneB,
  }),
  'live-ha': shopOn(cluster({ name: 'An HA shop', count: 3, replicas: 3 })),
  // A node fits three shop pods, or two beside a cart, so the fifth needs a third node.
  'live-cloud': shopOn(
    cluster({
      name: 'A shop in a cloud',
      count: 2,
      zones: ['zone-a'],
      cpu: '2',
      memory: '4Gi',
      cloud: true,
      autoscaler: { min: 2, max: 5 },
    }),
    { service: { type: 'LoadBalancer' }, more: [autoscaler], startsInUs: 60_000_000 },
  ),
  'live-gpu': shopOn({ ...withGpus, nodes: [...withGpus.nodes, ...withGpus.nodes.map(gpuNode)] }),
};

import {
  defaultTopology,
  LATEST_VERSION,
  onVersion,
  plainShop,
  workers,
  type LoggedCommand,
  type SessionFile,
} from '../../../protocol/index.ts';

/** A story with its own cluster, in which it has just happened. */
export interface ReadyStory {
  readonly id: 'birth' | 'loss' | 'rollout' | 'choice' | 'request' | 'leader' | 'arrival';
  /** The start of the key of the object that it is about. */
  readonly subject: string;
  readonly session: SessionFile;
}

/** The stories leave out the demo shop's add-ons, probe and large requests, which play no part in them. */
const shop: SessionFile = { ...plainShop, topology: { ...defaultTopology, name: plainShop.topology.name } };

/** When the shop is open and its pods have been running for a while. */
const THEN_US = 50_000_000;

const after = (...commands: readonly LoggedCommand['command'][]): SessionFile['commands'] => [
  ...shop.commands,
  ...commands.map((command, index) => ({ atUs: THEN_US + index * 2_000_000, command })),
];

/** A pod that requests more than the smallest node has. */
const report = `apiVersion: v1
kind: Pod
metadata:
  name: report
spec:
  containers:
    - name: report
      image: nginx:1.27
      resources:
        requests: {cpu: "2", memory: 1Gi}
`;

/** A Deployment with more replicas than fit on three nodes. */
const reports = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: report
spec:
  replicas: 4
  selector:
    matchLabels: {app: report}
  template:
    metadata:
      labels: {app: report}
    spec:
      containers:
        - name: report
          image: nginx:1.27
          resources:
            requests: {cpu: "3", memory: 1Gi}
`;

/** Three nodes of different sizes. */
const unequal = workers({ count: 3, storage: true, metrics: true, name: shop.topology.name });
const sizes = [
  { cpu: '1', memory: '2Gi' },
  { cpu: '4', memory: '8Gi' },
  { cpu: '8', memory: '16Gi' },
];

const stories: readonly ReadyStory[] = [
  { id: 'birth', subject: 'pods/default/shop-', session: { ...shop, seed: 'a pod is born' } },
  {
    id: 'loss',
    subject: 'nodes/node-2',
    session: {
      ...shop,
      seed: 'a machine goes',
      commands: after({ type: 'fault', fault: 'power-off', target: 'node-2' }),
      playheadUs: 420_000_000,
    },
  },
  {
    id: 'rollout',
    subject: 'deployments/default/shop',
    session: {
      ...shop,
      seed: 'a new version',
      commands: after({ type: 'kubectl', line: 'kubectl set image deployment/shop shop=nginx:1.28' }),
      playheadUs: 100_000_000,
    },
  },
  {
    id: 'choice',
    subject: 'pods/default/report',
    session: {
      ...shop,
      seed: 'a choice',
      topology: { ...unequal, nodes: unequal.nodes.map((node, index) => ({ ...node, ...sizes[index] })) },
      commands: after({ type: 'apply', manifest: report }),
      playheadUs: 70_000_000,
    },
  },
  { id: 'request', subject: 'services/default/shop', session: { ...shop, seed: 'a request' } },
  {
    id: 'leader',
    subject: 'leases/kube-system/kube-scheduler',
    session: {
      ...shop,
      seed: 'a leader is lost',
      topology: workers({ count: 3, replicas: 3, name: shop.topology.name }),
      commands: after(
        { type: 'fault', fault: 'stop', target: 'control-plane-3/kube-scheduler' },
        { type: 'kubectl', line: 'kubectl scale deployment/shop --replicas=4' },
      ),
      playheadUs: 90_000_000,
    },
  },
  {
    id: 'arrival',
    subject: 'nodes/node-4',
    session: {
      ...shop,
      seed: 'the cloud is out',
      topology: workers({ count: 3, cloud: true, name: shop.topology.name }),
      commands: [
        ...after(
          { type: 'fault', fault: 'stop', target: 'outside/cloud' },
          { type: 'apply', manifest: reports },
          { type: 'fault', fault: 'add-node', target: 'node-4' },
        ),
        { atUs: 94_000_000, command: { type: 'fault', fault: 'start', target: 'outside/cloud' } },
      ],
      playheadUs: 115_000_000,
    },
  },
];

/** In the order of the Learn panel. */
export const readyStories: readonly ReadyStory[] = stories.map((story) => ({
  ...story,
  session: { ...story.session, topology: onVersion(story.session.topology, LATEST_VERSION) },
}));

import type { Behavior } from './behavior.ts';
import { CURRENT_REVISION } from './revision.ts';
import type { LoggedCommand, SessionFile } from './session-file.ts';
import { PREPARATION_US } from './storm.ts';
import { emptyCluster } from './topology.ts';

const deployment = (
  name: string,
  replicas: number,
  image: string,
  containerPort: number,
  more: object,
  pod?: object,
) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace: 'default' },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        containers: [{ name, image, ports: [{ containerPort }], ...more }],
        ...pod,
      },
    },
  },
});

const service = (name: string, port: number, more?: object) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace: 'default' },
  spec: { selector: { app: name }, ports: [{ port }], ...more },
});

/** What the two containers and the Service have beyond their names, images and ports. */
interface Details extends Readonly<Record<'shop' | 'cart' | 'service', object>> {
  /** More of the cart's pod spec. With it, the cart also gets a Service. */
  readonly cartPod?: object;
}

const objectsOf = (details: Details) => [
  { group: 'apps', resource: 'deployments', body: deployment('shop', 3, 'nginx:1.27', 80, details.shop) },
  {
    group: 'apps',
    resource: 'deployments',
    body: deployment('cart', 2, 'redis:7', 6379, details.cart, details.cartPod),
  },
  { group: '', resource: 'services', body: service('shop', 80, details.service) },
  ...(details.cartPod ? [{ group: '', resource: 'services', body: service('cart', 6379) }] : []),
];

const requesting = (cpu: string, memory: string) => ({ resources: { requests: { cpu, memory } } });

/** Adds the annotation that `kubectl apply` would have set, so that a later apply doesn't warn. */
const applied = (body: { readonly metadata: object }) => ({
  ...body,
  metadata: {
    ...body.metadata,
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': `${JSON.stringify(body)}\n` },
  },
});

/**
 * The commands that set up the shop. They're in the log so that they can be explained. They're API requests instead of
 * kubectl commands, so that the first render doesn't need kubectl's code.
 */
const setupOf = (fromUs: number, details: Details): readonly LoggedCommand[] => [
  ...objectsOf(details).map(({ group, resource, body }, index): LoggedCommand => ({
    atUs: fromUs + index * 100_000,
    command: {
      type: 'api',
      call: index + 1,
      request: {
        verb: 'create',
        group,
        version: 'v1',
        resource,
        namespace: 'default',
        user: 'kubernetes-admin',
        userAgent: 'kubectl',
        body: applied(body),
      },
    },
  })),
  // Traffic starts once the pods are ready, so that no request fails.
  {
    atUs: fromUs + (details.cartPod ? 16_000_000 : 10_000_000),
    command: { type: 'traffic', service: 'shop', requestsPerSecond: 12 },
  },
];

/** What `#start=demo` opens: a shop that neither feels load nor calls its cart. It never changes. */
export const idleShop: SessionFile = {
  version: 1,
  naming: 'asked',
  revision: CURRENT_REVISION,
  seed: 'shop',
  topology: { ...emptyCluster, name: 'A small shop' },
  // It waits until all three nodes are Ready, so that each gets one shop pod.
  commands: setupOf(8_000_000, {
    // Ten replicas and the cart still fit on two nodes.
    shop: { ...requesting('600m', '1Gi'), readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 } },
    cart: requesting('750m', '2Gi'),
    service: { type: 'NodePort' },
  }),
  playheadUs: 50_000_000,
};

/** What `#start=shop` opens. Released links and scripts rely on its pod names, so it never changes. */
export const plainShop: SessionFile = {
  ...idleShop,
  commands: setupOf(6_000_000, { shop: requesting('100m', '64Mi'), cart: requesting('100m', '64Mi'), service: {} }),
  playheadUs: 48_000_000,
};

/** A pod serves 109 requests per second, so 400 are too many for three pods and not for four. */
const behavior: Behavior = {
  workload: 'default/shop',
  // Without the image, a mistyped one would run as a stand-in instead of failing to pull.
  image: 'nginx',
  cpuMsPerRequest: 5.5,
  // CoreDNS runs on the control plane's node, and a shop that has found its cart keeps working without it.
  calls: [{ address: 'cart:6379', keepAlive: true }],
};

/** The opening powers off node-2, which should cost the shop one pod of three and nothing else. */
const preference = {
  matchExpressions: [{ key: 'topology.kubernetes.io/zone', operator: 'NotIn', values: ['zone-b'] }],
};

/**
 * The session of a first visit: a small shop that runs on three nodes and gets 12 requests per second. Users enter
 * through a node port, because a load balancer would add a cloud and its own health checks to the opening's story.
 */
export const shop: SessionFile = {
  ...idleShop,
  commands: [
    { atUs: 7_900_000, command: { type: 'behavior', behaviors: [behavior] } },
    ...setupOf(8_000_000, {
      shop: {
        resources: { ...requesting('600m', '1Gi').resources, limits: { cpu: '600m' } },
        // An HTTP probe would wait in the same queue as the users, and fail under overload.
        readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 5 },
      },
      cart: requesting('750m', '2Gi'),
      cartPod: {
        affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] } },
      },
      service: { type: 'NodePort' },
    }),
  ],
};

/** The shop that a session started as, if any. Their first commands have different times. */
export const shopOf = ({ commands, topology }: Pick<SessionFile, 'commands' | 'topology'>): SessionFile | undefined =>
  topology.name === shop.topology.name
    ? [shop, idleShop, plainShop].find((one) => one.commands[0]!.atUs === commands[0]?.atUs)
    : undefined;

/** Returns how many of a log's commands are initial setup and not the user's. Those can't be undone. */
export function givenBefore({ commands, topology }: Pick<SessionFile, 'commands' | 'topology'>): number {
  const { storm } = topology;
  if (storm) return commands.filter(({ atUs }) => atUs < storm.fromUs - PREPARATION_US).length;
  const setup = shopOf({ commands, topology })?.commands ?? [];
  // The user may have rewound into the setup, and gone on from there.
  const differs = setup.findIndex(({ atUs }, index) => commands[index]?.atUs !== atUs);
  return differs < 0 ? setup.length : differs;
}

import { CURRENT_REVISION } from './revision.ts';
import type { LoggedCommand, SessionFile } from './session-file.ts';
import { PREPARATION_US } from './storm.ts';
import { emptyCluster } from './topology.ts';

const deployment = (name: string, replicas: number, image: string, containerPort: number, more: object) => ({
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
      },
    },
  },
});

const service = (more: object) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'shop', namespace: 'default' },
  spec: { selector: { app: 'shop' }, ports: [{ port: 80 }], ...more },
});

/** What the two containers and the Service have beyond their names, images and ports. */
type Details = Readonly<Record<'shop' | 'cart' | 'service', object>>;

const objectsOf = (details: Details) => [
  { group: 'apps', resource: 'deployments', body: deployment('shop', 3, 'nginx:1.27', 80, details.shop) },
  { group: 'apps', resource: 'deployments', body: deployment('cart', 2, 'redis:7', 6379, details.cart) },
  { group: '', resource: 'services', body: service(details.service) },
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
  { atUs: fromUs + 10_000_000, command: { type: 'traffic', service: 'shop', requestsPerSecond: 12 } },
];

/**
 * The session of a first visit: a small shop that runs on three nodes and gets 12 requests per second. Users enter
 * through a node port, because a load balancer would add a cloud and its own health checks to the opening's story.
 */
export const shop: SessionFile = {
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
  ...shop,
  commands: setupOf(6_000_000, { shop: requesting('100m', '64Mi'), cart: requesting('100m', '64Mi'), service: {} }),
  playheadUs: 48_000_000,
};

/** Returns how many of a log's commands are initial setup and not the user's. Those can't be undone. */
export function givenBefore({ commands, topology }: Pick<SessionFile, 'commands' | 'topology'>): number {
  const { storm } = topology;
  if (storm) return commands.filter(({ atUs }) => atUs < storm.fromUs - PREPARATION_US).length;
  const isShop =
    topology.name === shop.topology.name &&
    [shop, plainShop].some((one) => one.commands[0]!.atUs === commands[0]?.atUs);
  return isShop ? Math.min(shop.commands.length, commands.length) : 0;
}

// The objects and commands that the demo apps are made of.
import type { Behavior } from '../behaviors/behavior.ts';
import type { LoggedCommand } from '../sessions/session-file.ts';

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
export interface Details extends Readonly<Record<'shop' | 'cart' | 'service', object>> {
  /** The shop's replicas. Default: 3. */
  readonly replicas?: number;
  /** More of the shop's pod spec. */
  readonly shopPod?: object;
  /** More of the cart's pod spec. With it, the cart also gets a Service. */
  readonly cartPod?: object;
  /** Further objects, of an API group that has a `v1`. */
  readonly more?: readonly { readonly group: string; readonly resource: string; readonly body: { metadata: object } }[];
  /** How long the pods and the Service get before the users come, in µs. */
  readonly startsInUs?: number;
}

const objectsOf = (details: Details) => [
  {
    group: 'apps',
    resource: 'deployments',
    body: deployment('shop', details.replicas ?? 3, 'nginx:1.27', 80, details.shop, details.shopPod),
  },
  {
    group: 'apps',
    resource: 'deployments',
    body: deployment('cart', 2, 'redis:7', 6379, details.cart, details.cartPod),
  },
  { group: '', resource: 'services', body: service('shop', 80, details.service) },
  ...(details.cartPod ? [{ group: '', resource: 'services', body: service('cart', 6379) }] : []),
];

export const requesting = (cpu: string, memory: string) => ({ resources: { requests: { cpu, memory } } });

/** Adds the annotation that `kubectl apply` would have set, so that a later apply doesn't warn. */
const applied = (body: { readonly metadata: object }) => ({
  ...body,
  metadata: {
    ...body.metadata,
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': `${JSON.stringify(body)}\n` },
  },
});

export const shopTraffic = { type: 'traffic', service: 'shop', requestsPerSecond: 12 } as const;

/**
 * The commands that create objects. They're in the log so that they can be explained. They're API requests instead of
 * kubectl commands, so that the first render doesn't need kubectl's code.
 */
const creating = (fromUs: number, objects: NonNullable<Details['more']>) =>
  objects.map(({ group, resource, body }, index): LoggedCommand => ({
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
  }));

export const setupOf = (fromUs: number, details: Details): readonly LoggedCommand[] => [
  ...creating(fromUs, [...objectsOf(details), ...(details.more ?? [])]),
  // Traffic starts once the pods are ready, so that no request fails.
  {
    atUs: fromUs + (details.startsInUs ?? 10_000_000),
    command: shopTraffic,
  },
];

/** A pod serves 109 requests per second, so 400 are too many for three pods and not for four. */
const shopBehavior: Behavior = {
  workload: 'default/shop',
  // Without the image, a mistyped one would run as a stand-in instead of failing to pull.
  image: 'nginx',
  cpuMsPerRequest: 5.5,
  // CoreDNS runs on the control plane's node, and a shop that has found its cart keeps working without it.
  calls: [{ address: 'cart:6379', keepAlive: true }],
};

const preference = {
  matchExpressions: [{ key: 'topology.kubernetes.io/zone', operator: 'NotIn', values: ['zone-b'] }],
};

/** For the cart's pods. The user is asked to power off zone-b or its node, which should cost only pods of the shop. */
export const outsideZoneB = {
  affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] } },
};

/** The shop that feels load and calls its cart. Its cart is small enough for any of the presets. */
const liveDetails: Details = {
  shop: {
    resources: { ...requesting('600m', '1Gi').resources, limits: { cpu: '600m' } },
    // An HTTP probe would wait in the same queue as the users, and fail under overload.
    readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 5 },
  },
  cart: requesting('250m', '512Mi'),
  cartPod: {},
  service: { type: 'NodePort' },
  startsInUs: 16_000_000,
};

/** The set-up of a shop with `liveDetails`, apart from the given ones. `fromUs` is when its nodes are Ready. */
export const liveSetupOf = (fromUs: number, details: Partial<Details>): readonly LoggedCommand[] => [
  { atUs: fromUs - 100_000, command: { type: 'behavior', behaviors: [shopBehavior] } },
  ...setupOf(fromUs, { ...liveDetails, ...details }),
];

/** What adds the shop to a running cluster. Without DNS, it couldn't find its cart, so it doesn't call it. */
export const addedShop = (hasDns: boolean): { readonly behavior: Behavior; readonly manifest: string } => ({
  behavior: hasDns ? shopBehavior : { ...shopBehavior, calls: [] },
  manifest: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objectsOf(liveDetails).map(({ body }) => body) }),
});

const postgres = deployment('db', 1, 'postgres:17', 5432, {
  env: [
    { name: 'POSTGRES_PASSWORD', value: 'demo' },
    { name: 'PGDATA', value: '/var/lib/postgresql/data/pg' },
  ],
  volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
});
const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const db = {
  ...postgres,
  kind: 'StatefulSet',
  spec: { ...postgres.spec, serviceName: 'db', volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] },
};

const tierBehaviors: Behavior[] = [
  { workload: 'default/web', image: 'nginx', calls: [{ address: 'http://api', keepAlive: true }] },
  { workload: 'default/api', image: 'nginx', calls: [{ address: 'db:5432', keepAlive: true }] },
];

/** The set-up of three tiers: web calls api, which calls db. `fromUs` is when the nodes are Ready. */
export const tiersSetupOf = (fromUs: number): readonly LoggedCommand[] => [
  { atUs: fromUs - 100_000, command: { type: 'behavior', behaviors: tierBehaviors } },
  ...creating(fromUs, [
    { group: 'apps', resource: 'deployments', body: deployment('web', 2, 'nginx:1.27', 80, {}) },
    { group: 'apps', resource: 'deployments', body: deployment('api', 2, 'nginx:1.27', 80, {}) },
    { group: 'apps', resource: 'statefulsets', body: db },
    { group: '', resource: 'services', body: service('web', 80, { type: 'NodePort' }) },
    { group: '', resource: 'services', body: service('api', 80) },
    { group: '', resource: 'services', body: service('db', 5432) },
  ]),
  { atUs: fromUs + 30_000_000, command: { type: 'traffic', service: 'web', requestsPerSecond: 20 } },
];

import type { LoggedCommand, SessionFile } from './session-file.ts';
import { PREPARATION_US } from './storm.ts';
import { workers } from './topology.ts';

const deployment = (name: string, replicas: number, image: string, containerPort: number) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace: 'default' },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        containers: [
          { name, image, ports: [{ containerPort }], resources: { requests: { cpu: '100m', memory: '64Mi' } } },
        ],
      },
    },
  },
});

const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'shop', namespace: 'default' },
  spec: { selector: { app: 'shop' }, ports: [{ port: 80 }] },
};

const objects = [
  { group: 'apps', resource: 'deployments', body: deployment('shop', 3, 'nginx:1.27', 80) },
  { group: 'apps', resource: 'deployments', body: deployment('cart', 2, 'redis:7', 6379) },
  { group: '', resource: 'services', body: service },
];

/** As kubectl would have left it, so that who applies a change later is not warned. */
const applied = (body: (typeof objects)[number]['body']) => ({
  ...body,
  metadata: {
    ...body.metadata,
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': `${JSON.stringify(body)}\n` },
  },
});

/**
 * What made the shop before anybody came. All of it is in the log, so that it can be told; as requests and not as kubectl's work, whose code the first picture
 * does without.
 */
const before: readonly LoggedCommand[] = [
  ...objects.map(({ group, resource, body }, index): LoggedCommand => ({
    atUs: 6_000_000 + index * 100_000,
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
  // When its pods are ready: nobody finds it closed.
  { atUs: 16_000_000, command: { type: 'traffic', service: 'shop', requestsPerSecond: 12 } },
];

/** What a first visit begins with: a small shop that is open, on three machines, and users who ask a dozen times a second. */
export const shop: SessionFile = {
  version: 1,
  naming: 'asked',
  seed: 'shop',
  topology: workers({ count: 3, storage: true, metrics: true, name: 'A small shop' }),
  commands: before,
  playheadUs: 48_000_000,
};

/** How many commands of a log nobody gave: they made the shop, and are not undone. */
export function givenBefore({ commands, topology }: Pick<SessionFile, 'commands' | 'topology'>): number {
  const { storm } = topology;
  if (storm) return commands.filter(({ atUs }) => atUs < storm.fromUs - PREPARATION_US).length;
  const isShop = topology.name === shop.topology.name && commands[0]?.atUs === before[0]!.atUs;
  return isShop ? Math.min(before.length, commands.length) : 0;
}

import type { RoundId, ShopApp } from '../../../../protocol/host/class-shops.ts';
import { PROBE } from './controls.ts';
import { IMAGES, POD_CPU, ROUNDS, SHOP_PORT } from './rounds.ts';

export const CART_PORT = 6379;

function objectsOf(app: ShopApp, round: RoundId): object[] {
  const port = app === 'shop' ? SHOP_PORT : CART_PORT;
  const isLoaded = app === 'shop' && round === 'load';
  const size = { cpu: `${POD_CPU}m`, memory: '64Mi' };
  const container = {
    name: app,
    image: IMAGES[app],
    ports: [{ containerPort: port }],
    resources: { requests: size, limits: size },
    // Without this wait, preparing a shop would fail the requests that still go to a deleted pod.
    lifecycle: { preStop: { sleep: { seconds: 2 } } },
    ...(isLoaded && { readinessProbe: PROBE }),
  };
  const spec = {
    replicas: ROUNDS[round].replicas,
    selector: { matchLabels: { app } },
    // A new CPU limit must also roll out when the quota has no room for an extra pod.
    ...(isLoaded && { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } }),
    template: { metadata: { labels: { app } }, spec: { containers: [container] } },
  };
  const ports = [{ port: app === 'shop' ? 80 : port, targetPort: port }];
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: app }, spec },
    { apiVersion: 'v1', kind: 'Service', metadata: { name: app }, spec: { selector: { app }, ports } },
  ];
}

/** Admits the shop's users and its own pods, so that no classmate can overload it or borrow its cart. */
const isolation = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'own-users' },
  spec: { podSelector: {}, ingress: [{ from: [{ podSelector: {} }, { ipBlock: { cidr: '198.51.100.0/24' } }] }] },
};

/** The shop that a round starts with. A student may apply it. */
export const shopManifest = (round: RoundId): string =>
  [isolation, ...objectsOf('cart', round), ...objectsOf('shop', round)]
    .map((object) => JSON.stringify(object))
    .map((text) => `---\n${text}\n`)
    .join('');

import { workers } from '../../protocol/index.ts';
import { deployment, prepared, service } from '../cluster/prepared.ts';

/** Says of each request which pod answers it, whatever path is asked for. */
const whoami = (name: string, replicas: number): string =>
  deployment({ name, replicas, image: 'traefik/whoami:v1.10' });

/** A shop and its cart in a cloud, with an ingress controller and no door yet. */
export const session = prepared('doors to the outside', {
  cluster: {
    ...workers({ count: 3, dns: true, cloud: true, ingress: true, name: 'Three workers' }),
    networkPlugin: 'policy',
    running: [],
  },
  before: [
    whoami('shop', 2),
    whoami('cart', 1),
    service('cart'),
    // They know the ingress controller's address, which has a load balancer by now, and look for the cart there.
    {
      atUs: 60_000_000,
      command: {
        type: 'traffic',
        service: 'ingress-nginx/ingress-nginx-controller',
        path: '/cart',
        requestsPerSecond: 12,
      },
    },
  ],
  playheadUs: 64_000_000,
});

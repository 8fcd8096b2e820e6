import type { RoundId, ShopSettings } from '../../../../protocol/host/class-shops.ts';

export const APPS = ['shop', 'cart'] as const;
export const ROUND_IDS = ['power', 'release', 'load'] as const satisfies readonly RoundId[];

/** The cluster has room for this many full quotas, also while a node is off. */
export const MAX_SHOPS = 100;
export const IMAGES = { shop: 'acme/shop:1', broken: 'acme/shop:2', cart: 'acme/cart:1' } as const;
export const SHOP_PORT = 8080;
/** Every pod starts with this CPU request and limit, in millicores. */
export const POD_CPU = 100;
export const CPU_MS_PER_REQUEST = 20;
/** Requests per second after the load has tripled. */
export const PEAK_RATE = 15;
/** A shop is judged by the requests of the failure's last seconds, when Kubernetes has had time to react. */
export const JUDGED_SECONDS = 20;

export interface Round {
  /** The replicas that each of the two Deployments starts with. */
  readonly replicas: number;
  /** `cpu` is the sum of limits, in millicores. */
  readonly quota: { readonly pods: number; readonly cpu?: number };
  /** Requests per second before the failure. */
  readonly rate: number;
  /** How long the failure lasts, in virtual seconds. */
  readonly seconds: number;
  readonly controls: readonly (keyof ShopSettings)[];
}

export const ROUNDS: Readonly<Record<RoundId, Round>> = {
  power: { replicas: 1, quota: { pods: 4 }, rate: 2, seconds: 90, controls: ['shop', 'cart'] },
  release: {
    replicas: 2,
    quota: { pods: 6 },
    rate: 2,
    seconds: 60,
    controls: ['shop', 'cart', 'liveness', 'readiness'],
  },
  load: {
    replicas: 2,
    quota: { pods: 6, cpu: 600 },
    rate: PEAK_RATE / 3,
    seconds: 100,
    controls: ['shop', 'cart', 'cpu', 'autoscaler'],
  },
};

import type { CloudError, CloudQuota } from '../../contracts/cloud.ts';

/** The provider's metric name for each quota. */
const metrics: Readonly<Record<CloudQuota, string>> = {
  machines: 'INSTANCES',
  'load-balancers': 'LOAD_BALANCERS',
  routes: 'ROUTES',
};

/** An account's quotas in a region. Lowering a limit doesn't remove existing resources. */
export class Quotas {
  private readonly usual: Readonly<Record<CloudQuota, number>>;
  private readonly limits = new Map<CloudQuota, number>();
  private readonly region: string;

  /**
   * A cluster that starts with more than the default 24 machines gets a quota that covers them, and a route for each.
   */
  constructor(region: string, machines: number) {
    this.region = region;
    this.usual = { machines: Math.max(24, machines), 'load-balancers': 5, routes: Math.max(250, machines) };
  }

  limitOf(quota: CloudQuota): number {
    return this.limits.get(quota) ?? this.usual[quota];
  }

  /** Without `limit`, restores the initial quota. */
  set(quota: CloudQuota, limit = this.usual[quota]): void {
    this.limits.set(quota, limit);
  }

  /** Returns the quota error if `used` has reached the limit, or undefined otherwise. */
  refuse(quota: CloudQuota, used: number): CloudError | undefined {
    const limit = this.limitOf(quota);
    if (used < limit) return undefined;
    return { error: `quotaExceeded: Quota '${metrics[quota]}' exceeded. Limit: ${limit} in region ${this.region}.` };
  }
}

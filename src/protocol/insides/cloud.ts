/** The cloud provider's internal state, for the inspector. */
export interface CloudInspection {
  /** Includes machines that are still being created. */
  readonly machines: number;
  readonly machineQuota: number;
  readonly loadBalancers: number;
  readonly loadBalancerQuota: number;
  readonly routes: number;
  readonly routeQuota: number;
  /** The current total cost. */
  readonly dollarsPerHour: number;
  /** The machine that each address range is routed to, in creation order. */
  readonly routeTable: readonly { readonly destination: string; readonly machine: string }[];
  /** The load balancers, in creation order. */
  readonly list: readonly {
    readonly service: string;
    /** Empty while the load balancer is being created. */
    readonly address: string;
    /** The machines that receive connections. `unhealthy` lists those that failed their health check. */
    readonly healthy: readonly string[];
    readonly unhealthy: readonly string[];
  }[];
}

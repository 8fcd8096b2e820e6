/** A call to the cloud provider's API. */
export interface CloudCallInspection {
  /** The caller's actor ID. */
  readonly caller: string;
  readonly method: string;
  readonly action:
    | 'findMachine'
    | 'createMachines'
    | 'deleteMachine'
    | `${'create' | 'update' | 'delete'}Balancer`
    | `${'create' | 'delete'}Route`;
  /** A machine's name, a Service's `namespace/name`, or the number of new machines. */
  readonly subject: string;
  readonly outcome: 'pending' | 'accepted' | 'done' | 'notFound' | 'overQuota';
  readonly error?: string;
  /** When it got this outcome. */
  readonly atUs: number;
}

/** The cloud provider's internal state, for the inspector. */
export interface CloudInspection {
  /** Includes machines that are still being created. */
  readonly machines: number;
  readonly machinesComing: number;
  /** Whether machines are autoscaled, or any has been added or deleted since the cluster started. */
  readonly machinesVary: boolean;
  /** Each client's latest call, apart from routine reads and cleanup. The newest is last. */
  readonly calls: readonly CloudCallInspection[];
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

/** A machine at the cloud provider. */
export interface CloudInstance {
  /** The Node's `spec.providerID`, such as `kubeglass://region-1/zone-a/node-1`. */
  readonly providerId: string;
  readonly name: string;
  readonly type: string;
  readonly zone: string;
  readonly region: string;
  readonly running: boolean;
}

export interface CloudPort {
  readonly port: number;
  readonly nodePort: number;
  readonly protocol: 'TCP' | 'UDP';
}

/** The desired configuration of a load balancer. */
export interface CloudBalancerSpec {
  /** Unique at the provider. */
  readonly name: string;
  /** The Service's `namespace/name`, for display. */
  readonly service: string;
  readonly ports: readonly CloudPort[];
  /** The names of the backend machines. */
  readonly nodes: readonly string[];
  /** The HTTP health check. Only machines that return 200 get connections. */
  readonly healthCheck: { readonly port: number; readonly path: string };
  /** The allowed client CIDRs, such as `198.51.100.0/24`. If empty, all clients are allowed. */
  readonly sourceRanges: readonly string[];
}

/** A resizable group of identical machines. */
export interface CloudNodeGroup {
  /** The names of its machines, including those being created and excluding those being deleted. */
  readonly nodes: readonly string[];
}

/** A route in the provider's network that sends a CIDR's traffic to a machine. */
export interface CloudRoute {
  /** Unique at the provider. */
  readonly name: string;
  /** `10.244.5.0/24`. */
  readonly destinationCidr: string;
  /** Name of the machine. */
  readonly targetNode: string;
}

/** The resources that the provider limits per account. */
export const cloudQuotas = ['machines', 'load-balancers', 'routes'] as const;
export type CloudQuota = (typeof cloudQuotas)[number];

/** A call to the provider's API, which is served as `cloud`. */
export type CloudCall =
  /** Returns a `CloudInstance`, or null if the machine no longer exists. `name` is a machine's name or `providerId`. */
  | { readonly method: 'GetInstance'; readonly name: string }
  /** Returns whether the load balancer exists. */
  | { readonly method: 'GetLoadBalancer'; readonly name: string }
  /** Creates or updates a load balancer, and returns its address once it's ready. */
  | { readonly method: 'EnsureLoadBalancer'; readonly name: string; readonly spec: CloudBalancerSpec }
  | { readonly method: 'UpdateLoadBalancer'; readonly name: string; readonly nodes: readonly string[] }
  | { readonly method: 'DeleteLoadBalancer'; readonly name: string }
  /** Returns all `CloudRoute`s. */
  | { readonly method: 'ListRoutes' }
  /** Returns once the route is active. */
  | { readonly method: 'CreateRoute'; readonly route: CloudRoute }
  | { readonly method: 'DeleteRoute'; readonly name: string }
  /** Returns a `CloudNodeGroup`. */
  | { readonly method: 'GetNodeGroup'; readonly name: string }
  /** Requests more machines for the named group. It returns immediately, and the machines arrive later. */
  | { readonly method: 'IncreaseSize'; readonly name: string; readonly by: number }
  /** Deletes the named machine and shrinks its group by one. */
  | { readonly method: 'DeleteNode'; readonly name: string };

/** An error from the provider. */
export interface CloudError {
  readonly error: string;
}

export const isCloudError = (answer: unknown): answer is CloudError =>
  typeof answer === 'object' && answer !== null && 'error' in answer;

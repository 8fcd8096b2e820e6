/** The control plane load balancer's state: each API server, and whether it receives connections. */
export interface LoadBalancerInspection {
  readonly servers: readonly { readonly server: string; readonly up: boolean }[];
}

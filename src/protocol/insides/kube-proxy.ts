/**
 * kube-proxy's internal state, for the inspector. The list holds at most 100 Services. A Service's rules are available
 * as text under the details topic `namespace/name`.
 */
export interface KubeProxyInspection {
  readonly mode: 'iptables' | 'ipvs' | 'nftables' | 'userspace';
  /** The program that prints its rules. */
  readonly tool: string;
  readonly services: number;
  readonly endpoints: number;
  readonly rules: number;
  /** Virtual µs of the last sync, -1 before the first. */
  readonly lastSyncUs: number;
  readonly syncs: number;
  /** The number of Services that changed since the last sync. */
  readonly pending: number;
  readonly list: readonly {
    readonly service: string;
    readonly clusterIP: string;
    readonly endpoints: number;
    /** The IP addresses of the first few ready endpoints. */
    readonly addresses: readonly string[];
  }[];
}

export interface KubeProxyDetails {
  readonly [service: string]: string;
}

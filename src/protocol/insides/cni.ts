/** The CNI plugin's internal state, for the inspector. */
export interface CniInspection {
  readonly subnet: string;
  readonly addresses: number;
  /** How many NetworkPolicies it enforces. Absent if it doesn't support them. */
  readonly policies?: number;
}

/** What NetworkPolicies allow for a pod in one direction. */
export interface ReachSide {
  /**
   * The names of the policies that select the pod in this direction, sorted. If there are none, all traffic is allowed.
   */
  readonly policies: readonly string[];
  /** Up to 50 peer pods that the policies of both ends allow, as `namespace/name`. */
  readonly pods: readonly string[];
  /** Whether `pods` was truncated. */
  readonly more: boolean;
  /** Whether addresses outside the cluster are allowed. */
  readonly outside: boolean;
}

export interface PodReach {
  readonly ingress: ReachSide;
  readonly egress: ReachSide;
}

/** A plugin that enforces policies reports the allowed traffic of each pod on its node, by `pods/namespace/name`. */
export interface CniDetails {
  readonly [pod: `pods/${string}`]: PodReach;
}

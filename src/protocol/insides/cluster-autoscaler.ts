/** Why a pod blocks the scale-down of its node, in cluster-autoscaler's own terms. */
export type Obstacle =
  'LocalStorageRequested' | 'NotEnoughPdb' | 'NotReplicated' | 'NotSafeToEvictAnnotation' | 'UnmovableKubeSystemPod';

/** Why a node can't be removed, or else `Unneeded`, or `ScaleDown` while it's being removed. */
export type AutoscalerVerdict =
  Obstacle | 'NoPlaceToMovePods' | 'NotUnderutilized' | 'ScaleDownDisabledAnnotation' | 'Unneeded' | 'ScaleDown';

/** A node in the autoscaler's group and its scale-down status. */
export interface AutoscaledNode {
  readonly name: string;
  /** The larger of its requested CPU and memory shares, in whole percent. */
  readonly utilisation: number;
  readonly state: AutoscalerVerdict;
  /** `namespace/name` of the pod that blocks its removal, or '' if none does. */
  readonly pod: string;
  /** When it will be removed if nothing changes, or 0 if it won't be. */
  readonly goesAtUs: number;
}

/** cluster-autoscaler's internal state, for the inspector. */
export interface ClusterAutoscalerInspection {
  readonly identity: string;
  readonly leader: boolean;
  /**
   * When the current leader's Lease expires, in virtual µs, counted from when this process first observed it. Undefined
   * if this process is the leader.
   */
  readonly waitsUntilUs?: number | undefined;
  /** The group's size, including nodes that are being created. `min` and `max` are its bounds. */
  readonly size: number;
  readonly min: number;
  readonly max: number;
  /** Machines that were requested and aren't ready yet. */
  readonly coming: readonly string[];
  /** The provider's last error, or '' if there was none. */
  readonly problem: string;
  /** When scale-up is retried after a provider error, or 0 if it isn't backing off. */
  readonly retryAtUs: number;
  readonly nodes: readonly AutoscaledNode[];
}

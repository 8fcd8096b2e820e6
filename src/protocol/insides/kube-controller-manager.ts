/** One of a controller's recent syncs. */
export interface SyncRecord {
  readonly key: string;
  readonly atUs: number;
  /** A short description of what it did, or '' if there was nothing to do. */
  readonly what: string;
  readonly error: boolean;
}

/** One controller's state, for its card and the inspector. */
export interface ControllerInspection {
  readonly name: string;
  /**
   * The keys that wait for a worker. `delayed` keys wait for their retry time, and `active` keys are being processed.
   */
  readonly queued: number;
  readonly delayed: number;
  readonly active: readonly string[];
  readonly syncs: number;
  /** Newest last, at most twenty. */
  readonly last: readonly SyncRecord[];
}

/** kube-controller-manager's internal state, for the inspector. */
export interface KubeControllerManagerInspection {
  readonly identity: string;
  readonly leader: boolean;
  /**
   * When the current leader's Lease expires, in virtual µs, counted from when this process first observed it. Undefined
   * if this process is the leader.
   */
  readonly waitsUntilUs?: number | undefined;
  readonly controllers: readonly ControllerInspection[];
  /** The controllers that `--controllers` disables. */
  readonly disabled: readonly string[];
}

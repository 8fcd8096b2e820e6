export type DecisionOutcome = 'assumed' | 'bound' | 'unschedulable' | 'error';

/** Why a node was filtered out. */
interface NodeVerdict {
  readonly plugin: string;
  readonly code: string;
  readonly reasons: readonly string[];
}

/** One plugin's scores, aligned with the decision's `nodes`; null where the node was not scored. */
export interface PluginScores {
  readonly plugin: string;
  readonly weight: number;
  /** The plugin's raw score. `normalized` is scaled to [0, 100], and `weighted` is that times the weight. */
  readonly raw: readonly (number | null)[];
  readonly normalized: readonly (number | null)[];
  readonly weighted: readonly (number | null)[];
}

/** One attempt to schedule a pod, as plain data. It includes at most 100 nodes. */
export interface SchedulingDecision {
  readonly id: number;
  readonly pod: string;
  readonly uid: string;
  readonly atUs: number;
  readonly outcome: DecisionOutcome;
  /** The total number of nodes. `evaluated` counts those that were checked, and `feasible` those that fit. */
  readonly nodeCount: number;
  readonly evaluated: number;
  readonly feasible: number;
  /**
   * The names of the included nodes, feasible ones first. `verdicts` says why each was rejected, or is null if it fits.
   */
  readonly nodes: readonly string[];
  readonly verdicts: readonly (NodeVerdict | null)[];
  readonly scores: readonly PluginScores[];
  readonly totals: readonly (number | null)[];
  readonly chosen: string;
  /** How many nodes shared the best score. */
  readonly tied: number;
  readonly message: string;
  readonly nominatedNode: string;
  readonly victims: readonly string[];
}

/** A pod in the scheduling queue. */
export interface QueuedPodInspection {
  readonly pod: string;
  readonly attempts: number;
  /** When its back-off ends; 0 outside the back-off queue. */
  readonly backoffEndsUs: number;
  readonly unschedulablePlugins: readonly string[];
  readonly gatedBy: string;
}

/** kube-scheduler's internal state, for its card. It's cheap to compute. */
export interface KubeSchedulerInspection {
  readonly identity: string;
  readonly leader: boolean;
  /**
   * When the current leader's Lease expires, in virtual µs, counted from when this process first observed it. Undefined
   * if this process is the leader.
   */
  readonly waitsUntilUs?: number | undefined;
  readonly active: number;
  readonly backoff: number;
  readonly unschedulable: number;
  /** Pods whose binding the API server has not confirmed yet. */
  readonly assumed: number;
  /** The pod that is being scheduled, or ''. */
  readonly current: string;
  readonly attempts: number;
  readonly scheduled: number;
  readonly failed: number;
  readonly nodes: number;
}

/** The queues and the latest decisions. It's limited in size and built on request. */
export interface SchedulerOverview {
  readonly profiles: readonly ProfileInspection[];
  readonly active: readonly QueuedPodInspection[];
  readonly backoff: readonly QueuedPodInspection[];
  readonly unschedulable: readonly QueuedPodInspection[];
  /** Newest first, at most 20. */
  readonly decisions: readonly SchedulingDecision[];
}

/** The plugins of a profile by extension point, in the order in which they run. */
interface ProfileInspection {
  readonly schedulerName: string;
  readonly filters: readonly string[];
  readonly scores: readonly { readonly plugin: string; readonly weight: number }[];
}

/**
 * The details that kube-scheduler provides on request: an overview, or the latest decision for the pod
 * `namespace/name`.
 */
export interface KubeSchedulerDetails {
  readonly '': SchedulerOverview;
  readonly [pod: `${string}/${string}`]: SchedulingDecision;
}

import type { SimulationCommand } from '../../../protocol/commands/commands.ts';
import type { LoggedCommand, SessionFile } from '../../../protocol/sessions/session-file.ts';

/**
 * `capSeconds`: the longest virtual time that a failure runs if the cluster doesn't settle. `orders`: the most eviction
 * orders that the scheduler compares when pods compete for the last free capacity. `runs`: the most orders that run in
 * full, which are the first one and those that the scheduler expects to end differently. `trials`: the most times that
 * the drill runs again to try changes.
 */
export const DRILL_LIMITS = { capSeconds: 1_200, orders: 24, runs: 4, trials: 8 } as const;

/** Powering off a node, powering off every worker node of a zone, or draining a node. */
export interface Failure {
  readonly kind: 'node' | 'zone' | 'drain';
  readonly target: string;
}

/** The lowest and highest value in the orders that were tried. */
export type Range = readonly [least: number, most: number];

/**
 * What a failure does to a Service, in ready endpoints as its EndpointSlices list them. The count is 0 while all listed
 * pods are on nodes without power. A pod that is listed only because of `publishNotReadyAddresses` doesn't count. With
 * several orders, these are the worst order's values.
 */
export interface ServiceOutcome {
  readonly before: number;
  readonly least: number;
  readonly after: number;
  /** Seconds without a ready endpoint. If `after` is 0, the outage outlasts the run. 0 if `before` is 0. */
  readonly secondsWithout: number;
  /** Set if `after` depends on the order. */
  readonly afterRange?: Range;
  /** The pods on nodes without power that the Service still publishes at the end. */
  readonly deadEndpoints?: number;
  /** Opens this outcome on the stage: the index in `FailureOutcome.runs`, and the virtual time. */
  readonly run: number;
  readonly atUs: number;
}

/** `outage`: no working pod. `degraded`: fewer than a PodDisruptionBudget asks for, or a StatefulSet without a majority. */
export type DrillVerdict = 'outage' | 'degraded';

/** The number of working pods below which a workload is degraded. */
export interface Floor {
  readonly rule: 'budget' | 'majority';
  readonly pods: number;
}

/** What a failure does to a workload, in working pods: those that are Ready, aren't terminating and have power. */
export interface WorkloadOutcome {
  readonly before: number;
  readonly least: number;
  readonly after: number;
  readonly afterRange?: Range;
  readonly harm?: {
    readonly verdict: DrillVerdict;
    readonly seconds: number;
    /** Whether the verdict still holds when the run ends. */
    readonly isLasting: boolean;
    /** Set if the verdict is `degraded`. */
    readonly floor?: Floor;
    /** Shows the harm on the stage: the index in `FailureOutcome.runs`, and the virtual time. */
    readonly run: number;
    readonly atUs: number;
  };
}

/** Pods of one workload that the failure leaves unable to start. */
export interface PendingPods {
  /** `namespace/Kind/name`. */
  readonly workload: string;
  readonly count: number;
  readonly countRange?: Range;
  /**
   * `starting`: not created, or on a working node but not Ready. `terminating`: a StatefulSet's pod that stays on a node
   * without power, and so isn't replaced. `not-evicted`: any other pod that stays there.
   */
  readonly state: 'unschedulable' | 'starting' | 'terminating' | 'not-evicted';
  /**
   * Why a pod is `not-evicted`: it tolerates the node's taint for longer than the run, or Kubernetes has paused evictions
   * because most but not all nodes of the zone, or all nodes of the cluster, are NotReady.
   */
  readonly reason?: 'toleration' | 'evictions-paused';
  /** The scheduler's or the kubelet's message. Empty for `terminating` and `not-evicted`. */
  readonly message: string;
}

/** A known database whose pods the failure deleted or replaced, and whose data wasn't on a persistent volume. */
export interface DataLoss {
  /** `namespace/Kind/name`. */
  readonly workload: string;
  readonly image: string;
  /** `container`: the container's own file system. `hostPath`: the data stays on a node that the pod has left. */
  readonly storage: 'emptyDir' | 'ephemeral' | 'hostPath' | 'container';
  /** The volume's name. Unset for `container`. */
  readonly volume?: string;
  readonly path: string;
  /** Set if only the image's name suggests a database. Its data directory is unknown, so `path` is `/`. */
  readonly isGuess?: boolean;
  /** How many of the `before` working pods lost their data. */
  readonly pods: number;
  readonly before: number;
}

/** How a workload's Pending pods fared when the failure ran again, with a second node in the failed node's zone. */
export interface SecondNode {
  /** `namespace/Kind/name`. */
  readonly workload: string;
  readonly zone: string;
  /** Whether the import made up the cluster's nodes. */
  readonly isAssumed: boolean;
  /** `attached`: they got the node, but their volume stayed attached to the failed one. */
  readonly result: 'replaced' | 'attached' | 'pending';
}

/**
 * `operator`: the pod belongs to an operator, which doesn't run in the simulation. `uneven`: too many of the replicas,
 * but not all, were on the failed nodes. `two-members`: a StatefulSet of two has no majority without either of them.
 */
export type DrillCause =
  | 'operator'
  | 'no-controller'
  | 'one-replica'
  | 'one-node'
  | 'one-zone'
  | 'uneven'
  | 'two-members'
  | 'budget'
  | 'zonal-volume'
  | 'no-capacity';

/** Why more replicas or a spread constraint may not be the answer. `detail` names the image, labels or nodes. */
export interface Obstacle {
  readonly kind:
    | 'managed'
    | 'database'
    | 'single-writer'
    | 'own-disks'
    | 'pod-affinity'
    | 'unlabeled-nodes'
    | 'one-node-fits'
    | 'few-zones';
  readonly detail: string;
}

export interface Fix {
  readonly kind: 'replicas' | 'spread-zones' | 'spread-nodes' | 'budget' | 'deployment' | 'nodes';
  /** The changed part of the manifest, before and after, as YAML. `before` is empty for a new object. */
  readonly before: string;
  readonly after: string;
  /** Makes the change in the simulated cluster. */
  readonly commands: readonly SimulationCommand[];
}

/** A clear cause of an outage, of a degraded workload, of Pending pods or of a blocked drain. */
export interface Finding {
  readonly cause: DrillCause;
  /** `namespace/Kind/name` of the workload or PodDisruptionBudget. */
  readonly object: string;
  /** The affected workload, which is `object` unless that is a budget. */
  readonly workload: string;
  /** The affected Services, as `namespace/name`. */
  readonly services: readonly string[];
  readonly obstacle?: Obstacle;
  /** A change that might help. It's shown only as `Advice`, after it has been tried. */
  readonly candidate?: Fix;
}

/** A change with which the drill ended better for these workloads, and worse for none. */
export interface Advice {
  readonly workloads: readonly string[];
  readonly fix: Fix;
  /** The first workload's working pods with the change, before any failure and at worst. */
  readonly before: number;
  readonly least: number;
  /** The kinds of failure that still harm it. */
  readonly remaining: readonly Failure['kind'][];
  /** Set if the change replaces pods that lose their data when they're replaced. */
  readonly deletesData?: true;
}

export interface FailureOutcome extends Failure {
  /** By `namespace/Kind/name`. */
  readonly workloads: Readonly<Record<string, WorkloadOutcome>>;
  /** By `namespace/name`. */
  readonly services: Readonly<Record<string, ServiceOutcome>>;
  readonly pending: readonly PendingPods[];
  /** Unset if no data was lost. */
  readonly dataLoss?: readonly DataLoss[] | undefined;
  /** Set if pods stay Pending that may only lack a second node in their zone. */
  readonly secondNode?: readonly SecondNode[] | undefined;
  /**
   * For a drain that doesn't finish: the pods that stay, and the PodDisruptionBudgets that keep them. `error` is kubectl's
   * reason if it gave up. Without budgets or an error, pods were still terminating at the cap.
   */
  readonly blocked?: { readonly pods: readonly string[]; readonly budgets: readonly string[]; readonly error?: string };
  readonly findings: readonly Finding[];
  /** For each order that ran in full, the commands that follow the session's playhead. The worst order is first. */
  readonly runs: readonly (readonly LoggedCommand[])[];
  /** How many eviction orders were compared. Set only if pods compete for capacity, or timing decides. */
  readonly orders?: number;
  /** The virtual time of the failure. */
  readonly startUs: number;
  /** The virtual time that shows the worst order's result. */
  readonly atUs: number;
  /** Set if the cluster was still changing after `DRILL_LIMITS.capSeconds`. */
  readonly capped?: true;
}

/**
 * Something that the drill can't judge. `custom`: a custom resource, whose operator may create workloads. `recovery`:
 * an operator's pods, whose loss is counted but whose replacement isn't simulated. `refused`: it wasn't imported.
 */
export interface Untested {
  /** `namespace/Kind/name`. The namespace may be empty. */
  readonly object: string;
  readonly reason: 'custom' | 'recovery' | 'job' | 'scaled-to-zero' | 'not-ready' | 'refused';
}

/** The cluster before any failure. */
export interface DrillPlan {
  readonly failures: readonly Failure[];
  /** The node of each zone that has only one. */
  readonly onlyNodes: Readonly<Record<string, string>>;
  /** The workloads that have a working pod, with the Services that select any of their pods. */
  readonly workloads: Readonly<Record<string, readonly string[]>>;
  readonly notTested: readonly Untested[];
  /** Ready endpoints by `namespace/name`, for Services that have a selector. */
  readonly services: Readonly<Record<string, number>>;
  /** Pods that aren't Ready before any failure. */
  readonly notReady: readonly PendingPods[];
}

export interface DrillResults {
  readonly plan: DrillPlan;
  readonly outcomes: readonly FailureOutcome[];
  readonly advice: readonly Advice[];
}

/**
 * The input of the `drill` job: one step of a drill, on the session as it is at its playhead. `fix` runs commands and
 * answers with the session once the cluster has settled, and with the error messages of the commands that failed.
 * `isTrial` marks a failure that only tests a change, and so doesn't run again with a second node.
 */
export type DrillRequest = { readonly session: SessionFile } & (
  | { readonly step: 'plan' }
  | { readonly step: 'failure'; readonly failure: Failure; readonly isTrial?: true }
  | { readonly step: 'fix'; readonly commands: readonly SimulationCommand[] }
);

export type DrillReply =
  | { readonly step: 'plan'; readonly plan: DrillPlan }
  | { readonly step: 'failure'; readonly outcome: FailureOutcome }
  | { readonly step: 'fix'; readonly session: SessionFile; readonly errors?: readonly string[] };

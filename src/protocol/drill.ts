import type { SimulationCommand } from './commands.ts';
import type { LoggedCommand, SessionFile } from './session-file.ts';

/** Powering off a node, powering off every node of a zone, or draining a node. */
export interface Failure {
  readonly kind: 'node' | 'zone' | 'drain';
  readonly target: string;
}

/** The lowest and highest value in the orders that were tried. */
export type Range = readonly [least: number, most: number];

/** What a failure does to a Service, in ready endpoints. With several orders, these are the worst order's values. */
export interface ServiceOutcome {
  readonly before: number;
  readonly least: number;
  readonly after: number;
  /** Seconds without a ready endpoint. If `after` is 0, the outage still lasts at the end of the run. */
  readonly secondsWithout: number;
  /** Set if `after` depends on the order. */
  readonly afterRange?: Range;
  /** Opens this outcome on the stage: the index in `FailureOutcome.runs`, and the virtual time. */
  readonly run: number;
  readonly atUs: number;
}

/** Pods of one workload that the failure leaves unable to start. */
export interface PendingPods {
  /** `namespace/Kind/name`. */
  readonly workload: string;
  readonly count: number;
  readonly countRange?: Range;
  /** The scheduler's or the kubelet's message. */
  readonly message: string;
}

export type Cause =
  'one-replica' | 'one-node' | 'one-zone' | 'no-capacity' | 'zonal-volume' | 'budget' | 'no-controller';

/** A clear cause of an outage, of Pending pods or of a blocked drain. */
export interface Finding {
  readonly cause: Cause;
  /** `namespace/Kind/name` of the workload or PodDisruptionBudget. */
  readonly object: string;
  /** The affected Services, as `namespace/name`. */
  readonly services: readonly string[];
  /** Absent if no change to the YAML helps. */
  readonly fix?: {
    /** The changed part of the manifest, before and after, as YAML. */
    readonly before: string;
    readonly after: string;
    /** Makes the change in the simulated cluster. */
    readonly commands: readonly SimulationCommand[];
  };
}

export interface FailureOutcome extends Failure {
  /** By `namespace/name`. */
  readonly services: Readonly<Record<string, ServiceOutcome>>;
  readonly pending: readonly PendingPods[];
  /** For a drain that never finishes: the pods that stay, and the PodDisruptionBudgets that keep them. */
  readonly blocked?: { readonly pods: readonly string[]; readonly budgets: readonly string[] };
  readonly findings: readonly Finding[];
  /** For each order that was tried, the commands to add to the session's log. The worst order is first. */
  readonly runs: readonly (readonly LoggedCommand[])[];
  /** The virtual time that shows the worst order's result. */
  readonly atUs: number;
}

/** The cluster before any failure. */
export interface DrillPlan {
  readonly failures: readonly Failure[];
  /** Ready endpoints by `namespace/name`, for Services that have a selector. */
  readonly services: Readonly<Record<string, number>>;
  /** Pods that aren't Ready before any failure. */
  readonly notReady: readonly PendingPods[];
}

/**
 * Asks a simulation worker for one step of a drill, on the session as it is at its playhead. A worker answers any number
 * of requests, in order. `fix` runs commands and answers with the session once the cluster has settled.
 */
export type DrillRequest = { readonly type: 'drill'; readonly session: SessionFile } & (
  | { readonly step: 'plan' }
  | { readonly step: 'failure'; readonly failure: Failure }
  | { readonly step: 'fix'; readonly commands: readonly SimulationCommand[] }
);

export type DrillReply =
  | { readonly step: 'plan'; readonly plan: DrillPlan }
  | { readonly step: 'failure'; readonly outcome: FailureOutcome }
  | { readonly step: 'fix'; readonly session: SessionFile };

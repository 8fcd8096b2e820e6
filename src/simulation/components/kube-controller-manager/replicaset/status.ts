import type { ReplicaSetCondition, ReplicaSetStatus } from 'kubernetes-types/apps/v1.d.ts';
import type { PodCounts } from '../controlled-pods.ts';
import type { ReplicaSetObject } from './flavour.ts';

/** `terminatingReplicas` is newer than the `kubernetes-types` package. Unlike the other counts, it's there when it's 0. */
export type NewerReplicaSetStatus = ReplicaSetStatus & { terminatingReplicas?: number };

/** The results of a sync other than the pod counts. */
export interface SyncOutcome {
  /** Set when creating or deleting pods failed. */
  readonly error: string | undefined;
  /** The desired replicas minus the actual pods at the start of the sync. */
  readonly missing: number;
  readonly now: string;
}

/** Source: kubernetes v1.32 pkg/controller/replicaset/replica_set_utils.go, calculateStatus. */
export function calculateStatus(
  set: ReplicaSetObject,
  counts: PodCounts,
  available: number,
  outcome: SyncOutcome,
  reportsTerminating: boolean,
): NewerReplicaSetStatus {
  const conditions = withFailure(set.status?.conditions, outcome);
  // Go leaves zero counts out of JSON.
  const status: NewerReplicaSetStatus = {
    replicas: counts.active,
    ...(counts.labelled > 0 ? { fullyLabeledReplicas: counts.labelled } : {}),
    ...(counts.ready > 0 ? { readyReplicas: counts.ready } : {}),
    ...(available > 0 ? { availableReplicas: available } : {}),
    ...(reportsTerminating && { terminatingReplicas: counts.terminating }),
    observedGeneration: set.metadata.generation,
  };
  return conditions && conditions.length > 0 ? { ...status, conditions } : status;
}

function withFailure(
  conditions: readonly ReplicaSetCondition[] | undefined,
  outcome: SyncOutcome,
): ReplicaSetCondition[] | undefined {
  const failure = conditions?.find((one) => one.type === 'ReplicaFailure');
  if (outcome.error === undefined)
    return failure ? conditions!.filter((one) => one !== failure) : (conditions as ReplicaSetCondition[] | undefined);
  if (failure) return conditions as ReplicaSetCondition[];
  const reason = outcome.missing > 0 ? 'FailedCreate' : 'FailedDelete';
  return [
    ...(conditions ?? []),
    { type: 'ReplicaFailure', status: 'True', reason, message: outcome.error, lastTransitionTime: outcome.now },
  ];
}

/** Returns true if a status update would change nothing. Source: replica_set_utils.go, updateReplicaSetStatus. */
export function sameStatus(a: NewerReplicaSetStatus | undefined, b: NewerReplicaSetStatus): boolean {
  return (
    a !== undefined &&
    (a.replicas ?? 0) === b.replicas &&
    a.fullyLabeledReplicas === b.fullyLabeledReplicas &&
    a.readyReplicas === b.readyReplicas &&
    a.availableReplicas === b.availableReplicas &&
    a.terminatingReplicas === b.terminatingReplicas &&
    a.observedGeneration === b.observedGeneration &&
    (a.conditions === b.conditions || ((a.conditions?.length ?? 0) === 0 && (b.conditions?.length ?? 0) === 0))
  );
}

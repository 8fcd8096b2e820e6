import type { ContainerStatus } from 'kubernetes-types/core/v1.d.ts';
import type { MachineRecord, ObjectRecord } from '../../../protocol/index.ts';
import { parseTime } from '../../../protocol/time.ts';
import { isTerminating } from '../../../read-cluster/objects.ts';
import { ownerKeyOf } from '../../../read-cluster/owners.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { hasFinished, nodeNameOf } from '../../../read-cluster/pods.ts';
import { revisionOf } from '../../../read-cluster/revisions.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import type { Life, Recording } from '../../../world/recording.ts';
import type { Period } from '../drawing/time-chart.ts';

export type Stage = 'starting' | 'ready' | 'failing' | 'terminating' | 'noPower';

/** A period in which a pod had one status. */
export interface Span extends Period {
  readonly stage: Stage;
  /** The STATUS column of `kubectl get pods`. */
  readonly status: string;
  readonly restarts: number;
  /** Whether Kubernetes counts it as Ready, which it does for a while after its node has lost power. */
  readonly isReady: boolean;
  /** When the countdown to its eviction began, which is when its node was tainted. Only for a pod without power. */
  readonly toleratedFromUs: number | undefined;
}

interface Result {
  readonly isSuccess: boolean;
  readonly status: string;
  /** The exit code and the `finishedAt` of the container that failed, if one did. */
  readonly exit?: { readonly code: number; readonly atUs: number };
}

export interface Lifeline {
  readonly key: string;
  /** The pod as it was last seen. */
  readonly pod: ObjectRecord;
  readonly version: string;
  /** Its ReplicaSet's revisions from its creation to its deletion. A rollback gives a ReplicaSet a new one. */
  readonly revisions: readonly string[];
  readonly spans: readonly Span[];
  /** Whether it has been deleted, or has left the workload. */
  readonly isGone: boolean;
  /** Set if it finished by itself, as a Job's pod does. */
  readonly result: Result | undefined;
  readonly endUs: number;
}

function stageOf(pod: ObjectRecord): Stage {
  if (isTerminating(pod)) return 'terminating';
  const { tone } = podStatusOf(pod);
  return tone === 'ok' ? 'ready' : tone === 'bad' ? 'failing' : 'starting';
}

const hasEndedByItself = (pod: ObjectRecord): boolean => !isTerminating(pod) && hasFinished(pod);

export function lifelineOf({ key, versions }: Life, recording: Recording, nowUs: number): Lifeline {
  const pod = versions.findLast(({ record }) => record)!.record!;
  const end = versions.find(({ record }) => !record || hasEndedByItself(record));
  const endUs = end?.atUs ?? nowUs;
  const power = recording.versions<MachineRecord>('machines', nodeNameOf(pod), endUs);
  const times = [...versions, ...power].map(({ atUs }) => atUs).filter((us) => us >= versions[0]!.atUs);
  const spans: Span[] = [];
  for (const fromUs of times.sort((a, b) => a - b)) {
    const { record } = versions.findLast(({ atUs }) => atUs <= fromUs)!;
    if (!record || hasEndedByItself(record)) break;
    const isOff = nodeNameOf(record) !== '' && power.findLast(({ atUs }) => atUs <= fromUs)?.record?.powered === false;
    const { restarts, ready, ...view } = podStatusOf(record);
    const own = stageOf(record);
    const status = own === 'terminating' ? 'Terminating' : view.status;
    const isReady = ready && own !== 'terminating';
    const dueUs = isOff && !isReady && own !== 'terminating' ? record.pod?.evictedAtUs : undefined;
    const toleratedFromUs = dueUs && versions.find((one) => one.record?.pod?.evictedAtUs === dueUs)!.atUs;
    const span = { stage: isOff ? 'noPower' : own, status, restarts, isReady, toleratedFromUs } as const;
    const last = spans.at(-1);
    if (last && Object.entries(span).every(([field, value]) => last[field as keyof Span] === value)) continue;
    if (last) spans[spans.length - 1] = { ...last, toUs: fromUs };
    spans.push({ ...span, fromUs, toUs: endUs });
  }
  const result = end?.record ? resultOf(end.record) : undefined;
  // A pod's status shows its container's exit a moment before its phase does.
  const exitUs = result && spans.at(-1)?.status === result.status ? spans.pop()!.fromUs : endUs;
  const deletedUs = versions.find(({ record }) => record && isTerminating(record))?.atUs ?? endUs;
  const owners = recording
    .versions<ObjectRecord>('objects', ownerKeyOf(pod) ?? '', deletedUs)
    .filter((_, at, all) => (all[at + 1]?.atUs ?? Infinity) > versions[0]!.atUs);
  const revisions = [...new Set(owners.flatMap(({ record }) => (record && revisionOf(record)) ?? []))];
  const isGone = !versions.at(-1)!.record;
  return { key, pod, version: versionOf(pod), revisions, spans, isGone, result, endUs: exitUs };
}

function resultOf(pod: ObjectRecord): Result {
  const { phase, status } = podStatusOf(pod);
  const statuses: ContainerStatus[] = pod.object['status'].containerStatuses ?? [];
  const failed = statuses.map(({ state }) => state?.terminated).find((one) => one?.exitCode);
  return {
    isSuccess: phase === 'Succeeded',
    status,
    ...(failed && { exit: { code: failed.exitCode, atUs: parseTime(failed.finishedAt) } }),
  };
}

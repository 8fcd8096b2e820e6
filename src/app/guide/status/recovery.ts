import { copiesOf, isReady, nodeNameOf, type MarkRecord, type ObjectRecord } from '../../../protocol/index.ts';
import { movable, type NodeFailure } from '../../stage/failures/node-failure.ts';
import { conditionOf, controllerOf, keyOf, parseTime, type Store, type World } from '../../state/index.ts';
import { controllerTiming } from '../../state/timings.ts';

export type RecoveryStage = 'stopping' | 'unnoticed' | 'tolerating' | 'replacing' | 'settled' | 'returning';

/** What has happened so far after a node failed. Times are virtual µs, and undefined until the event has happened. */
export interface Recovery {
  readonly node: string;
  readonly cause: 'off' | 'shutdown' | 'kubelet' | 'cut' | 'unknown';
  readonly stage: RecoveryStage;
  readonly startUs: number;
  readonly graceUs: number;
  /** How often the node controller checks, which is how late it can be. */
  readonly periodUs: number;
  readonly notReadyUs?: number | undefined;
  /** When the pods' toleration started to count. */
  readonly taintedUs?: number | undefined;
  /** When the node will be marked NotReady, or its next pod evicted, if that is known. */
  readonly dueUs?: number | undefined;
  /** Pods that are still assigned to the node and not evicted. */
  readonly remaining: number;
  readonly evicted: number;
  readonly evictedUs?: number | undefined;
  /** How long the evicted pods tolerated the failure. Undefined if they had no toleration. */
  readonly tolerationUs?: number | undefined;
  /** Lost pods that nothing replaces: those without a controller, and those of a StatefulSet. */
  readonly unreplaced: readonly { readonly name: string; readonly isStateful: boolean }[];
  readonly replacements: readonly { readonly name: string; readonly node: string }[];
  /** The scheduler has tried, and found no node for any of the replacements. */
  readonly isUnschedulable?: boolean;
  readonly createdUs?: number | undefined;
  readonly scheduledUs?: number | undefined;
  /** What the user did instead of a controller. */
  readonly isMarkedByUser?: boolean;
  readonly deletedByUserUs?: number | undefined;
  readonly readyUs?: number | undefined;
  /** Failed user requests from the start until the recovery. Undefined if there were no requests. */
  readonly failedRequests?: number | undefined;
  /** When the first of them was sent. Undefined if requests were already failing. */
  readonly failingUs?: number | undefined;
}

const SECOND_US = 1_000_000;
const RESTORING = ['power-on', 'heal', 'thaw', 'start', 'restart'];

const createdUs = ({ object }: ObjectRecord): number => parseTime(object.metadata.creationTimestamp);
const readySinceUs = (record: ObjectRecord): number => parseTime(conditionOf(record, 'Ready')?.lastTransitionTime);
const earliest = (times: readonly number[]): number | undefined => (times.length > 0 ? Math.min(...times) : undefined);

/** Whether the pod was deleted or has terminated. */
export const isLost = ({ object }: ObjectRecord): boolean =>
  object.metadata.deletionTimestamp !== undefined || ['Failed', 'Succeeded'].includes(object['status']?.phase);

/** Reads the recovery from the cluster's state and history, so it is the same after a reload and in the past. */
export function readRecovery(store: Store, failure: NodeFailure, nowUs: number): Recovery {
  const { world, marks, tallies, topology } = store;
  const { node, graceUs } = failure;
  const history = (key: string): readonly MarkRecord[] => marks.about(key).filter(({ atUs }) => atUs <= nowUs);
  const heartbeatUs = parseTime(world.object(`leases/kube-node-lease/${node}`)?.object['spec']?.renewTime);
  const trigger = triggerOf([...history(node), ...history(`${node}/kubelet`)], failure, heartbeatUs);
  const startUs = trigger?.atUs ?? (heartbeatUs || nowUs);
  const cause = causeOf(failure, trigger);
  const pods = movable(world, node);
  const [lost, remaining] = [pods.filter(isLost), pods.filter((pod) => !isLost(pod))];
  const marksOf = (records: readonly ObjectRecord[], method: string): MarkRecord[] =>
    records.flatMap((pod) => history(keyOf(pod)).findLast((mark) => mark.method === method) ?? []);
  const timesOf = (records: readonly ObjectRecord[], method: string): number[] =>
    marksOf(records, method).map(({ atUs }) => atUs);
  const evictions = timesOf(lost, 'tainteviction.evicted');
  const replacements = replacementsOf(world, lost, node, startUs);
  const isComplete = replacements.every(isReady) && !lost.some((pod) => isShort(world, pod));
  const notReadyUs =
    failure.believed === 'Ready'
      ? undefined
      : (history(`nodes/${node}`).findLast(({ method, atUs }) => method === 'nodelifecycle.unknown' && atUs >= startUs)
          ?.atUs ?? readySinceUs(world.object(`nodes/${node}`)!));
  const stage = ((): RecoveryStage => {
    if (cause === 'shutdown' && world.get('machines', node)?.powered) return 'stopping';
    if (cause === 'unknown') return 'returning';
    if (notReadyUs === undefined) return 'unnoticed';
    if (remaining.length > 0) return 'tolerating';
    return isComplete ? 'settled' : 'replacing';
  })();
  const readyUs =
    isComplete && replacements.length > 0
      ? Math.max(...replacements.map(readySinceUs), ...timesOf(replacements, 'kubelet.ready'))
      : undefined;
  return {
    node,
    cause,
    stage,
    startUs,
    graceUs,
    periodUs: controllerTiming(world, topology.getState(), 'nodeMonitorPeriodMs') * 1_000,
    notReadyUs: cause === 'shutdown' && notReadyUs !== undefined ? startUs : notReadyUs,
    dueUs:
      stage === 'unnoticed'
        ? failure.untilUs
        : earliest(remaining.flatMap((pod) => evictionDueUs(pod, history(keyOf(pod))) ?? [])),
    taintedUs: earliest(timesOf(pods, 'tainteviction.scheduled').filter((atUs) => atUs >= startUs)),
    remaining: remaining.length,
    evicted: evictions.length,
    evictedUs: earliest(evictions),
    tolerationUs: earliest(
      marksOf(evictions.length > 0 ? lost : remaining, 'tainteviction.scheduled').map(
        ({ params }) => Number(params['seconds']) * SECOND_US,
      ),
    ),
    ...outcomeOf(lost, replacements),
    createdUs: earliest(timesOf(replacements, 'replicaset.created-pod')),
    scheduledUs: earliest(timesOf(replacements, 'kube-scheduler.bound')),
    ...usersPart(world, node, startUs, nowUs),
    readyUs,
    ...requestsOf(tallies, startUs, stage === 'settled' ? endOf(readyUs ?? notReadyUs!, nowUs) : nowUs),
  };
}

function usersPart(
  world: World,
  node: string,
  startUs: number,
  nowUs: number,
): Pick<Recovery, 'isMarkedByUser' | 'deletedByUserUs'> {
  // Only the history has what each write replaced.
  const writes = world.userWrites
    .filter(({ atUs }) => atUs >= startUs && atUs <= nowUs)
    .flatMap(({ atUs }) => world.between(atUs - 1, atUs));
  const firstUs = (holds: (record: ObjectRecord) => boolean): number | undefined =>
    writes.find((change) => {
      if (change.table !== 'objects' || !change.isByUser || !('before' in change)) return false;
      return (
        change.before && change.after && !holds(change.before as ObjectRecord) && holds(change.after as ObjectRecord)
      );
    })?.atUs;
  const isMarked = (record: ObjectRecord): boolean =>
    record.resource === 'nodes' && record.object.metadata.name === node && !isReady(record);
  return {
    isMarkedByUser: firstUs(isMarked) !== undefined,
    deletedByUserUs: firstUs((record) => record.resource === 'pods' && nodeNameOf(record) === node && isLost(record)),
  };
}

function outcomeOf(
  lost: readonly ObjectRecord[],
  replacements: readonly ObjectRecord[],
): Pick<Recovery, 'unreplaced' | 'replacements' | 'isUnschedulable'> {
  return {
    unreplaced: lost
      .filter((pod) => [undefined, 'StatefulSet'].includes(controllerOf(pod)?.kind))
      .map((pod) => ({ name: pod.object.metadata.name!, isStateful: controllerOf(pod) !== undefined })),
    replacements: replacements.map((pod) => ({
      name: pod.object.metadata.name!,
      node: nodeNameOf(pod),
    })),
    isUnschedulable:
      replacements.length > 0 && replacements.every((pod) => conditionOf(pod, 'PodScheduled')?.status === 'False'),
  };
}

/** A pod's record loses its eviction time when the timer ends, which is a few requests before the pod is deleted. */
function evictionDueUs({ pod }: ObjectRecord, history: readonly MarkRecord[]): number | undefined {
  const last = history.findLast(({ method }) => /^tainteviction\.(scheduled|cancelled)$/.test(method));
  const isScheduled = last?.method === 'tainteviction.scheduled';
  return pod?.evictedAtUs ?? (isScheduled ? last.atUs + Number(last.params['seconds']) * SECOND_US : undefined);
}

function requestsOf(
  tallies: Store['tallies'],
  startUs: number,
  endUs: number,
): Pick<Recovery, 'failedRequests' | 'failingUs'> {
  const requests = tallies.between(startUs, endUs);
  const firstUs = tallies.between(startUs - 3 * SECOND_US, endUs).find(({ failed }) => failed > 0)?.example.askedUs;
  return {
    failedRequests: requests.length > 0 ? requests.reduce((sum, { failed }) => sum + failed, 0) : undefined,
    // A request that was under way can fail too.
    failingUs: firstUs !== undefined && firstUs > startUs - SECOND_US / 10 ? firstUs : undefined,
  };
}

const BREAKING = /^(power-off|shutdown|delete-machine|cut|freeze|stop|crash)$/;

/** A request counts as failed ten seconds after it was sent, so failures keep arriving for that long. */
const endOf = (recoveredUs: number, nowUs: number): number => Math.min(nowUs, recoveredUs + 11 * SECOND_US);

/** The fault that stopped the heartbeats. A repair counts only if it brought them back, or is about to. */
function triggerOf(
  history: readonly MarkRecord[],
  { cause }: NodeFailure,
  heartbeatUs: number,
): MarkRecord | undefined {
  const faults = history.filter(({ kind }) => kind === 'fault').sort((a, b) => a.atUs - b.atUs);
  const restoredAt = faults.findLastIndex(
    ({ method, atUs }) => RESTORING.includes(method) && (atUs <= heartbeatUs || cause === 'restarted'),
  );
  return faults.slice(restoredAt + 1).find(({ method }) => BREAKING.test(method));
}

function causeOf({ cause }: NodeFailure, trigger: MarkRecord | undefined): Recovery['cause'] {
  if (trigger?.method === 'shutdown' || trigger?.method === 'delete-machine') return 'shutdown';
  if (cause !== 'restarted') return cause;
  // A node with its kubelet and runtime stopped looks like one that is booting.
  return trigger ? 'kubelet' : 'unknown';
}

function replicaSetOf(world: World, pod: ObjectRecord): ObjectRecord | undefined {
  const owner = controllerOf(pod);
  return owner?.kind === 'ReplicaSet'
    ? world.object(`replicasets/${pod.object.metadata.namespace}/${owner.name}`)
    : undefined;
}

/** Whether the pod's ReplicaSet has fewer Ready pods than it should. */
function isShort(world: World, pod: ObjectRecord): boolean {
  const replicaSet = replicaSetOf(world, pod);
  const replicas = replicaSet && copiesOf(replicaSet);
  return replicas !== undefined && replicas.have < replicas.want;
}

/** For each lost pod of a ReplicaSet, one pod that the ReplicaSet has created elsewhere since the failure. */
function replacementsOf(world: World, lost: readonly ObjectRecord[], node: string, startUs: number): ObjectRecord[] {
  const found: ObjectRecord[] = [];
  for (const pod of lost) {
    const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.object.metadata;
    const lostUs = deletionTimestamp ? parseTime(deletionTimestamp) - deletionGracePeriodSeconds * SECOND_US : startUs;
    const replacement = world.byOwner
      .keys(replicaSetOf(world, pod)?.object.metadata.uid ?? 'none')
      .flatMap((key) => world.object(key) ?? [])
      // Timestamps are rounded down to the second.
      .filter((other) => createdUs(other) > lostUs - SECOND_US && nodeNameOf(other) !== node && !isLost(other))
      .sort((a, b) => createdUs(a) - createdUs(b))
      .find((other) => !found.includes(other));
    if (replacement) found.push(replacement);
  }
  return found;
}

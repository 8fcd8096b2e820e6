import type { Taint, Toleration } from 'kubernetes-types/core/v1.d.ts';
import { copiesOf, type ObjectRecord, inspectionOf } from '../protocol/index.ts';
import { parseTime, SECOND_US } from '../protocol/time.ts';
import { conditionOf, isTerminating } from './objects.ts';
import { ownersOf } from './owners.ts';
import { isNodeBound, isRunning, podsOn } from './pods.ts';
import type { World } from '../world/world.ts';

/** The phases of recovery after a node stops sending heartbeats, in order. */
export type RecoveryPhase = 'silent' | 'given-up' | 'toleration' | 'replacing' | 'back' | 'returning';

/** Why heartbeats stopped: no power, a kubelet that isn't running, a cut link, or a restart that is in progress. */
export type NodeFailureCause = 'off' | 'kubelet' | 'cut' | 'restarted';

/** A node that sends no heartbeats: its actual state and the progress of recovery. Times are in virtual µs. */
export interface NodeFailure {
  readonly node: string;
  readonly cause: NodeFailureCause;
  /** Whether it is cut off from everything. Otherwise, users still reach the pods of a node whose link is cut. */
  readonly isolated?: boolean;
  readonly recoveryPhase: RecoveryPhase;
  /** When the phase started and when it ends. `untilUs` is undefined if no timer ends it. */
  readonly fromUs: number;
  readonly untilUs?: number;
  /** The configured node monitor grace period, and the shortest `tolerationSeconds` of the node's pods. */
  readonly graceUs: number;
  readonly tolerationUs: number;
  /** How many of the node's pods the API lists as Running, without terminating, DaemonSet and static pods. */
  readonly running: number;
  /** The node's status in the API. */
  readonly believed: 'Ready' | 'Unknown' | 'NotReady';
}

/** Source: kubernetes v1.32 pkg/apis/core/helper, DefaultTolerationSeconds of the admission plugin. */
export const DEFAULT_TOLERATION_US = 300_000_000;
const UNREACHABLE = /^node\.kubernetes\.io\/(unreachable|not-ready)$/;

/** Why a machine is down, or `restarted` while it boots. Undefined if it is healthy. */
export function breakageOf(world: World, node: string): NodeFailureCause | undefined {
  const machine = world.get('machines', node);
  const stateOf = (process: string): string | undefined => world.get('actors', `${node}/${process}`)?.state;
  if (machine?.powered === false) return 'off';
  const kubelet = stateOf('kubelet');
  if (kubelet === 'stopped' && stateOf(machine?.runtime ?? 'containerd') === 'stopped') return 'restarted';
  if (kubelet !== 'running') return 'kubelet';
  const isCut = [...world.tables.links.values()].some(
    ({ a, b, cut }) => cut && [a, b].some((end) => end === node || end === `${node}/kubelet`),
  );
  return isCut ? 'cut' : undefined;
}

const isIsolated = (world: World, node: string): boolean =>
  [...world.tables.links.values()].some(({ a, b, cut }) => cut && [a, b].includes(node) && [a, b].includes('*'));

/** A node's failure status. Undefined if the node is healthy or never joined the cluster. */
export function nodeFailureOf(world: World, node: string, graceUs: number): NodeFailure | undefined {
  const record = world.object(`nodes/${node}`);
  if (!record || world.isConcealed) return undefined;
  const ready = conditionOf(record, 'Ready');
  // A new node hasn't reported yet either, so only one that was marked Unknown counts as restarting.
  const cause = breakageOf(world, node) ?? (ready?.status === 'Unknown' ? 'restarted' : undefined);
  if (cause === undefined) return undefined;
  const believed = ready?.status === 'True' ? 'Ready' : ready?.status === 'False' ? 'NotReady' : 'Unknown';
  const pods = movablePods(world, node);
  const heardUs = parseTime(world.object(`leases/kube-node-lease/${node}`)?.object['spec']?.renewTime);
  const shown = pods.filter(({ object }) => object.metadata.namespace === world.filter.namespace);
  const tolerationUs = Math.min(...(shown.length > 0 ? shown : pods).map(tolerationOf), Infinity);
  const common = {
    node,
    cause,
    ...(isIsolated(world, node) && { isolated: true }),
    graceUs,
    tolerationUs: Number.isFinite(tolerationUs) ? tolerationUs : DEFAULT_TOLERATION_US,
    running: pods.filter((pod) => isRunning(pod) && !isTerminating(pod)).length,
    believed,
  } as const;
  // A controller manager counts from when it became the leader, however old the last heartbeat is.
  const leadsUs = parseTime(world.object('leases/kube-system/kube-controller-manager')?.object['spec']?.acquireTime);
  const fromUs = Math.max(heardUs, leadsUs || 0);
  const hasNoController = world.machinesByRole
    .keys('control-plane')
    .every((name) =>
      inspectionOf(
        world.get('actors', `${name}/kube-controller-manager`),
        'kube-controller-manager',
      )?.disabled?.includes('node-lifecycle-controller'),
    );
  if (hasNoController && cause !== 'restarted')
    return { ...common, recoveryPhase: believed === 'Ready' ? 'silent' : 'given-up', fromUs };
  if (believed === 'Ready') return { ...common, recoveryPhase: 'silent', fromUs, untilUs: fromUs + graceUs };
  if (cause === 'restarted')
    return { ...common, recoveryPhase: 'returning', fromUs: parseTime(ready?.lastTransitionTime) };
  return {
    ...common,
    ...afterGivingUp(world, record, pods, common.tolerationUs, parseTime(ready?.lastTransitionTime)),
  };
}

type Stand = Pick<NodeFailure, 'recoveryPhase' | 'fromUs' | 'untilUs'>;

function afterGivingUp(
  world: World,
  node: ObjectRecord,
  pods: readonly ObjectRecord[],
  tolerationUs: number,
  givenUpUs: number,
): Stand {
  const waiting = pods.filter((pod) => !isTerminating(pod));
  const taints = (node.object['spec']?.taints ?? []) as readonly Taint[];
  const evicts = taints.find(({ key, effect }) => effect === 'NoExecute' && UNREACHABLE.test(key));
  if (waiting.length > 0 && !evicts) return { recoveryPhase: 'given-up', fromUs: givenUpUs };
  if (waiting.length > 0) {
    const fromUs = parseTime(evicts!.timeAdded);
    // Use the eviction time that the controller set, which the pods show too. Until it has set one, predict it.
    const decidedUs = Math.min(...waiting.map(({ pod }) => pod?.evictedAtUs ?? Infinity));
    return {
      recoveryPhase: 'toleration',
      fromUs,
      untilUs: Number.isFinite(decidedUs) ? decidedUs : fromUs + tolerationUs,
    };
  }
  return { recoveryPhase: pods.every((pod) => isReplaced(world, pod)) ? 'back' : 'replacing', fromUs: givenUpUs };
}

/** The pods on a node that can be replaced elsewhere. DaemonSet pods and static pods are tied to their node. */
export const movablePods = (world: World, node: string): readonly ObjectRecord[] =>
  podsOn(world, node).filter((pod) => !isNodeBound(pod));

/** Whether the pod's ReplicaSet has its desired number of ready pods. True if it has no ReplicaSet. */
function isReplaced(world: World, pod: ObjectRecord): boolean {
  const [owner] = ownersOf(world, pod);
  const copies = owner?.kind === 'ReplicaSet' && owner.object ? copiesOf(owner.object) : undefined;
  return copies === undefined || copies.have >= copies.want;
}

/** How long a pod tolerates an unreachable or not-ready node, in µs. */
export function tolerationOf({ object }: ObjectRecord): number {
  const seconds = ((object['spec']?.tolerations ?? []) as readonly Toleration[])
    .filter(({ key, effect }) => (key === undefined || UNREACHABLE.test(key)) && (!effect || effect === 'NoExecute'))
    .flatMap(({ tolerationSeconds }) => tolerationSeconds ?? []);
  return seconds.length === 0 ? Infinity : Math.min(...seconds) * SECOND_US;
}

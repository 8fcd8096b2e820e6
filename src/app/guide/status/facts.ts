import { isWorker, podCodes } from '../../../protocol/index.ts';
import { givenBefore, isReady, nodeNameOf, type MarkRecord, type TallyRecord } from '../../../protocol/index.ts';
import type { BareStep } from '../../registry/components/use-bare-step.ts';
import { allowsStandIns, imageProblemsOf, type ImageProblem } from '../../registry/stand-ins/problems.ts';
import { runsStandIn } from '../../registry/stand-ins/containers.ts';
import { movable, type NodeFailure } from '../../stage/failures/node-failure.ts';
import type { Outage } from '../../stage/failures/outage.ts';
import { failingShare, RECENT_US, sumOf } from '../../stage/traffic/request-outcomes.ts';
import { isPast, isWorthSkipping, keyOf, parseTime, viewUs, type Store, isChange } from '../../state/index.ts';
import { isLost, readRecovery, type Recovery } from './recovery.ts';
import { lastRetry } from './retry.ts';

/** When a wait ends in virtual µs, its kind, and the key of the object that it is about. */
export type Wait = readonly [number, string, string];

/** An attempt to power off a node without failing a request. */
interface Attempt {
  readonly atUs: number;
  /** The failed requests of the previous attempt. */
  readonly failed: number;
  /** The requests that failed in this attempt before the node did. */
  readonly failedPreparing: number;
  /** The user hasn't acted yet. */
  readonly pending: boolean;
}

/** Everything that the status may talk about, at the moment that is shown. */
export interface StatusFacts {
  /** `demo` is the demo shop before the user has done anything. */
  readonly cluster: 'loading' | 'demo' | 'other';
  readonly nowUs: number;
  readonly isPast?: boolean;
  readonly exploring?: boolean;
  readonly pods: { readonly ready: number; readonly total: number };
  /** How user requests have ended lately. `down` means that a Service answered none. */
  readonly users: 'none' | 'served' | 'failing' | 'down';
  readonly outage?: (Outage & { readonly startUs?: number | undefined; readonly isOnWorker?: boolean }) | undefined;
  /** A control plane component that failed while another instance does its work. */
  readonly standby?: Outage | undefined;
  readonly recovery?: Recovery | undefined;
  /** A node that the user just powered on, and that is Ready. */
  readonly returned?: { readonly node: string; readonly pods: number; readonly hasNewPods?: boolean } | undefined;
  /** The latest command, fault or decision, if it is recent. */
  readonly news?: MarkRecord | undefined;
  readonly commandFailed?: boolean;
  /** The next step in building a cluster with kubeadm. */
  readonly setup?: BareStep | undefined;
  readonly retry?: Attempt | undefined;
  /** The user went back to stop a component, and hasn't acted since. */
  readonly invitesPull?: boolean;
  /** The failing images for which a stand-in can be offered. */
  readonly imageProblems?: readonly ImageProblem[];
  readonly hasStandIns?: boolean;
  /** The pods that replace those of a failed node aren't listed by name. */
  readonly hidesPodNames?: boolean;
  /** A wait that can be skipped. */
  readonly wait?: Wait | undefined;
}

type Watched = Pick<StatusFacts, 'exploring' | 'standby' | 'news' | 'setup'> & {
  readonly outage?: Outage | undefined;
  readonly failure?: NodeFailure | undefined;
};

/** How long a node that was powered on stays the subject. */
const RETURNED_US = 40_000_000;
/** Shorter waits are over before anyone has read about them. */
const MIN_WAIT_US = 5_000_000;
/** A pod that takes longer than this to start is stuck, and not worth watching. */
const POD_START_US = 30_000_000;

/** Completes the facts that hooks are watching with the rest of the cluster's state. */
export function readFacts(store: Store, { failure, outage, ...watched }: Watched): StatusFacts {
  const { world, marks, playback, session, transcript } = store;
  const state = playback.getState();
  const nowUs = viewUs(state);
  const change = lastChange(store, nowUs);
  const { commands } = session.file;
  // The throttled failure may be from the cluster that was just replaced.
  const recovery = failure && world.object(`nodes/${failure.node}`) && readRecovery(store, failure, nowUs);
  const endUs = recovery?.stage === 'settled' ? (recovery.readyUs ?? recovery.notReadyUs!) + 1_000_000 : Infinity;
  const fault = (about: string) => marks.about(about).findLast(({ kind, atUs }) => kind === 'fault' && atUs <= nowUs);
  const startUs = outage && fault(outage.state === 'off' ? outage.actor.split('/')[0]! : outage.actor)?.atUs;
  const isDemo = commands.length > 0 && commands.length === givenBefore(session.file) && !state.topology?.storm;
  return {
    ...watched,
    cluster: isDemo ? 'demo' : state.ready ? 'other' : 'loading',
    nowUs,
    isPast: isPast(state),
    pods: countPods(store),
    ...standInFacts(store),
    users: usersOf(store, nowUs),
    outage: outage && {
      ...outage,
      startUs,
      isOnWorker: isWorker(store.world.get('machines', outage.actor.split('/')[0]!)),
    },
    // The ending stays until the user changes something else.
    recovery: change && change.atUs > endUs ? undefined : recovery,
    returned: change && returnedBy(store, change, nowUs),
    commandFailed: watched.news?.kind === 'command' && transcript.getState().failedUs >= watched.news.atUs,
    ...retryFacts(store, change, recovery, nowUs),
    wait: isPast(state) ? undefined : waitOf(store, outage, recovery),
  };
}

function retryFacts(
  { playback, marks, tallies }: Store,
  change: MarkRecord | undefined,
  recovery: Recovery | undefined,
  nowUs: number,
): Pick<StatusFacts, 'retry' | 'invitesPull'> {
  const retry = lastRetry.getState();
  if (retry?.seed !== playback.getState().seed || nowUs < retry.atUs - 1) return {};
  const { goal, atUs, failed } = retry;
  const pending = !change || change.atUs < atUs - 1;
  if (goal === 'pull') return { invitesPull: pending };
  // The attempt ends with its first failure.
  const fault = marks
    .actsUntil(nowUs)
    .find((act) => act.atUs >= atUs - 1 && act.kind === 'fault' && act.method !== 'add-node');
  if (fault?.atUs !== recovery?.startUs) return {};
  const [, failedPreparing] = sumOf(tallies.between(atUs, fault?.atUs ?? atUs));
  return { retry: { atUs, failed, failedPreparing, pending } };
}

/** The user's pods that run or are pending. A large cluster sends only their states, and doesn't tell system pods apart. */
function countPods({ world, largeCluster }: Store): StatusFacts['pods'] {
  if (!largeCluster.exists)
    return { ready: world.readyPods.count(''), total: world.ownPods.count('') + world.pendingPods.count('') };
  const { ready, pending, creating, notReady, failing } = podCodes;
  const count = (code: number): number => largeCluster.seats.tally[code]!;
  return {
    ready: count(ready),
    total: [ready, pending, creating, notReady, failing].reduce((sum, code) => sum + count(code), 0),
  };
}

/** Looking at every pod of a busy cluster several times a second would slow the page down. */
const MAX_EXAMINED_PODS = 200;

function standInFacts(store: Store): Pick<StatusFacts, 'imageProblems' | 'hasStandIns'> {
  const { world } = store;
  const running = world.ownPods.keys('').slice(-MAX_EXAMINED_PODS);
  const keys = [...running, ...world.pendingPods.keys('').slice(-MAX_EXAMINED_PODS)].filter(
    (key) => !store.isInClass || !key.startsWith('pods/student-'),
  );
  return {
    imageProblems: allowsStandIns(store) ? imageProblemsOf(store, keys) : [],
    hasStandIns: !store.largeCluster.exists && running.some((key) => runsStandIn(world.object(key)!)),
  };
}

/** The last command or fault that did more than read. */
export function lastChange({ marks }: Pick<Store, 'marks'>, nowUs: number): MarkRecord | undefined {
  let mark = marks.lastAct(nowUs);
  while (mark && !isChange(mark)) mark = marks.lastAct(mark.atUs - 1);
  return mark;
}

/** Agrees with what the stage says about the users. */
function usersOf({ tallies }: Store, nowUs: number): StatusFacts['users'] {
  const recent = tallies.between(nowUs - RECENT_US, nowUs);
  const share = failingShare(recent, nowUs);
  if (!share) return share === 0 ? 'served' : 'none';
  const last = recent.filter(({ atUs }) => atUs > nowUs - 2_000_000);
  const isDown = ({ service }: TallyRecord) => last.every((one) => one.service !== service || one.answered === 0);
  return last.some(isDown) ? 'down' : 'failing';
}

function returnedBy(
  { world, marks }: Store,
  { method, about, atUs }: MarkRecord,
  nowUs: number,
): StatusFacts['returned'] {
  const node = method === 'power-on' && atUs > nowUs - RETURNED_US && world.object(`nodes/${about}`);
  if (!node || !isReady(node) || world.get('machines', about)?.role !== 'worker') return undefined;
  const pods = movable(world, about).filter((pod) => !isLost(pod));
  const isBinding = (mark: MarkRecord): boolean => mark.method.startsWith('kube-scheduler.bound') && mark.atUs > atUs;
  return { node: about, pods: pods.length, hasNewPods: pods.some((pod) => marks.about(keyOf(pod)).some(isBinding)) };
}

function waitOf(store: Store, outage: Outage | undefined, recovery: Recovery | undefined): Wait | undefined {
  const { nowUs, upcoming } = store.playback.getState();
  const ifLong = (wait: Wait | undefined) => (isWorthSkipping(nowUs, wait?.[0]) ? wait : undefined);
  if (outage) return ifLong([outage.untilUs ?? 0, outage.next, outage.component]);
  if (isPodStarting(store, nowUs)) return undefined;
  if (recovery?.stage === 'unnoticed') return ifLong([recovery.dueUs ?? 0, 'silence', `nodes/${recovery.node}`]);
  if (recovery)
    return recovery.stage === 'tolerating' ? ifLong(upcoming.find(([, kind]) => kind === 'eviction')) : undefined;
  if (store.marks.isJustImported(nowUs)) return undefined;
  return upcoming[0] && upcoming[0][0] - nowUs >= MIN_WAIT_US ? upcoming[0] : undefined;
}

/** Skipping a wait now would skip the start of a pod too. */
function isPodStarting({ world }: Store, nowUs: number): boolean {
  return world.pendingPods.keys('').some((key) => {
    const pod = world.object(key)!;
    const isStarting = ['ContainerCreating', 'Pending'].includes(pod.pod?.status ?? '');
    const hasPower = world.get('machines', nodeNameOf(pod))?.powered === true;
    return isStarting && hasPower && nowUs - parseTime(pod.object.metadata.creationTimestamp) < POD_START_US;
  });
}

import type { ImageProblem } from '../../../diagnosis/signs/images.ts';
import { givenBefore, isWorker, livePresetOf, podCodes, shop } from '../../../protocol/index.ts';
import type { ActionRecord, LivePresetId, MarkRecord, TallyRecord } from '../../../protocol/index.ts';
import { hasPower } from '../../../read-cluster/nodes.ts';
import { createdUs, isTerminating, splitObjectKey } from '../../../read-cluster/objects.ts';
import { isActive, nodeNameOf } from '../../../read-cluster/pods.ts';
import type { BareStep } from '../../kit/components/use-bare-step.ts';
import { allowsStandIns, imageProblemsOf } from '../../kit/stand-ins/problems.ts';
import { nodeFailureOf } from '../../../read-cluster/node-failure.ts';
import type { Outage } from '../../../read-cluster/outage.ts';
import { readOutages } from '../../kit/failures/useOutage.ts';
import { failingShare, RECENT_US, requestOutcomesOf } from '../../kit/traffic/request-outcomes.ts';
import { stallOf, type Stall } from '../../kit/steps/stalls.ts';
import { shownTrips } from '../../kit/steps/travelers.ts';
import { actionsOf, isJustImported } from '../../state/queries/actions.ts';
import { currentNamespace, isPast, isWorthSkipping, viewUs, type Store, type World } from '../../state/index.ts';
import { controllerTiming } from '../../../read-cluster/timings.ts';
import { mayBeChallenge } from './challenge.ts';
import { latestLink } from './retry.ts';
import { forClass } from './class-facts.ts';
import { isDecision, isStepOf } from './news.ts';
import { canAddShop } from './next/shop.ts';
import { outageTotals } from './outage-totals.ts';
import { retryFacts, type Attempt } from './zero/attempt.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';

/** When a wait ends in virtual µs, its kind, and the key of the object that it is about. */
export type Wait = readonly [number, string, string];

/** A failed node that is still Ready in the API. It's marked NotReady at the first check after `dueUs`. */
interface SilentNode {
  readonly node: string;
  readonly dueUs: number;
  readonly graceUs: number;
  /** Its pods that have no power, and still get requests that fail. */
  readonly deadEndpoints: number;
}

/** Everything that the status may talk about, at the moment that is shown. */
export interface StatusFacts {
  /** `demo` is the demo shop or a live preset before the user has done anything. */
  readonly cluster: 'loading' | 'demo' | 'other';
  readonly preset?: LivePresetId | undefined;
  /** The cluster has none of the user's pods, and the shop can be added to it. */
  readonly canAddShop?: boolean;
  /** Set while the namespace filter is on. The pods, users and news are then that namespace's. */
  readonly filtered?: { readonly namespace: string; readonly hiddenPods: number } | undefined;
  /** The names that workloads in several namespaces have. */
  readonly twins?: ReadonlySet<string>;
  readonly nowUs: number;
  readonly isPast?: boolean;
  /** The keys of the Services that lost their last Ready pod with a node whose pods aren't replaced yet. */
  readonly emptiedServices?: readonly string[];
  readonly exploring?: boolean;
  readonly pods: { readonly ready: number; readonly total: number };
  /** How user requests have ended lately. `down` means that a Service answered none. */
  readonly users: 'none' | 'served' | 'failing' | 'down';
  /** Whether the stage says that most of them fail, or all. */
  readonly failMost?: boolean;
  readonly outage?: (Outage & { readonly startUs?: number | undefined; readonly isOnWorker?: boolean }) | undefined;
  /** A control plane component that failed while another instance does its work. */
  readonly standby?: Outage | undefined;
  /** What the user and the storm have done, oldest first. */
  readonly actions: readonly ActionRecord[];
  /** The requests that failed in each outage that had several causes, by the ID of its last action. */
  readonly outageTotals?: ReadonlyMap<number, number>;
  readonly silentNodes?: readonly SilentNode[];
  /** Why a recovery is stuck, by its action's ID. */
  readonly stalls?: ReadonlyMap<number, Stall>;
  /** The keys of the lost pods without a controller that have no successor of the same name. */
  readonly orphans?: readonly string[];
  /** The latest decision that belongs to no action, if it is recent. */
  readonly news?: MarkRecord | undefined;
  /** The user's first write is traveling to etcd, so its action has no record yet. */
  readonly isSending?: boolean;
  /** A command in the terminal has just failed. */
  readonly commandFailed?: boolean;
  /** The next step in building a cluster with kubeadm. */
  readonly setup?: BareStep | undefined;
  readonly retry?: Attempt | undefined;
  /** The user went back to stop a component, and hasn't acted since. */
  readonly invitesPull?: boolean;
  /** The failing images for which a stand-in can be offered. */
  readonly imageProblems?: readonly ImageProblem[];
  /** Other people have chosen some of the objects' names. */
  readonly hidesNames?: boolean;
  /** The viewer's namespace, if they are a student in a class's shared cluster. */
  readonly student?: string | undefined;
  /** The viewer can't control the clock or cause a fault. */
  readonly isLocked?: boolean;
  /** A wait that can be skipped. */
  readonly wait?: Wait | undefined;
}

/** Older events aren't shown in the status. */
const NEWS_US = 20_000_000;
/** A write that takes longer to reach etcd is held up by something that the status should name. */
const SENDING_US = 1_000_000;
/** Shorter waits are over before anyone has read about them. */
const MIN_WAIT_US = 5_000_000;
/** A pod that takes longer than this to start is stuck, and not worth watching. */
const POD_START_US = 30_000_000;

/** The facts at the time being viewed. `given` has those that only the page knows. */
export function readFacts(store: Store, given: Pick<StatusFacts, 'exploring' | 'setup'> = {}): StatusFacts {
  const { world, marks, playback, session, transcript, branches } = store;
  const state = playback.getState();
  const nowUs = viewUs(state);
  const { file } = session;
  const actions = mayBeChallenge(file) ? [] : actionsOf(world).filter(({ atUs }) => atUs >= branches.ownFromUs);
  const { outage, standby } = readOutages(store);
  const fault = (about: string) => marks.about(about).findLast(({ kind, atUs }) => kind === 'fault' && atUs <= nowUs);
  const [machine = ''] = outage?.actor.split('/') ?? [];
  const [pods, users] = [countPods(store), usersOf(store, nowUs)];
  // Acting in the past, or undoing a story, can leave a shop that isn't set up yet.
  const isRunning = !state.ready || isPast(state) || (pods.ready === pods.total && users !== 'none');
  const isDemo = actions.length === 0 && isRunning && isUntouched(store);
  // A first visit reads the opening while the shop starts.
  const isFirstVisit = isDemo && !latestLink.isChallenge && (state.loading ?? 'starting') === 'starting';
  const isLoading = state.ready ? state.loading !== null : !isFirstVisit;
  const { failedUs } = transcript.getState();
  const silentNodes = silentNodesOf(store, actions, nowUs);
  const facts: StatusFacts = {
    ...given,
    cluster: isLoading ? 'loading' : isDemo ? 'demo' : 'other',
    ...filterFacts(store, pods.total, actions),
    canAddShop: pods.total === 0 && world.filter.namespace === '' && canAddShop(store),
    preset: livePresetOf(file),
    nowUs,
    isPast: isPast(state),
    isLocked: state.isLocked,
    pods,
    imageProblems: imageProblemsIn(store),
    users,
    failMost: /^(most|none)$/.test(
      requestOutcomesOf(failingShare(store.tallies.between(nowUs - RECENT_US, nowUs), nowUs)),
    ),
    outage: outage && {
      ...outage,
      startUs: fault(outage.state === 'off' ? machine : outage.actor)?.atUs,
      isOnWorker: isWorker(world.get('machines', machine)),
    },
    standby,
    actions,
    outageTotals: outageTotals(store.tallies, actions),
    silentNodes,
    stalls: stallsOf(store, actions),
    orphans: actions.flatMap(({ result }) => result?.unreplaced ?? []).filter((key) => !hasSuccessor(world, key)),
    emptiedServices: emptiedServicesOf(store, actions),
    isSending: isSending(store, nowUs),
    news: newsOf(
      store,
      actions,
      nowUs,
      !given.setup && !given.exploring && actions.some(({ kind }) => kind !== 'import'),
    ),
    commandFailed: failedUs > Math.max(0, nowUs - NEWS_US) && failedUs >= (marks.lastAct(nowUs)?.atUs ?? Infinity),
    ...retryFacts(store, actions, nowUs),
    wait: isPast(state) ? undefined : waitOf(store, outage, actions, silentNodes),
  };
  return store.isInClass
    ? forClass(facts, currentNamespace(), store.world.filter.namespace === currentNamespace())
    : facts;
}

/** Whether it's the demo shop, and every command that the user has given so far is known to have changed nothing. */
function isUntouched({ session: { file }, playback, world }: Store): boolean {
  const state = playback.getState();
  const given = givenBefore(file);
  if (given === 0 || state.topology?.storm) return false;
  const hasRunAll = state.ready && !isPast(state) && state.nowUs >= file.commands.at(-1)!.atUs;
  return (
    file.commands.length === given ||
    (hasRunAll && !world.isConcealed && (file.seed === shop.seed || !!livePresetOf(file)))
  );
}

function isSending(store: Store, nowUs: number): boolean {
  const [first] = shownTrips(store).filter(({ legs }) => legs[0]!.from.startsWith('users/'));
  if (!first || nowUs >= (first.failure?.atUs ?? first.legs[2]?.sentUs ?? Infinity)) return false;
  if (nowUs > first.legs[0]!.sentUs + SENDING_US) return false;
  return !store.trips.upTo(nowUs).some(({ episode, id }) => episode === first.episode && id < first.id);
}

/** With `stays`, a decision is kept until the next action, because it may have changed that action's outcome. */
function newsOf(
  { marks, world }: Store,
  actions: readonly ActionRecord[],
  nowUs: number,
  stays: boolean,
): MarkRecord | undefined {
  const mark = marks.lastBefore(nowUs, (one) => isDecision(one) && world.filter.shows(one.about));
  if (!mark || mark.atUs <= Math.max(stays ? 0 : nowUs - NEWS_US, actions.at(-1)?.atUs ?? 0)) return undefined;
  if (stays && mark.method === 'job.finished') return undefined;
  // The taint eviction controller also deletes a pod that is already Terminating, which changes nothing.
  const isLost = ({ lost = [] }: ActionRecord): boolean => lost.some(({ key }) => key === mark.about);
  if (mark.method === 'tainteviction.evicted' && actions.some(isLost)) return undefined;
  return actions.some((action) => isStepOf(action, mark)) ? undefined : mark;
}

function silentNodesOf(
  { world, topology, tallies }: Store,
  actions: readonly ActionRecord[],
  nowUs: number,
): SilentNode[] {
  const deadOn = (node: string): number =>
    [...new Set(tallies.between(nowUs - RECENT_US, nowUs).flatMap(({ service, failed }) => (failed ? service : [])))]
      .flatMap((service) => endpointsOf(world, `services/${service}`))
      .filter((one) => one.ready && one.dead && one.node === node).length;
  return actions
    .flatMap(({ wait }) => (wait?.kind === 'notice' && !wait.obstacle ? wait.objects : []))
    .flatMap((key) => {
      const graceMs = controllerTiming(world, topology.getState(), 'nodeMonitorGracePeriodMs');
      const failure = nodeFailureOf(world, key.slice('nodes/'.length), graceMs * 1_000);
      if (failure?.recoveryPhase !== 'silent' || failure.untilUs === undefined) return [];
      const { node, untilUs: dueUs, graceUs } = failure;
      return { node, dueUs, graceUs, deadEndpoints: deadOn(node) };
    })
    .sort((a, b) => a.dueUs - b.dueUs);
}

const hasSuccessor = (world: World, pod: string): boolean =>
  [pod, pod.replace('pods/', 'deployments/')].some((key) => world.object(key) && !isTerminating(world.object(key)!));

/** The diagnosis knows what a cluster autoscaler does about pods that fit nowhere. */
function stallsOf({ world, topology }: Store, actions: readonly ActionRecord[]): Map<number, Stall> {
  const isOwn = ({ wait }: ActionRecord): boolean =>
    wait?.obstacle !== 'unschedulable' || !topology.getState()?.autoscaler;
  const stalls = actions.filter(isOwn).map((action) => [action.id, stallOf(world, action)] as const);
  return new Map(stalls.flatMap(([id, stall]) => (stall ? [[id, stall] as const] : [])));
}

const emptiedServicesOf = ({ world }: Store, actions: readonly ActionRecord[]): string[] =>
  actions
    .flatMap(({ kind, wait, steps }) => (wait?.kind === 'evict' || (wait && kind === 'node-failure') ? steps : []))
    .flatMap(({ kind, related }) => (kind === 'unlisted' ? related : []))
    .filter(
      (key) => world.object(key) && world.filter.shows(key) && !endpointsOf(world, key).some(({ ready }) => ready),
    );

/** The user's pods that run or are pending. A large cluster sends only their states, and doesn't tell system pods apart. */
function countPods({ world, largeCluster }: Store): StatusFacts['pods'] {
  const shown = (index: typeof world.ownPods): number => index.keys('').filter(world.filter.shows).length;
  if (!largeCluster.exists)
    return { ready: shown(world.readyPods), total: shown(world.ownPods) + shown(world.pendingPods) };
  const { ready, pending, creating, notReady, failing } = podCodes;
  const count = (code: number): number => largeCluster.seats.tally[code]!;
  return {
    ready: count(ready),
    total: [ready, pending, creating, notReady, failing].reduce((sum, code) => sum + count(code), 0),
  };
}

function filterFacts(
  { world }: Store,
  shownPods: number,
  actions: readonly ActionRecord[],
): Pick<StatusFacts, 'filtered' | 'twins'> {
  const { namespace } = world.filter;
  // A deleted workload's results must not seem to be about the one that is left.
  const hasTwin = (key: string): boolean =>
    /^deployments\/(?!default\/)/.test(key) && !!world.object(`deployments/default/${splitObjectKey(key).name}`);
  const gone = actions.flatMap(({ subjects }) => subjects.filter(hasTwin).map((key) => splitObjectKey(key).name));
  const twins = new Set([...world.filter.twins, ...gone]);
  const hiddenPods = world.ownPods.count('') + world.pendingPods.count('') - shownPods;
  return { twins, filtered: namespace === '' ? undefined : { namespace, hiddenPods } };
}

/** Looking at every pod of a busy cluster several times a second would slow the page down. */
const MAX_EXAMINED_PODS = 200;

function imageProblemsIn(store: Store): StatusFacts['imageProblems'] {
  const { world } = store;
  const running = world.ownPods.keys('').slice(-MAX_EXAMINED_PODS);
  const keys = [...running, ...world.pendingPods.keys('').slice(-MAX_EXAMINED_PODS)].filter(
    (key) => world.filter.shows(key) && (!store.isInClass || !key.startsWith('pods/student-')),
  );
  return allowsStandIns(store) ? imageProblemsOf(store, keys) : [];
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

/** The timers that the user waits for. A system or filtered pod may not be drawn, so its timer counts only if an action needs it. */
function upcomingOf({ playback, world }: Store, actions: readonly ActionRecord[]): Wait[] {
  const isSystem = (key: string): boolean => key.startsWith('pods/kube-system/') || !world.filter.shows(key);
  const awaited = actions.flatMap(({ subjects, wait }) => [
    ...subjects,
    ...(wait?.objects.every(isSystem) ? wait.objects : []),
  ]);
  // An eviction timer runs on although its pod has ended, is being deleted, or is about to be because its node is gone.
  const isMoot = ([, kind, key]: Wait): boolean => {
    const pod = kind === 'eviction' && world.object(key);
    return !!pod && (!isActive(pod) || !world.object(`nodes/${nodeNameOf(pod)}`));
  };
  return playback
    .getState()
    .upcoming.filter((wait) => !isMoot(wait) && (!isSystem(wait[2]) || awaited.includes(wait[2])));
}

function waitOf(
  store: Store,
  outage: Outage | undefined,
  actions: readonly ActionRecord[],
  [silent]: readonly SilentNode[],
): Wait | undefined {
  const { nowUs } = store.playback.getState();
  const upcoming = upcomingOf(store, actions);
  const ifLong = (wait: Wait | undefined) => (isWorthSkipping(nowUs, wait?.[0]) ? wait : undefined);
  if (outage) return ifLong([outage.untilUs ?? 0, outage.next, outage.component]);
  if (isPodStarting(store, nowUs)) return undefined;
  // Skipping any other wait would skip the node's return.
  if (actions.some(({ kind, result }) => kind === 'node-repair' && !result)) return undefined;
  if (silent) return ifLong([silent.dueUs, 'silence', `nodes/${silent.node}`]);
  if (actions.some(({ kind, result }) => kind === 'node-failure' && !result))
    return ifLong(upcoming.find(([, kind]) => kind === 'eviction'));
  if (isJustImported(store.world, nowUs)) return undefined;
  return upcoming[0] && upcoming[0][0] - nowUs >= MIN_WAIT_US ? upcoming[0] : undefined;
}

/** Skipping a wait now would skip the start of a pod too. */
function isPodStarting({ world }: Store, nowUs: number): boolean {
  return world.pendingPods.keys('').some((key) => {
    const pod = world.object(key)!;
    const isStarting = ['ContainerCreating', 'Pending'].includes(pod.pod?.status ?? '');
    return isStarting && hasPower(world, nodeNameOf(pod)) && nowUs - createdUs(pod) < POD_START_US;
  });
}

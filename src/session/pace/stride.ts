import { isFleet } from '../../protocol/index.ts';
import type { RunningSession } from '../../simulation/cluster/running-session.ts';
import type { Pace, Traffic } from './pace.ts';
import { loadPhase } from './load.ts';
import { nodeScaling } from './node-scaling.ts';
import { hasSettled } from './settled.ts';
import { isOpeningExplained } from './slow-motion.ts';

/** `next` stops after an hour of only background traffic. */
const NEXT_LIMIT_US = 3_600_000_000;
/**
 * How long after the last foreground message more activity is expected. Image pulls and container starts aren't
 * announced as waits.
 */
const CALM_AFTER_US = 30_000_000;
/** The same while work is pending. The longest default waits, such as the Cluster Autoscaler's, take 10 minutes. */
const LONGEST_WAIT_US = 660_000_000;
/** The result of a recovery plays at 1× for this long. */
const RECOVERY_US = 5_000_000;
/** In a large cluster, the clock stays at 1× for this long after the last foreground message. */
const BUSY_US = 2_000_000;
/** This long after the last command, nobody is waiting for its effects anymore. */
const CRUISE_AFTER_US = 900_000_000;
/**
 * The speed of a directed race through foreground activity. It is low enough that the page sees each state that lasts a
 * quarter of a second, and can end its wait there.
 */
const ACTIVITY_SPEED = 15;
/** On a slow computer, one turn can cover this many more stretches of a trip. */
const MAX_STRETCHES = 6;
const CHUNK_EVENTS = 2_000;

const isPending = (run: RunningSession): boolean =>
  run.observer.pendingWork.exists(run.cluster.nowUs) || run.cluster.hasBusyTerminal || nodeScaling(run) !== undefined;

const hasNoWait = ({ observer, cluster }: RunningSession): boolean =>
  observer.waits.upcoming(cluster.nowUs).length === 0 && !observer.waits.hasSilentNode(cluster.nowUs);

/** Whether no command has run yet, or all effects have finished and nothing is pending. */
function isCalm(run: RunningSession): boolean {
  if (run.log.length === 0) return true;
  const quietUs = run.cluster.nowUs - run.observer.lastInterestingUs;
  return quietUs > (isPending(run) ? LONGEST_WAIT_US : CALM_AFTER_US) && hasNoWait(run);
}

/** Whether a pod has just become Ready, and nothing is left to wait for. */
function hasRecovered(run: RunningSession): boolean {
  const { name, atUs = 0 } = run.observer.highlights.latest ?? {};
  return name === 'kubelet.ready' && run.cluster.nowUs - atUs < RECOVERY_US && !isPending(run) && hasNoWait(run);
}

/** Summarizes the foreground messages in flight. A familiar message counts as longer, so it plays faster. */
function trafficOf(run: RunningSession, { familiarity, trips }: Pace): Traffic {
  let count = 0;
  let shortestUs = Infinity;
  const last = run.log.at(-1);
  familiarity.look(last, last?.command.type === 'fault');
  for (const message of run.observer.inFlight()) {
    count++;
    if (trips.isHurrying || (!trips.drawn.messages && message.kind !== 'packet')) continue;
    const lengthUs = (message.receivedUs - message.sentUs) * familiarity.haste(message);
    if (lengthUs < shortestUs) shortestUs = lengthUs;
  }
  return { count, shortestUs };
}

/** Whether something just happened or nothing is pending. In both cases the clock runs at 1×. */
const isBusy = (run: RunningSession): boolean =>
  isCalm(run) || run.cluster.nowUs - run.observer.lastInterestingUs < BUSY_US;

/** Whether there are too many messages to follow: in a large cluster, or while kubeadm is installing one. */
const isCrowd = ({ topology, assembly }: RunningSession['cluster']): boolean =>
  isFleet(topology) || (assembly.kubeadmComponents?.installing ?? 0) > 0;

/** Whether nothing is in progress. A CronJob or an autoscaler never ends, so it counts only until the clock cruises. */
function isIdle(run: RunningSession, { director, isDirected, isCruising }: Pace): boolean {
  const { cluster, observer } = run;
  if (isDirected) return director.restSpeed(cluster, isCalm(run)) !== undefined;
  if (isCruising) return !observer.pendingWork.isProgressing(cluster.nowUs, 'cronjobs', 'horizontalpodautoscalers');
  return isCalm(run) || (!isCrowd(cluster) && hasSettled(run));
}

/** Runs as far as the pace allows for `elapsedMs` of real time, or until `timeIsUp`. */
export function play(run: RunningSession, pace: Pace, elapsedMs: number, timeIsUp: () => boolean): void {
  const { cluster, log } = run;
  if (pace.director.look(run)) pace.restartRace();
  pace.trips.look(run);
  if (pace.director.isRushing) {
    pace.director.spend(elapsedMs, cluster.nowUs, isCalm(run));
    pace.trips.hurry();
  }
  pace.isCruising = !pace.isDirected && cluster.nowUs - (log.at(-1)?.atUs ?? 0) > CRUISE_AFTER_US;
  pace.isReading = !pace.isDirected && isOpeningExplained(run, pace.trips.drawn.trips);
  const playFor = pace.isDirected ? playDirected : playFreely;
  playFor(run, pace, elapsedMs, timeIsUp);
  for (let left = MAX_STRETCHES; left > 0 && pace.mode === 'auto' && pace.trips.hasTimeLeft && !timeIsUp(); left--)
    playFor(run, pace, 0, timeIsUp);
  pace.isIdle = isIdle(run, pace);
}

/** Returns whether a trip that may be followed has started or gone on since this was called. */
function tripNews({ observer: { trips } }: RunningSession, pace: Pace): () => boolean {
  const { news } = trips;
  return () => trips.news !== news && pace.trips.drawn.trips && !pace.trips.isSkipped;
}

function playFreely(run: RunningSession, pace: Pace, elapsedMs: number, timeIsUp: () => boolean): void {
  const { cluster, observer } = run;
  const highlight = observer.highlights.latest;
  const crowded = isCrowd(cluster);
  const emphasizes = pace.mode === 'auto' && !crowded;
  const load = emphasizes ? loadPhase(run) : undefined;
  const rests = (): boolean => (load ? load === 'steady' : isCalm(run) || hasRecovered(run) || hasSettled(run));
  pace.isReading ||= load === 'adapting';
  pace.slowMotion.look(run);
  const isFault = run.log.at(-1)?.command.type === 'fault';
  if (emphasizes) pace.emphasis.look(highlight, cluster.nowUs, isFault, highlight && pace.trips.needsBeat(highlight));
  const { runUs, stopsAtTraffic } = crowded
    ? pace.planCrowd(elapsedMs, isBusy(run))
    : (pace.planTrips(elapsedMs) ?? pace.plan(elapsedMs, trafficOf(run, pace), rests()));
  const [before, hasTrip] = [observer.interesting, tripNews(run, pace)];
  const hasNews = (): boolean =>
    (stopsAtTraffic && observer.interesting !== before) ||
    (emphasizes && (observer.highlights.latest !== highlight || hasTrip()));
  runUntil(run, cluster.nowUs + runUs, pace.mode === 'auto' ? hasNews : undefined, timeIsUp);
}

function playDirected(run: RunningSession, pace: Pace, elapsedMs: number, timeIsUp: () => boolean): void {
  const { cluster, observer } = run;
  const restSpeed = pace.director.restSpeed(cluster, isCalm(run));
  const wants = pace.director.direction?.followsTrips ? undefined : pace.director.wants;
  const { runUs, stopsAtTraffic } = pace.planTrips(elapsedMs, wants) ?? pace.planDirected(elapsedMs, restSpeed);
  const { deadlineUs = 0 } = pace.director.direction ?? {};
  const targetUs = Math.min(cluster.nowUs + runUs, deadlineUs > cluster.nowUs ? deadlineUs : Infinity);
  const [{ beats }, { interesting }] = [pace.emphasis, observer];
  const hasTrip = tripNews(run, pace);
  const hasBeat = (): boolean =>
    (restSpeed === undefined && pace.emphasis.beats !== beats) ||
    (hasTrip() && (!wants || observer.trips.underWay().some(wants)));
  const isActive = (): boolean => stopsAtTraffic && observer.interesting !== interesting;
  runUntil(run, targetUs, () => hasBeat() || isActive(), timeIsUp);
  if (hasBeat() || !isActive()) return;
  runUntil(run, Math.min(targetUs, cluster.nowUs + Math.round(ACTIVITY_SPEED * elapsedMs * 1000)), hasBeat, timeIsUp);
}

function runUntil(
  { cluster }: RunningSession,
  toUs: number,
  stop: (() => boolean) | undefined,
  timeIsUp: () => boolean,
): void {
  while (!cluster.runUntil(Math.min(toUs, cluster.nowUs + 1_000_000_000), CHUNK_EVENTS, stop)) {
    if (stop?.() || timeIsUp()) return;
  }
}

/** Runs events until the trace has a new entry. */
export function step({ cluster }: RunningSession): void {
  const before = cluster.engine.trace.next;
  cluster.runUntil(cluster.nowUs + NEXT_LIMIT_US, Infinity, () => cluster.engine.trace.next !== before);
}

/** Runs events until something other than background traffic happens. */
export function next({ cluster, observer }: RunningSession): void {
  const before = observer.interesting;
  cluster.runUntil(cluster.nowUs + NEXT_LIMIT_US, Infinity, () => observer.interesting !== before);
}

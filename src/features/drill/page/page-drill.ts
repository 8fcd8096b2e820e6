import { createStore } from 'zustand/vanilla';
import { IMPORT_LIMITS } from '../../import/logic/types.ts';
import { lastImport } from '../../import/page/last-import.ts';
import type { Failure, FailureOutcome, Fix } from '../logic/types.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import { showGuide } from '../../../app/shell/column/panes.ts';
import { leaveActivity } from '../../../app/state/activities/activity-switch.ts';
import { keep, kept, navigate, store, wordsOf } from '../../../app/state/index.ts';
import { isLoaded, whenLoaded } from '../../../app/state/time/waiting.ts';
import { Drill, emptyReason, resultsOf } from './drill.ts';
import { freshnessOf } from './freshness.ts';
import { drillPanel } from './open.ts';
import { quietSinceUs } from './quiet-since.ts';
import { savedReportOn, saveReport } from './saved-report.ts';
import { leaveFailure, ownSession, playWhenLoaded, showFailure, showsFailure } from './visit.ts';

/** The page's drill. It keeps its report while the guide shows something else. */
export const drill = new Drill({
  openWorker: () => store().options.openWorker!(),
  maxWorkers: Math.min(4, Math.max(2, navigator.hardwareConcurrency - 1)),
  timeLimitMs: 300_000,
});

interface DrillView {
  /** Whether the report has yet to be compared with the cluster. */
  readonly isChecking: boolean;
  readonly isOutdated: boolean;
  readonly refusal: 'tooLarge' | 'storm' | 'noWorker' | 'noSession' | undefined;
}

export const drillView = createStore<DrillView>()(() => ({ isChecking: true, isOutdated: false, refusal: undefined }));

/** The simulation adds pods of its own to an import, so an import at the limit has a few more. */
const SYSTEM_PODS = 4 * IMPORT_LIMITS.nodes;

function refusalOf(): DrillView['refusal'] {
  const { options, world, largeCluster, session } = store();
  if (!options.openWorker) return 'noWorker';
  if (session.file.topology.storm) return 'storm';
  const pods = largeCluster.exists ? largeCluster.podCount : world.byResource.count('pods');
  const isLarge = session.file.topology.nodes.length > IMPORT_LIMITS.nodes || pods > IMPORT_LIMITS.pods + SYSTEM_PODS;
  return isLarge ? 'tooLarge' : undefined;
}

const failureId = ({ kind, target }: Failure): string => `${kind} ${target}`;

/** Notes for a reload that the drill is open, and which failure it shows. */
const keepOpen = (failure?: Failure): void =>
  void keep('kubeglass.drill.open', failure ? failureId(failure) : '', 'tab');

/** Whether the drill has paused the user's clock, which leaves the CPU to the workers. */
let holdsClock = false;
/** Counts the times that the drill was entered and left, so that a late step can tell that it's no longer wanted. */
let turn = 0;
/** How many failures are opening. Their copy of the cluster can load before `showsFailure` is true. */
let opening = 0;

function holdClock(): void {
  const { playback, session } = store();
  const isRunning = drill.state.getState().report?.isRunning === true;
  if (!isRunning || playback.getState().clock.paused || session.isServed || showsFailure() || holdsClock) return;
  holdsClock = true;
  session.clock({ type: 'pause' });
}

function releaseClock(): void {
  if (holdsClock) store().session.clock({ type: 'play' });
  holdsClock = false;
}

/** The user's cluster once it has loaded. A served one has to be requested, which fails if the connection is lost. */
async function loadedSession(): Promise<SessionFile | undefined> {
  await whenLoaded(store());
  const own = await ownSession().catch(() => undefined);
  if (!own) return undefined;
  const { bookmarks, futures, arrivesAt, ...session } = own;
  return session;
}

function start(session: SessionFile | undefined): void {
  const refusal = session ? refusalOf() : 'noSession';
  drillView.setState({ isChecking: false, isOutdated: false, refusal });
  if (refusal || !session) return drill.clear();
  const { result } = lastImport.getState();
  const imported = result && freshnessOf(result.session, session) !== 'other' ? result.summary : undefined;
  // While the stage shows a failure, the page doesn't have the history of the user's cluster.
  drill.start(showsFailure() ? session : { ...session, playheadUs: quietSinceUs(store(), session) }, imported);
  holdClock();
}

export const runAgain = async (): Promise<void> => start(await loadedSession());

/** Shows the report on the user's cluster, from memory or from before a reload. Returns false if there is none. */
function showReportOn(session: SessionFile): boolean {
  const report = drill.state.getState().report ?? savedReportOn(session);
  const freshness = report?.plan && !emptyReason(report.plan) ? freshnessOf(report.session, session) : 'other';
  if (!report || freshness === 'other') return false;
  drill.state.setState({ report });
  drillView.setState({ isChecking: false, isOutdated: freshness === 'changed', refusal: undefined });
  return true;
}

/** Starts a drill if the user has just asked for one and there is no report. After a reload, only shows what was there. */
async function begin(isAsked: boolean): Promise<void> {
  const ownTurn = turn;
  const shown = showsFailure() ? undefined : kept('kubeglass.drill.open', 'tab');
  if (!showsFailure()) keepOpen();
  // A reload opens the failure's copy of the cluster, without the way back.
  if (shown && !isAsked) await whenLoaded(store()).then(() => leaveActivity(store()));
  const session = await loadedSession();
  if (ownTurn !== turn) return;
  if (!session || !showReportOn(session)) return isAsked ? start(session) : hideDrill();
  const outcome = resultsOf(drill.state.getState().report!)!.outcomes.find((one) => failureId(one) === shown);
  if (outcome && !isAsked) await openFailure(outcome);
}

/** Marks the report as outdated when the cluster changes, and closes it when another cluster opens. */
function watchCluster(): () => void {
  let seen: unknown;
  return store().playback.subscribe(() => {
    // A session that is still starting begins to play later.
    holdClock();
    const { session } = store();
    const { report } = drill.state.getState();
    if (!report || drillView.getState().isChecking || opening > 0 || showsFailure() || !isLoaded(store())) return;
    const { file } = session;
    if (seen === file.commands) return;
    seen = file.commands;
    const freshness = freshnessOf(report.session, file);
    if (freshness === 'other') hideDrill();
    else drillView.setState({ isOutdated: freshness === 'changed' });
  });
}

/** Call this while the guide shows the drill. Returns the undo, which cancels a running drill and keeps its results. */
export function enterDrill(isAsked: boolean): () => void {
  if (isAsked) {
    navigate({ mode: 'stage' });
    showGuide();
  }
  const stops = [
    watchCluster(),
    store().deck.state.subscribe(({ shown }, before) => shown && !before.shown && hideDrill()),
    drill.state.subscribe(({ report }) => {
      if (!report || report.isRunning) return;
      releaseClock();
      saveReport(report);
    }),
  ];
  const saveNow = (): void => {
    const { report } = drill.state.getState();
    if (report?.isRunning) saveReport(report);
  };
  addEventListener('pagehide', saveNow);
  void begin(isAsked);
  return () => {
    turn++;
    drill.cancel();
    for (const stop of stops) stop();
    removeEventListener('pagehide', saveNow);
    drillView.setState({ isChecking: true });
  };
}

function hideDrill(): void {
  keep('kubeglass.drill.open', undefined, 'tab');
  drillPanel.setState({ isOpen: false });
}

/** Goes back from a failure to the user's cluster and the whole report. Resolves to false if the user canceled. */
export async function showOverview(): Promise<boolean> {
  const hasLeft = await leaveFailure();
  if (hasLeft) keepOpen();
  return hasLeft;
}

export async function closeDrill(): Promise<void> {
  if (await leaveFailure()) hideDrill();
}

/** Plays a failure on the stage, up to the worst moment for `workload` or else for all of them. */
export async function openFailure(outcome: FailureOutcome, workload?: string): Promise<void> {
  const wasPlaying = holdsClock || !store().playback.getState().clock.paused;
  holdsClock = false;
  opening++;
  await showFailure(drill.state.getState().report!.session, outcome, workload, wasPlaying).finally(() => opening--);
  if (!showsFailure()) return;
  keepOpen(outcome);
  await playWhenLoaded(outcome);
}

/** Makes a change in the user's cluster, which outdates the report. */
export async function applyFix(commands: Fix['commands']): Promise<void> {
  if (!(await showOverview())) return;
  await whenLoaded(store());
  if (!store().session.isServed) store().clock({ type: 'play' });
  for (const command of commands) await store().actAndNotify(command, wordsOf(command));
}

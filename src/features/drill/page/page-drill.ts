import { createStore } from 'zustand/vanilla';
import type { FailureOutcome } from '../logic/types.ts';
import { IMPORT_LIMITS } from '../../import/logic/types.ts';
import { setPage, store, wordsOf } from '../../../app/state/index.ts';
import { Drill, emptyReason, type Fix, type Report, type Trial } from './drill.ts';
import { freshnessOf } from './freshness.ts';
import { affectedServices, failureId, impactOf, isOutage } from './impact.ts';
import { quietSinceUs } from './quiet-since.ts';
import {
  continueOwnCluster,
  isOwnClusterManaged,
  leaveFailure,
  ownSession,
  showFailure,
  showsFailure,
} from './visit.ts';
import { whenLoaded } from '../../../app/state/waiting.ts';

/** The page's drill. It outlives the dialog, so that the report is kept while the stage shows a failure. */
export const drill = new Drill({
  openWorker: () => store().options.openWorker!(),
  maxWorkers: Math.min(4, Math.max(2, navigator.hardwareConcurrency - 1)),
  timeLimitMs: 300_000,
});

interface DrillView {
  readonly tab: 'failures' | 'findings' | 'assumptions';
  /** The only Service that the table shows, or ''. */
  readonly service: string;
  readonly showsAll: boolean;
  /** The row that was last opened on the stage. It gets the focus back. */
  readonly opened: string;
  /** Whether the dialog has yet to compare the report with the cluster. */
  readonly isChecking: boolean;
  readonly isOutdated: boolean;
  readonly isApplying: boolean;
  /** The changes that were just applied to the user's cluster. */
  readonly applied: readonly Fix[];
  readonly refusal: 'tooLarge' | 'storm' | 'noWorker' | 'noSession' | undefined;
}

export const drillView = createStore<DrillView>()(() => ({
  tab: 'failures',
  service: '',
  showsAll: false,
  opened: '',
  isChecking: true,
  isOutdated: false,
  isApplying: false,
  applied: [],
  refusal: undefined,
}));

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

let isOpen = false;
let wasPlaying = false;

/** Starts a drill on the user's cluster. Unless `again` is set, a report on the same cluster is kept instead. */
export async function runDrill(again: boolean): Promise<void> {
  await whenLoaded(store());
  // A served cluster's session has to be requested, which fails if the connection is lost.
  const own = await ownSession().catch(() => undefined);
  if (!isOpen) return;
  const { report } = drill.state.getState();
  const hasResults = report?.plan && !emptyReason(report.plan);
  const freshness = own && hasResults && !again ? freshnessOf(report.session, own) : 'other';
  if (freshness !== 'other')
    return drillView.setState({ isChecking: false, isOutdated: freshness === 'changed', refusal: undefined });
  const refusal = own ? refusalOf() : 'noSession';
  drillView.setState({ ...drillView.getInitialState(), isChecking: false, refusal });
  if (refusal || !own) return drill.clear();
  const { bookmarks, futures, arrivesAt, ...session } = own;
  // While the stage shows a failure, the page doesn't have the history of the user's cluster.
  drill.start(showsFailure() ? session : { ...session, playheadUs: quietSinceUs(store(), session) });
}

/** Call this while the dialog is open. It pauses the clock, which leaves the CPU to the workers. Returns the undo. */
export function enterDrill(): () => void {
  const { playback, session } = store();
  const pause = (): void => {
    if (playback.getState().clock.paused || session.isServed) return;
    wasPlaying = true;
    session.clock({ type: 'pause' });
  };
  [isOpen, wasPlaying] = [true, false];
  pause();
  // A session that is still starting begins to play later.
  const stop = playback.subscribe(pause);
  void runDrill(false);
  return () => {
    isOpen = false;
    stop();
    drill.cancel();
    drillView.setState({ isChecking: true, applied: [] });
    if (wasPlaying) session.clock({ type: 'play' });
  };
}

/** Closes the dialog and shows a failure on the stage: by default its worst outage, or else how it ends. */
export function openRow({ session }: Report, outcome: FailureOutcome, service?: string): void {
  service ??= affectedServices([outcome]).find((name) => isOutage(impactOf(outcome.services[name])));
  drillView.setState({ opened: failureId(outcome) });
  void showFailure(session, outcome, service, wasPlaying);
  wasPlaying = false;
}

/** Makes the trial's changes in the user's cluster. If nothing else has happened there, the trial becomes the report. */
export async function applyTrial({ session: changed, fixes }: Trial): Promise<void> {
  const { session: tested } = drill.state.getState().report!;
  const own = isOwnClusterManaged() ? undefined : await ownSession();
  // A slide may show a time after the drill's start, which the trial's log would rewrite.
  if (own && !own.bookmarks?.length && freshnessOf(tested, own) === 'same') {
    drillView.setState({ isApplying: true });
    const wasApplied = await continueOwnCluster(changed);
    if (wasApplied) drill.endTrial(true);
    return drillView.setState({ isApplying: false, applied: wasApplied ? fixes : [], tab: 'failures', service: '' });
  }
  setPage({ dialog: null });
  if (!(await leaveFailure())) return;
  drill.endTrial();
  if (!store().session.isServed) store().clock({ type: 'play' });
  for (const { command } of changed.commands.slice(tested.commands.length))
    await store().actAndNotify(command, wordsOf(command));
}

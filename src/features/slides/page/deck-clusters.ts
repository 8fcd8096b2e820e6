import type { Store } from '../../../app/state/index.ts';
import type { LoggedCommand, OwnBookmark, SessionFile, SlideCluster } from '../../../protocol/index.ts';
import { backUp } from '../../../app/state/storage/backup.ts';
import { withClusters } from '../../../app/state/activities/slide-clusters.ts';
import type { Turn } from '../../../app/state/commands/queue.ts';
import { isPrefix } from '../../../app/state/time/branches.ts';
import { hasWork } from '../../../app/state/session/user-work.ts';
import { beforeReplacing, type StartOptions } from '../../../app/state/session/index.ts';
import { hasFirstFrame, startSession, when } from '../../../app/state/time/waiting.ts';

/** How often an advance is asked for again, in real time. */
const REPEAT_MS = 1_000;

type Log = readonly LoggedCommand[];

/** Whether two runs start from the same cluster, so that they can be branches of one session. */
export const hasSameStart = (one: SlideCluster, other: SlideCluster): boolean =>
  one.seed === other.seed &&
  one.naming === other.naming &&
  one.revision === other.revision &&
  (one.topology === other.topology || JSON.stringify(one.topology) === JSON.stringify(other.topology));

/** Whether `log` has the cluster's commands, and no others before the end of its recording. */
const continues = (log: Log, { commands, playheadUs }: SlideCluster): boolean =>
  isPrefix(commands, log) && (log[commands.length]?.atUs ?? Infinity) >= playheadUs;

/** Like `continues`, but also without a command at the recording's last instant, as one that was given on its slide is. */
const shows = (log: Log, cluster: SlideCluster): boolean =>
  continues(log, { ...cluster, playheadUs: cluster.playheadUs + 1 });

/** Whether everything in `part` also happens in `whole`. */
export const contains = (whole: SlideCluster, part: SlideCluster): boolean =>
  hasSameStart(whole, part) && continues(whole.commands, part);

/** The open cluster, with the commands that others gave if it is served. */
export const openCluster = async ({ deck, session }: Store): Promise<SlideCluster> =>
  deck.cluster((await session.whole()).commands);

/** Resolves to whether a replay got to its end. Otherwise the page is where it was. */
export const replayed = (replay: Turn): Promise<boolean> =>
  replay.ended({ done: () => true, canceled: () => false, failed: () => false });

/** The commands that depend on nothing outside the simulation, so the page can give them again. */
const REPEATABLE = /^(fault|traffic|stand-in|apply|delete-manifest|kubectl|terminal)$/;

/** Whether the open cluster is an earlier moment of `cluster`, so that it can get to `toUs` without a replay. */
export function canRunOn({ deck, session, playback }: Store, cluster: SlideCluster, toUs: number): boolean {
  const { nowUs, clock, progress } = playback.getState();
  const open = deck.cluster();
  if (session.isServed || !clock.paused || progress || toUs < nowUs || !hasSameStart(open, cluster)) return false;
  const rest = cluster.commands.slice(open.commands.length).filter(({ atUs }) => atUs <= toUs);
  return (
    isPrefix(open.commands, cluster.commands) &&
    rest.every(({ atUs, command }) => atUs >= nowUs && REPEATABLE.test(command.type))
  );
}

/** Runs the open cluster to `toUs` without moving the playhead. Resolves to false if it was replaced first. */
export async function advance(store: Store, toUs: number): Promise<boolean> {
  const { session, playback } = store;
  const { topology } = playback.getState();
  // The user may return to a shared cluster meanwhile, which must not get the slide's time or commands.
  const goOn = (): void => void (session.isServed || session.clock({ type: 'advance', toUs }));
  goOn();
  // Pausing the clock in the meantime would cancel the advance.
  const timer = setInterval(goOn, REPEAT_MS);
  // Every reset brings a new topology object.
  await when(store, (state) => state.nowUs >= toUs || state.topology !== topology || session.isServed);
  clearInterval(timer);
  return playback.getState().topology === topology && !session.isServed;
}

/** Runs the open cluster to `toUs`, and gives each command of `cluster` at its time. See `canRunOn`. */
export async function runOn(store: Store, { commands }: SlideCluster, toUs: number): Promise<void> {
  const { session } = store;
  const rest = commands.slice(session.file.commands.length).filter(({ atUs }) => atUs <= toUs);
  for (const { atUs, command } of rest) {
    if (!(await advance(store, atUs))) return;
    void session.command(command).catch(() => undefined);
  }
  // The host answers in order, so it has logged the last command by then.
  if (rest.at(-1)?.atUs === toUs) await session.ask({ about: 'arrival' }).catch(() => undefined);
  await advance(store, toUs);
}

/** Switches to another branch of the open session. */
function switchBranch(store: Store, cluster: SlideCluster): Promise<boolean> {
  const { playback, branches, session } = store;
  const find = () => playback.getState().ghosts.find(({ commands }) => shows(commands, cluster));
  if (!find())
    branches.take([...(session.file.futures ?? []), { commands: cluster.commands, toUs: cluster.playheadUs }]);
  // Pause so that the branch stays at the time where it was left.
  store.clock({ type: 'pause' });
  return replayed(branches.returnTo(find()!.id));
}

/**
 * Starts a session, and resolves to whether it opened. Under `kubeglass serve` it opens in this browser only, as a lesson
 * does. With `place`, it is saved in place of the session that has this ID.
 */
export async function startAndWait(store: Store, file: SessionFile, place?: string): Promise<boolean> {
  const options: StartOptions = store.session.isServed ? { origin: 'lesson' } : { place };
  if (!(await startSession(store, file, { ...options, paused: true }))) return false;
  await when(store, () => hasFirstFrame(store));
  return store.session.file.seed === file.seed;
}

/** Replaces the open cluster and takes the deck along. Commands that no slide has are kept as a backup. */
function switchCluster(store: Store, open: SlideCluster, cluster: SlideCluster): Promise<boolean> {
  const { deck, session } = store;
  deck.put(withClusters(deck.slides), open);
  const logs = deck.slides.flatMap(
    (slide) => (slide.cluster && hasSameStart(slide.cluster, open) && slide.cluster) || [],
  );
  const { bookmarks: _, ...left } = session.file;
  const isLost = ({ commands }: { readonly commands: Log }): boolean =>
    !logs.some((log) => isPrefix(commands, log.commands));
  if (!session.isServed)
    beforeReplacing<SessionFile>(left, {
      isWork: (file) => hasWork(file) && [file, ...(file.futures ?? [])].some(isLost),
      keep: (file) => backUp(store, file, 'cluster-kept'),
    });
  return startAndWait(store, { version: 1, ...cluster, bookmarks: deck.slides }, session.saved.present);
}

/** Makes a slide's cluster the open one. Resolves to false if the user canceled that, or opened something else. */
export async function goToCluster(store: Store, cluster: SlideCluster): Promise<boolean> {
  const isSameSession = hasSameStart(store.deck.cluster(), cluster);
  const open = store.session.isServed ? await openCluster(store) : store.deck.cluster();
  if (!isSameSession) return switchCluster(store, open, cluster);
  if (shows(open.commands, cluster)) return true;
  // Switching a class's cluster to another branch would discard the students' work.
  return store.isInClass ? switchCluster(store, open, cluster) : switchBranch(store, cluster);
}

/**
 * Replays the open cluster, which the slide at `index` shows, only up to `toUs`. That time becomes the present, and the
 * slides keep the rest of the log. Resolves to false if the user canceled.
 */
export function replayUpTo(store: Store, index: number, toUs: number): Promise<boolean> {
  const { deck, session } = store;
  deck.keepMoments(session.file.commands, 0);
  const cluster = withClusters(deck.slides)[index]!.cluster!;
  // Commands that were given after the end of the recording are kept as a branch.
  return replayed(store.branches.replayTo(toUs, (left) => !isPrefix(left, cluster.commands)));
}

/** With the clock paused, a new command has the same time as the slides just made. They move to the µs before it. */
export function keepBeforeCommand({ deck, session }: Store): void {
  const [last, earlier] = session.file.commands.slice(-2).reverse();
  if (!last || last.atUs === (earlier?.atUs ?? 0)) return;
  const slides = withClusters(deck.slides);
  const isAffected = ({ cluster, atUs }: OwnBookmark): boolean => !cluster && atUs === last.atUs;
  if (slides.some(isAffected))
    deck.put(slides.map((slide) => (isAffected(slide) ? { ...slide, atUs: slide.atUs - 1 } : slide)));
}

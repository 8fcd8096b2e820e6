// Shows a test's copy of the cluster on the stage. The learner's own session is held meanwhile, and stays the saved one.
import type { LoggedCommand, SessionFile } from '../../../../protocol/index.ts';
import { TERMINAL, type Store } from '../../../../app/state/index.ts';
import { startSession, when, whenLoaded } from '../../../../app/state/waiting.ts';
import { TEST_TERMINAL } from '../../logic/actions.ts';
import type { Player } from '../player.ts';

/** A test of any length plays in about this many real seconds. */
const PLAY_SECONDS = 8;
const MIN_SPEED = 0.01;

/** The last tab that the learner hasn't used, so that the test's commands get a new shell as they did in the test. */
function freeTab({ commands }: SessionFile): string | undefined {
  const used = new Set(commands.map(({ command }) => ('terminal' in command ? command.terminal : undefined)));
  return [2, 3, 4, 5, 6, 7, 8, 9].map((number) => `${TERMINAL}-${number}`).find((id) => !used.has(id));
}

const inTab =
  (terminal: string) =>
  (entry: LoggedCommand): LoggedCommand =>
    entry.command.type === 'terminal' && entry.command.terminal === TEST_TERMINAL
      ? { ...entry, command: { ...entry.command, terminal } }
      : entry;

/** The copy is never saved, so the user must not be left in it when the lesson ends. */
function endWithLesson({ activity, session }: Store): void {
  const stop = activity.state.subscribe(() => {
    stop();
    if (session.keeper.held && !session.next) session.start(session.keeper.held, { detour: 'end' });
  });
}

/** Opens the copy in which a test ran, and plays the test. */
export async function watchTest(store: Store, player: Player, index: number): Promise<void> {
  const { tests, watched } = player.state.getState();
  const result = tests.results[index];
  if (!tests.session || !result || watched) return;
  const { session } = tests;
  const { clock, fixedSpeed } = store.playback.getState();
  const { active } = store.transcript.getState();
  const before = { speed: clock.mode === 'fixed' ? fixedSpeed : clock.mode, active };
  // The copy may have had to settle before the test's first command.
  const fromUs = result.commands[0]?.atUs ?? session.playheadUs;
  player.state.setState({ watched: { index, result, fromUs, before } });
  const tab = freeTab(session);
  const commands = [...session.commands, ...result.commands.map(inTab(tab ?? TEST_TERMINAL))];
  const copy = { ...session, commands, playheadUs: result.endUs };
  if (!(await startSession(store, copy, { paused: true, detour: 'begin' })))
    return player.state.setState({ watched: undefined });
  endWithLesson(store);
  await whenLoaded(store);
  if (!player.state.getState().watched || store.session.next) return;
  if (tab && commands.some(({ command }) => 'terminal' in command && command.terminal === tab)) {
    store.transcript.setState({ active: tab, opened: [tab] });
    store.settings.getState().change({ drawerOpen: true, drawerPanel: 'terminal' });
  }
  playTest(store, fromUs, result.endUs);
}

export function playTest(store: Store, fromUs: number, endUs: number): void {
  const speed = Number(((endUs - fromUs) / 1_000_000 / PLAY_SECONDS).toPrecision(1));
  store.clock({ type: 'speed', speed: Math.max(MIN_SPEED, speed) });
  store.seek(fromUs);
  store.replay.play();
}

/** Returns to the learner's cluster, as it was when they left it. */
export async function stopWatching(store: Store, player: Player): Promise<void> {
  const { session } = store;
  const { watched } = player.state.getState();
  if (!watched || session.next?.detour === 'end') return;
  const { held } = session.keeper;
  store.replay.pause();
  // The copy hasn't opened yet, or the user has opened another session.
  if (!held) return session.next ? session.cancel() : player.state.setState({ watched: undefined });
  const { speed, active } = watched.before;
  if (!(await startSession(store, held, { paused: true, detour: 'end' }))) return;
  await whenLoaded(store);
  await when(store, ({ nowUs }) => nowUs >= held.playheadUs);
  store.clock({ type: 'speed', speed });
  store.transcript.setState({ active });
  player.endWatching();
}

import { createStore } from 'zustand/vanilla';
import { Excess, type CommandResult, type SimulationCommand } from '../../../protocol/index.ts';
import { lastAction } from '../queries/actions.ts';
import { nextFrame } from '../time/next-frame.ts';
import { pageState } from '../navigation/page-state.ts';
import { notifyIfPaused } from '../notices/paused-notice.ts';
import { Interrupted } from '../session/index.ts';
import type { Store } from '../store.ts';

/** The last command that the user gave through a control, and not in the terminal. */
export const sentCommand = createStore<{ readonly command?: SimulationCommand }>()(() => ({}));

/** The last manifest that was applied outside the terminal, and kubectl's errors. */
export const lastApply = createStore<{ readonly manifest: string; readonly stderr: string } | undefined>()(
  () => undefined,
);

/** The latest trip and action. A command that changes one of them is shown on the stage or in the guide. */
const latestShown = ({ trips, world }: Store) => ({
  episode: trips.upTo(Infinity).at(-1)?.episode,
  action: lastAction(world)?.id,
});

/** Whether the guide is on the screen, and lists the steps of the user's actions. */
export const listsActions = ({ highlight }: Store): boolean =>
  pageState.getState().isGuideShown && highlight.getState().listedAction !== undefined;

/** Confirms a command, unless the stage draws its trip or the guide lists its steps. */
async function confirm(
  store: Store,
  command: SimulationCommand,
  code: string,
  before: ReturnType<typeof latestShown>,
): Promise<void> {
  if (command.type === 'fault' && command.fault.startsWith('power-') && !store.world.isConcealed) return;
  const isDrawn = command.type === 'kubectl' && store.motion.drawn.trips;
  // Only the notice says which message was dropped.
  const isListed = listsActions(store) && !(command.type === 'fault' && command.fault === 'drop');
  const isShown = (): boolean => {
    const { episode, action } = latestShown(store);
    return (isDrawn && episode !== before.episode) || (isListed && action !== before.action);
  };
  // The result can arrive before the frame that has the trip or the action.
  if ((isDrawn || isListed) && !isShown()) await nextFrame(store);
  if (!isShown()) store.tell({ tone: 'done', key: 'done', params: {}, code });
}

/** See `Store.actAndNotify`. Resolves to undefined if the command wasn't allowed, or was interrupted. */
export async function actAndNotify(
  store: Store,
  command: SimulationCommand,
  code: string,
  isQuiet: boolean,
): Promise<CommandResult | undefined> {
  if (command.type === 'fault' && (store.isForTeacher('faults') || store.concealment.refuses('faults')))
    return undefined;
  // An error from before a repair no longer applies.
  if (command.type === 'fault' && /^(start|thaw|heal|power-on)$/.test(command.fault))
    store.forget(({ failed }) => failed);
  const waiting = notifyIfPaused(store, code);
  const before = latestShown(store);
  sentCommand.setState({ command });
  try {
    const result = await store.act(command);
    const params = { message: result.stderr.trim() || result.stdout.trim() };
    if (result.exitCode !== 0) store.tell({ tone: 'error', key: 'refused', params, code, failed: { command, result } });
    else if (!isQuiet) void confirm(store, command, code, before);
    return result;
  } catch (error) {
    if (error instanceof Excess) store.tell({ tone: 'error', key: `excess.${error.reason}`, params: {}, code });
    else if (!(error instanceof Interrupted)) throw error;
    return undefined;
  } finally {
    waiting.over();
  }
}

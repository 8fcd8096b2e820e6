import { Excess, type CommandResult, type SimulationCommand } from '../../protocol/index.ts';
import { notifyIfPaused } from './paused-notice.ts';
import { Interrupted } from './session/index.ts';
import type { Store } from './store.ts';

const latestEpisode = ({ trips }: Store): number | undefined => trips.upTo(Infinity).at(-1)?.episode;

/** Whether the stage has shown the command itself. A notice would only cover kubectl's card, where a traveler starts. */
function isEvident(store: Store, command: SimulationCommand, episodeBefore: number | undefined): boolean {
  if (command.type === 'fault') return command.fault.startsWith('power-') && !store.world.isConcealed;
  return command.type === 'kubectl' && store.motion.drawn.trips && latestEpisode(store) !== episodeBefore;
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
  const episode = latestEpisode(store);
  try {
    const result = await store.act(command);
    const params = { message: result.stderr.trim() || result.stdout.trim() };
    if (result.exitCode !== 0) store.tell({ tone: 'error', key: 'refused', params, code, failed: { command, result } });
    else if (!isQuiet && !isEvident(store, command, episode))
      store.tell({ tone: 'done', key: 'done', params: {}, code });
    return result;
  } catch (error) {
    if (error instanceof Excess) store.tell({ tone: 'error', key: `excess.${error.reason}`, params: {}, code });
    else if (!(error instanceof Interrupted)) throw error;
    return undefined;
  } finally {
    waiting.over();
  }
}

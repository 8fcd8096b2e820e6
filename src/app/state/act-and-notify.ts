import { Excess, type CommandResult, type SimulationCommand } from '../../protocol/index.ts';
import { nextFrame } from './next-frame.ts';
import { notifyIfPaused } from './paused-notice.ts';
import { Interrupted } from './session/index.ts';
import type { Store } from './store.ts';

const latestEpisode = ({ trips }: Store): number | undefined => trips.upTo(Infinity).at(-1)?.episode;

/** Confirms a command, unless the stage shows it. A notice would only cover kubectl's card, where a traveler starts. */
async function confirm(
  store: Store,
  command: SimulationCommand,
  code: string,
  episode: number | undefined,
): Promise<void> {
  if (command.type === 'fault' && command.fault.startsWith('power-') && !store.world.isConcealed) return;
  if (command.type === 'kubectl' && store.motion.drawn.trips) {
    // The result can arrive before the frame that has the trip.
    if (latestEpisode(store) === episode) await nextFrame(store);
    if (latestEpisode(store) !== episode) return;
  }
  store.tell({ tone: 'done', key: 'done', params: {}, code });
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
    else if (!isQuiet) void confirm(store, command, code, episode);
    return result;
  } catch (error) {
    if (error instanceof Excess) store.tell({ tone: 'error', key: `excess.${error.reason}`, params: {}, code });
    else if (!(error instanceof Interrupted)) throw error;
    return undefined;
  } finally {
    waiting.over();
  }
}

import type { CommandResult } from '../../../protocol/index.ts';
import { store, type Store } from '../../state/index.ts';
import { nextFrame } from '../../state/time/next-frame.ts';
import { lazyAction } from '../../ui/lazy.tsx';

const warnIfAutoscaled = lazyAction(() => import('./autoscale.ts').then((module) => module.warnIfAutoscaled));

const running = new WeakMap<Store, Map<string, Promise<CommandResult | undefined>>>();

/** Waits for the workload's previous command. In slow motion, two would overlap, and the earlier one could win. */
function inTurn(page: Store, key: string, line: string): Promise<CommandResult | undefined> {
  if (!running.has(page)) running.set(page, new Map());
  const last = running.get(page)!;
  const run = () => page.actAndNotify({ type: 'kubectl', line }, line);
  const after = async (previous: Promise<CommandResult | undefined>): Promise<CommandResult | undefined> => {
    // While paused, a click belongs to that moment. It's repeated only if it overtakes the previous one.
    const sent = page.playback.getState().clock.paused ? run() : undefined;
    if (sent && (await Promise.race([previous.then(() => true), sent.then(() => false)]))) return sent;
    // A command has no result if it was undone, or its cluster was closed.
    return (await previous) && run();
  };
  // The earlier click's slow motion would keep this one waiting.
  if (last.has(key)) page.motion.hurry();
  const result = last.has(key) ? after(last.get(key)!) : run();
  last.set(key, result);
  return result.finally(() => last.get(key) === result && last.delete(key));
}

/** Runs a `kubectl scale` line, and warns if an autoscaler will override it. Resolves to whether it succeeded. */
export async function runScale(key: string, replicas: number, line: string, page = store()): Promise<boolean> {
  const isScaled = (await inTurn(page, key, line))?.exitCode === 0;
  const hasAutoscalers = (): boolean => page.world.byResource.count('horizontalpodautoscalers') > 0;
  // An autoscaler that was created just before arrives with the next frame.
  if (isScaled) void nextFrame(page).then(() => hasAutoscalers() && void warnIfAutoscaled(key, replicas));
  return isScaled;
}

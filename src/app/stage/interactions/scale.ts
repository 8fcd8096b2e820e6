import { store } from '../../state/index.ts';
import { nextFrame } from '../../state/next-frame.ts';
import { lazyAction } from '../../ui/lazy.tsx';

const warnIfAutoscaled = lazyAction(() => import('./changes/autoscale.ts').then((module) => module.warnIfAutoscaled));

/** Runs a `kubectl scale` line, and warns if an autoscaler will override it. Resolves to whether it succeeded. */
export async function runScale(key: string, replicas: number, line: string, page = store()): Promise<boolean> {
  const isScaled = (await page.actAndNotify({ type: 'kubectl', line }, line))?.exitCode === 0;
  const hasAutoscalers = (): boolean => page.world.byResource.count('horizontalpodautoscalers') > 0;
  // An autoscaler that was created just before arrives with the next frame.
  if (isScaled) void nextFrame(page).then(() => hasAutoscalers() && void warnIfAutoscaled(key, replicas));
  return isScaled;
}

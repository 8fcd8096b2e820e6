import { notify } from '../../kit/changes/steps.ts';
import { store, type Store, type Target } from '../../state/index.ts';
import { nextFrame } from '../../state/time/next-frame.ts';
import { buildAction, runBuildAction, type BuildActionId } from './build-actions.ts';

/** Pods that take longer to start are probably stuck. */
const START_TIMEOUT_MS = 4_000;

/** The last item that is being added. It resolves to false if it was interrupted, for example by Undo. */
const pending = new WeakMap<Store, Promise<boolean>>();

async function add(page: Store, id: BuildActionId, at: Target | undefined): Promise<boolean> {
  const action = buildAction(id, at);
  if (!action && id === 'autoscaler') notify('nothingToAutoscale', {});
  else if (!action)
    page.tell({ tone: 'info', key: id === 'service' ? 'nothing-to-expose' : 'nothing-to-ask', params: {} });
  // A command's result arrives before the frame that has its objects.
  else if (await runBuildAction(action)) await nextFrame(page);
  else return false;
  return true;
}

/** Traffic also waits for the new pods, or else its first requests would fail. */
async function addAfter(earlier: Promise<boolean>, page: Store, id: BuildActionId, at?: Target): Promise<boolean> {
  if (!(await earlier)) return false;
  if (id === 'traffic') await nextFrame(page, START_TIMEOUT_MS, () => page.world.pendingPods.count('') === 0);
  return add(page, id, at);
}

/**
 * Adds an item once the earlier ones exist, because its name and target depend on them. Returns false if it's already
 * certain that the item has nothing to apply to.
 */
export function build(id: BuildActionId, at?: Target): boolean {
  const page = store();
  const earlier = pending.get(page);
  const added = (earlier ? addAfter(earlier, page, id, at) : add(page, id, at)).finally(() => {
    if (pending.get(page) === added) pending.delete(page);
  });
  pending.set(page, added);
  return earlier !== undefined || buildAction(id, at) !== undefined;
}

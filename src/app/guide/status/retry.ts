import { createStore } from 'zustand/vanilla';
import { droppedPod } from '../../stage/interactions/dropped-pod.ts';
import { navigate, store } from '../../state/index.ts';

/** The user went back to `atUs`, either to lose fewer than `failed` requests or to stop a component. */
interface Retry {
  readonly goal: 'zero' | 'pull';
  readonly seed: string;
  readonly atUs: number;
  readonly failed: number;
  /** Until the replay ends, the page still has the actions that it takes back. */
  readonly isRewinding: boolean;
}

export const lastRetry = createStore<Retry | null>()(() => null);

/** Goes back to just before `atUs`. The run so far stays on the timeline as another branch. */
export async function retryFrom(atUs: number, failed: number, goal: Retry['goal']): Promise<void> {
  lastRetry.setState({ goal, seed: store().playback.getState().seed, atUs, failed, isRewinding: true }, true);
  navigate({ mode: 'stage' });
  droppedPod.setState('', true);
  await store().branches.replayTo(atUs - 1);
  lastRetry.setState({ isRewinding: false });
  store().clock({ type: 'play' });
  // A new session may have the same seed, but it doesn't have that branch.
  const stop = store().playback.subscribe(({ ghosts }) => {
    if (ghosts.length > 0) return;
    stop();
    lastRetry.setState(null, true);
  });
}

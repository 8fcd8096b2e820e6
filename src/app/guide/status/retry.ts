import { createStore } from 'zustand/vanilla';
import { store } from '../../state/index.ts';

/** The user went back to `atUs` to lose fewer than `failed` requests. */
interface Retry {
  readonly seed: string;
  readonly atUs: number;
  readonly failed: number;
}

export const lastRetry = createStore<Retry | null>()(() => null);

/** Goes back to just before a node failed. The run so far stays on the timeline as another branch. */
export async function retryFrom(atUs: number, failed: number): Promise<void> {
  lastRetry.setState({ seed: store().playback.getState().seed, atUs, failed }, true);
  await store().branches.replayTo(atUs - 1);
  store().clock({ type: 'play' });
}

// The user's way back to before a node's failure. It's stored, so that a reload doesn't end the challenge.
import { createStore } from 'zustand/vanilla';
import { droppedPod } from '../../kit/gestures/dropped-pod.ts';
import { keep, kept, navigate, store, type Store } from '../../state/index.ts';
import { isLostRun, type LostRun } from './zero/traffic.ts';

/** The user went back to `atUs`, either to lose no request or to stop a component. */
export interface Retry {
  readonly goal: 'zero' | 'pull';
  /** The ID under which the session is saved, and its seed. */
  readonly session: string;
  readonly seed: string;
  readonly atUs: number;
  /** The failed requests of the previous run if that was lost, or a link's number to beat. */
  readonly failed?: number | undefined;
  /** The first run that the user lost. Someone who came by a link has none yet. */
  readonly first?: LostRun | undefined;
  /** What the user has closed of the run whose fault came at `faultUs`. Closing the verdict closes the card too. */
  readonly closed?: { readonly faultUs: number; readonly part: 'card' | 'verdict' } | undefined;
}

/** This tab's own comes first. A new tab continues the latest one. */
function storedRetry(): Retry | null {
  try {
    const retry = JSON.parse(kept('kubeglass.retry', 'tab') ?? kept('kubeglass.retry') ?? 'null') as Retry;
    const { atUs, failed = 0, first } = retry;
    const isWhole = Number.isFinite(atUs) && Number.isFinite(failed) && (first === undefined || isLostRun(first));
    return isWhole ? retry : null;
  } catch {
    return null;
  }
}

export const lastRetry = createStore<Retry | null>()(() => null);

/** Whether the latest link names a challenge. Its cluster's opening isn't shown while it starts. */
export const latestLink = { isChallenge: false };

/** Call this when the page loads. */
export const restoreRetry = (): void => lastRetry.setState(storedRetry(), true);

export function setRetry(retry: Retry | null): void {
  lastRetry.setState(retry, true);
  for (const scope of ['tab', 'local'] as const) keep('kubeglass.retry', JSON.stringify(retry), scope);
}

/** The way back that belongs to the open session, if any. */
export function retryIn({ session, playback }: Store): Retry | undefined {
  const retry = lastRetry.getState();
  return retry?.session === session.saved.present && retry.seed === playback.getState().seed ? retry : undefined;
}

export type Start = Pick<Retry, 'goal' | 'atUs' | 'failed' | 'first'>;

const inOpenSession = (start: Start): Retry => ({
  ...start,
  session: store().session.saved.present,
  seed: store().playback.getState().seed,
});

/** Goes back to just before `atUs`. The run so far stays on the timeline as another branch. */
export function retryFrom(start: Start): void {
  const done = (): void => {
    setRetry(inOpenSession(start));
    navigate({ mode: 'stage' });
    droppedPod.setState('', true);
    store().clock({ type: 'play' });
  };
  const replay = store().branches.replayTo(start.atUs - 1);
  void replay.ended({ done, canceled: () => {}, failed: () => {} });
}

/** Starts "Get it to zero" at the present, as a link does. `failed` is the number to beat. */
export function startChallenge(failed: number | undefined): void {
  setRetry(inOpenSession({ goal: 'zero', atUs: store().playback.getState().nowUs + 1, failed }));
}

/** Closes a part of a run's ending, or with `undefined` shows all of it again. */
export const closeEnding = (closed: Retry['closed']): void => setRetry({ ...lastRetry.getState()!, closed });

import type { SessionFile } from '../../../protocol/index.ts';
import type { PlaybackState } from './playback.ts';
import type { StartOptions } from '../session/index.ts';
import type { Store } from '../store.ts';

/** Resolves, before the page is painted again, once the condition is true. */
export function when({ playback }: Store, holds: (state: PlaybackState) => boolean): Promise<void> {
  return new Promise((resolve) => {
    if (holds(playback.getState())) return resolve();
    const stop = playback.subscribe((state) => void (holds(state) && (stop(), resolve())));
  });
}

export const hasFirstFrame = ({ world, largeCluster }: Store): boolean =>
  largeCluster.exists || world.tables.machines.size > 0;

/** Whether the page has the cluster's objects, and no session is starting or replaying. */
export function isLoaded(store: Store): boolean {
  const { ready, progress } = store.playback.getState();
  return ready && !progress && hasFirstFrame(store);
}

export const whenLoaded = (store: Store): Promise<void> => when(store, () => isLoaded(store));

/** Makes actions wait for the session that starts next, while it's being made. Call the result if none will start. */
export function expectSession({ session, playback }: Store): () => void {
  const expected = (session.expected = {});
  return () => {
    if (session.expected === expected) session.expected = undefined;
    // This wakes the queue.
    playback.setState({});
  };
}

/**
 * Starts a session, and resolves to true when it has replaced the open one. Its first frame comes later. Resolves to
 * false if it fails to start, or if the user cancels it or opens something else first.
 */
export async function startSession(store: Store, file: SessionFile, options: StartOptions): Promise<boolean> {
  const { session, playback } = store;
  // A new object, which distinguishes this start from any other. The host's reset replaces it with a copy.
  const topology = { ...file.topology };
  const before = playback.getState().topology;
  let hasTakenOver = false;
  session.start({ ...file, topology }, options);
  await when(store, () => {
    hasTakenOver ||= session.file.topology === topology;
    return session.wanted.topology !== topology;
  });
  return hasTakenOver && playback.getState().topology !== before && session.file.seed === file.seed;
}

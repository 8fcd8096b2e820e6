import { givenBefore, type Topology } from '../../../protocol/index.ts';
import { startChallenge } from '../../guide/status/retry.ts';
import { watchFrom } from '../../kit/failures/watch-from.ts';
import { store, type PlaybackState } from '../../state/index.ts';
import type { Asked } from '../../state/session/link-request.ts';
import { isLoaded } from '../../state/time/waiting.ts';

/** Shows the link's time once its session has loaded. `before` is the cluster that was open until then. */
export function showTime({ opens, at }: Asked, before: Topology | null): void {
  if (typeof at === 'number') whenThere(opens === '' ? undefined : before, () => look(at));
  else if (at) store().tell({ tone: 'error', key: 'link-moment', params: { name: at.unreadable } });
}

/** Offers to play a shared run from its first action, until the user acts, rewinds or opens something else. */
export function offerReplay(before: Topology | null): void {
  whenThere(before, () => {
    const { session, playback, notices } = store();
    const { topology, done, earliestUs } = playback.getState();
    const first = session.file.commands[givenBefore(session.file)];
    if (!first || first.atUs < earliestUs) return;
    const action = { label: 'playRun', run: () => watchFrom(first.atUs) } as const;
    const id = notices.getState().tell({ tone: 'info', key: 'shared-run', params: {}, stays: true, action });
    const stop = playback.subscribe((state) => {
      if (state.topology === topology && state.done === done && state.playheadUs === null) return;
      stop();
      notices.getState().dismiss(id);
    });
  });
}

/** Starts a link's challenge where its session ends. */
export function openChallenge({ name, beat }: NonNullable<Asked['challenge']>, before: Topology | null): void {
  if (name === 'zero') whenThere(before, () => startChallenge(beat));
  else store().tell({ tone: 'error', key: 'link-challenge', params: { name } });
}

/** Calls back once a cluster other than `before` has loaded. */
export function whenThere(before: Topology | null | undefined, callback: () => void): void {
  const { playback } = store();
  const isThere = ({ topology }: PlaybackState): boolean => topology !== before && isLoaded(store());
  if (isThere(playback.getState())) return callback();
  const stop = playback.subscribe((state) => {
    if (!isThere(state)) return;
    stop();
    // Run after the frame has been processed and before it's painted.
    queueMicrotask(callback);
  });
}

/** Goes to a time. Replays the session if that time is no longer in memory, and runs forward if it's in the future. */
function look(us: number): void {
  const { playback, branches, session } = store();
  const { nowUs, earliestUs } = playback.getState();
  if (us > nowUs) return store().clock({ type: 'advance', toUs: us });
  if (us < earliestUs && !session.isServed) return void branches.replayTo(us);
  store().seek(us);
}

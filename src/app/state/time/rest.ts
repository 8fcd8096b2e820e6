// Stops the clock of a cluster that nobody attends to. It would use battery, and make the session slow to reopen.
import { pageState } from '../navigation/page-state.ts';
import type { Store } from '../store.ts';
import type { PlaybackState } from './playback.ts';

/** Real ms without input until the clock stops, in a hidden tab and in a visible one. */
const HIDDEN_MS = 60_000;
const UNTOUCHED_MS = 600_000;
/** Not `pointerdown`: by the end of a tap on Play, that button would have become Pause. */
const INPUT = ['pointermove', 'pointerup', 'click', 'keydown', 'wheel', 'contextmenu', 'dragenter', 'visibilitychange'];

let attendedMs = 0;
let keepers = 0;
/** Starts the clock again. Set while the cluster rests. */
let resume: (() => boolean) | undefined;
/** True from `wake` until the host reports that the clock runs. */
let isWaking = false;

/** Continues a resting cluster, and postpones its next rest. */
export function wake(): void {
  attendedMs = performance.now();
  if (resume?.()) isWaking = true;
  resume = undefined;
}

/** Keeps the cluster from resting until the returned function is called. */
export function keepAwake(): () => void {
  keepers++;
  wake();
  return () => {
    keepers--;
    attendedMs = performance.now();
  };
}

/** Whether people may be watching without touching anything. */
const isWatched = ({ activity, options, session }: Store): boolean =>
  keepers > 0 ||
  session.isServed ||
  pageState.getState().presenting ||
  activity.current.kind === 'storm' ||
  (options.embedded === true && !document.hidden);

/** Lets the store's cluster rest when it's idle and unattended. */
export function restWhenUnattended(store: Store): void {
  const review = ({ clock, branch, playheadUs }: PlaybackState, before: PlaybackState): void => {
    const hasStarted = before.clock.paused && !clock.paused;
    if (hasStarted || branch !== before.branch) {
      const hasRewound = isWaking && playheadUs !== null;
      [resume, isWaking, attendedMs] = [undefined, false, performance.now()];
      // The input that ended the rest rewound too, and found no running clock to pause.
      if (hasRewound) store.seek(playheadUs);
    }
    const isDue = performance.now() - attendedMs >= (document.hidden ? HIDDEN_MS : UNTOUCHED_MS);
    if (isDue && clock.isIdle && !isWatched(store)) resume ??= store.holdTime();
  };
  for (const type of INPUT) addEventListener(type, wake, { capture: true, passive: true });
  store.playback.subscribe(review);
}

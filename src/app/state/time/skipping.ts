import { listsActions } from '../commands/act-and-notify.ts';
import type { Notice } from '../notices/notices.ts';
import type { Store } from '../store.ts';

/** A wait that is being skipped. */
interface Skipping {
  readonly fromUs: number;
  readonly wait: readonly [number, string, string];
  /** Whether the clock resumes after the skip. */
  readonly plays: boolean;
}

/** A shorter wait ends before the user can press the button. */
const LEAST_US = 1_000_000;

/** After these waits, nothing happens until the kubelet's next sync. Only the notice says so. */
const ENDS_UNSEEN = new Set(['back-off', 'image-pull-back-off']);

/** Whether enough time remains before `untilUs` to offer a skip. */
export const isWorthSkipping = (nowUs: number, untilUs: number | undefined): boolean =>
  untilUs !== undefined && untilUs - nowUs >= LEAST_US;

/** Builds the notice that describes a skipped wait. */
function skipNotice({ fromUs, wait: [, what, about] }: Skipping, nowUs: number): Omit<Notice, 'id'> {
  const name = about.slice(about.lastIndexOf('/') + 1);
  return { tone: 'info', key: `skipped.${what}`, params: { span: nowUs - fromUs, name } };
}

/** Jumps the clock to the end of a wait, and reports the jump when the host gets there. */
export class Skipper {
  private readonly store: Store;
  private skipping: Skipping | undefined;

  constructor(store: Store) {
    this.store = store;
  }

  /** Without `wait`, skips the next upcoming one, or else goes to the next event. `plays` resumes the clock afterward. */
  start(wait: Skipping['wait'] | undefined, plays: boolean): void {
    const { upcoming, nowUs } = this.store.playback.getState();
    const next = wait ?? upcoming[0];
    if (!next) return this.store.clock({ type: 'next' });
    // A button can outlast its wait for a moment.
    if (wait && wait[0] - 1 <= nowUs) return;
    // The clock seems paused to a second skip, while the first is still under way.
    const resumes = plays || this.skipping?.plays === true;
    // Stop 1 µs early so that the user sees the event happen.
    this.store.clock({ type: 'advance', toUs: Math.max(nowUs, next[0] - 1) });
    this.skipping = { fromUs: nowUs, wait: next, plays: resumes };
  }

  cancel(): void {
    this.skipping = undefined;
  }

  arrive(nowUs: number): void {
    const { skipping, store } = this;
    if (!skipping || nowUs < skipping.wait[0] - 1) return;
    this.cancel();
    // Once the clock runs on, the guide's next step says how much time has passed.
    if (!skipping.plays || !listsActions(store) || ENDS_UNSEEN.has(skipping.wait[1]))
      store.tell(skipNotice(skipping, nowUs));
    if (skipping.plays) store.session.clock({ type: 'play' });
  }
}

import { store } from '../../state/index.ts';

/** Playback starts this much earlier, so that the user sees the event happen. */
const LEAD_US = 2_000_000;

/** Replays history from just before a time, given in virtual µs. */
export function watchFrom(us: number): void {
  store().seek(us - LEAD_US);
  store().replay.play();
}

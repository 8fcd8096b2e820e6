// What a presenter can do on the current slide. The bar, its keys and the notes window share this.
import { viewOfScene } from '../../../../protocol/teaching/stage-names.ts';
import { isPast, type Store } from '../../../../app/state/index.ts';
import { playerOf } from '../deck-player.ts';
import { previousMomentUs } from '../slide-context.ts';
import { hasChange } from '../change.ts';
import { arrowsOf } from '../arrows.ts';

/** Whether time is passing on the stage. */
export function isPlaying({ deck, playback, replay }: Store): boolean {
  const [{ change }, state] = [deck.state.getState(), playback.getState()];
  if (change) return change === 'playing';
  return isPast(state) ? replay.playing.getState() : !state.clock.paused && !deck.isMoving;
}

/** Whether the stage shows something other than the current slide's moment and view. */
export function hasLeftSlide({ deck, view }: Store): boolean {
  const { at, shown, live } = deck.state.getState();
  const slide = deck.slides[at];
  if (!slide || deck.isMoving) return false;
  return !shown || live === true || (!slide.story && view.getState().name !== viewOfScene(slide));
}

/** The presenter has run something of their own, which playing the slide again would drop. */
function isExperimenting({ deck }: Store): boolean {
  const { live = false, ran = 0 } = deck.state.getState();
  return live && ran === 0;
}

/** Whether anything happened between the previous slide and this one. */
export function canWatchAgain(store: Store): boolean {
  const { at } = store.deck.state.getState();
  const slide = store.deck.slides[at];
  if (!slide || isExperimenting(store)) return false;
  if ((slide.message ?? slide.tempo ?? slide.story) !== undefined) return true;
  const fromUs = previousMomentUs(store.deck.slides, at);
  return !slide.covered && hasChange(store, { fromUs, toUs: slide.atUs, arrows: () => arrowsOf(store, slide) });
}

export const watchAgain = (store: Store): void => void (isExperimenting(store) || playerOf(store).restore(true));

/** Goes to a slide by its number, counted from 1. A number outside the deck means its first or last slide. */
export function goToSlide(store: Store, number: number): void {
  const { length } = store.deck.slides;
  if (length > 0) void playerOf(store).jumpTo(Math.max(1, Math.min(length, number)) - 1);
}

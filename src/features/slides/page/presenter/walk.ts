import { store, isPast, viewUs } from '../../../../app/state/index.ts';

/**
 * Handles a clicker press. Moves between slides if there are any. Otherwise moves between bookmarks in the past, or to
 * the next event in the present.
 */
export function walk(by: 1 | -1): void {
  const { deck } = store();
  if (deck.slides.length > 0) return void deck.walk(by);
  const state = store().playback.getState();
  if (by < 0)
    return store().seek(state.bookmarks.findLast(({ atUs }) => atUs < viewUs(state))?.atUs ?? state.earliestUs);
  const next = isPast(state) ? state.bookmarks.find(({ atUs }) => atUs > viewUs(state)) : undefined;
  if (next) store().seek(next.atUs);
  else if (isPast(state)) store().toPresent();
  else store().clock({ type: 'next' });
}

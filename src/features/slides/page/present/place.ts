// Brings a presenter back to their slide if the page was reloaded or closed during or after the presentation.
import type { OwnBookmark } from '../../../../protocol/index.ts';
import { keep, kept, navigate, pageState, store } from '../../../../app/state/index.ts';
import { isLoaded, when } from '../../../../app/state/time/waiting.ts';
import { playerOf } from '../deck-player.ts';

const KEY = 'kubeglass.presented-slide';

/** Starts with the slide's index. The rest tells its deck from others. */
const placeIn = (slides: readonly OwnBookmark[], at: number): string => `${at} ${slides.length} ${slides[0]?.name}`;

function notePlace(): void {
  const [{ deck }, { presenting }] = [store(), pageState.getState()];
  const { at, shown } = deck.state.getState();
  if (presenting && at < 0) return;
  const place = shown || presenting ? placeIn(deck.slides, at) : undefined;
  keep(KEY, place);
  keep(KEY, presenting ? place : undefined, 'tab');
}

/** Stores the current slide from now on. Call the returned function when the presentation stops. */
export function keepPlace(): () => void {
  // Subscribing again with the same listener does nothing.
  store().deck.state.subscribe(notePlace);
  notePlace();
  return notePlace;
}

/** Shows the stored slide when its deck has loaded, unless the user acts first. Only the same tab presents again. */
export async function returnToPlace(hasLink: boolean): Promise<void> {
  const { deck, session, options } = store();
  const own = kept(KEY, 'tab');
  const place = own ?? kept(KEY);
  if (place === undefined || hasLink || options.embedded) return;
  const at = parseInt(place);
  let hasActed = false;
  for (const type of ['click', 'drop', 'hashchange'])
    addEventListener(type, () => (hasActed = true), { once: true, capture: true });
  await when(store(), () => hasActed || (isLoaded(store()) && placeIn(deck.slides, at) === place));
  if (hasActed || (own === undefined && session.isServed)) return;
  if (own !== undefined) navigate({ presenting: true });
  await playerOf(store()).jumpTo(at);
  keepPlace();
  // It gives the time at which the cluster was saved, which isn't the slide's.
  store().forget(({ key }) => key === 'restored');
}

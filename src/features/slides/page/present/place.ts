// Brings a presenter back to their slide if the page was reloaded or closed during the presentation.
import type { OwnBookmark } from '../../../../protocol/index.ts';
import { keep, kept, navigate, store } from '../../../../app/state/index.ts';
import { isLoaded, when } from '../../../../app/state/time/waiting.ts';
import { playerOf } from '../deck-player.ts';

const KEY = 'kubeglass.presented-slide';

/** Starts with the slide's index. The rest tells its deck from others. */
const placeIn = (slides: readonly OwnBookmark[], at: number): string => `${at} ${slides.length} ${slides[0]?.name}`;

/** Stores the current slide until the returned function is called. */
export function keepPlace(): () => void {
  const { deck } = store();
  const write = (place: string | undefined): void => void (keep(KEY, place), keep(KEY, place, 'tab'));
  const update = (): void => {
    const { at } = deck.state.getState();
    if (at >= 0) write(placeIn(deck.slides, at));
  };
  const stop = deck.state.subscribe(update);
  update();
  return () => (stop(), write(undefined));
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
  else keep(KEY, undefined);
  await playerOf(store()).jumpTo(at);
  // It gives the time at which the cluster was saved, which isn't the slide's.
  store().forget(({ key }) => key === 'restored');
}

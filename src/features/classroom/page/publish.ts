import type { DeckPosition, OwnBookmark } from '../../../protocol/index.ts';
import { isShareable } from '../logic/shareable.ts';
import { cutAt, MESSAGE_US } from '../../../protocol/teaching/slide-audience.ts';
import { pageState, type Store } from '../../../app/state/index.ts';
import { markLent, textOf } from './served-deck.ts';
import type { ServerFeed } from '../../../app/state/activities/server-feed.ts';
import type { ServerRequest } from './server-request.ts';
import { pollIdOf, pollsOf } from '../logic/polls.ts';
import { PresentedPolls } from './poll/presented-polls.ts';

const NOWHERE: DeckPosition = { at: -1, open: true };

/** The slide that the audience may see. Previews in the slide editor or in a private cluster aren't published. */
function positionOf({ deck, session, settings }: Store, hasClass: boolean): DeckPosition {
  const { at, shown, open } = deck.state.getState();
  const { presenting } = pageState.getState();
  const isPublic = session.isServed ? presenting || settings.getState().railTab !== 'slides' : presenting && hasClass;
  return shown && isPublic ? { at, open, private: !session.isServed } : NOWHERE;
}

/** The slides of a private session. Its own cluster goes with them, as far as they show it, unless that's private. */
function lentSlides({ deck }: Store): readonly OwnBookmark[] {
  const { slides } = deck;
  const end = slides.findIndex(({ cluster }) => cluster);
  const own = end < 0 ? slides : slides.slice(0, end);
  if (own.length === 0) return slides;
  const cluster = cutAt(deck.cluster(), Math.max(...own.map(({ atUs }) => atUs)) + MESSAGE_US);
  return isShareable(cluster) ? slides.with(0, { ...slides[0]!, cluster }) : slides;
}

/** Tells the server which slide the teacher shows. In a class, it also opens, counts and reveals that slide's polls. */
export function publishSlides(store: Store, feed: ServerFeed, request: ServerRequest): void {
  let published = NOWHERE;
  let queue = Promise.resolve();
  const size = (): number | undefined => {
    const { class: view } = feed.getState();
    return view?.role === 'teacher' ? view.students.length : undefined;
  };
  const polls = new PresentedPolls({ request, idOf: pollIdOf, size });
  const publish = async (position: DeckPosition): Promise<void> => {
    const slides = store.session.isServed ? store.deck.slides : lentSlides(store);
    const { class: view, deck } = feed.getState();
    // The polls come first, so that they are ready when the students see the slide.
    if (view) await polls.show(pollsOf({ slides, ...position }));
    const lends = position.at >= 0 && !store.session.isServed && textOf(slides) !== textOf(deck?.slides ?? []);
    if (lends) markLent(textOf(slides));
    await request('PUT', 'deck', { ...position, ...(lends && { slides }) });
  };
  const update = (isForced = false): void => {
    const { readOnly, class: view } = feed.getState();
    if (view ? view.role !== 'teacher' : readOnly !== false) return;
    const position = positionOf(store, view !== undefined);
    if (!isForced && position.at === published.at && position.open === published.open) return;
    published = position;
    queue = queue.then(() => publish(position));
  };
  for (const source of [store.deck.state, store.settings, pageState]) source.subscribe(() => update());
  // The server may have been restarted, or may have received the position before the slide.
  let toldConnection = 0;
  feed.subscribe(({ deck, connection }, before) => {
    if (deck === before.deck || (connection === toldConnection && deck?.count === before.deck?.count)) return;
    toldConnection = connection;
    if (published.at >= 0) update(true);
  });
}

// Where the teacher is in the running order. The browser remembers it.
import { createStore } from 'zustand/vanilla';
import { openRail } from '../../../app/shell/column/panes.ts';
import { keep, kept, pageState, store } from '../../../app/state/index.ts';
import { memoized } from '../../../protocol/collections.ts';
import { builtInDeckOf, type BuiltInDeck } from '../../slides/logic/built-in.ts';
import { isPlaceholder } from '../../slides/logic/placeholders.ts';
import type { OwnBookmark } from '../../../protocol/index.ts';

/** The parts of a class in order, with their minutes. */
export const MINUTES = { join: 5, lecture: 50, activity: 20, recap: 10, homework: 5 } as const;
export type Part = keyof typeof MINUTES;
export const PARTS = Object.keys(MINUTES) as readonly Part[];

export type DeckPart = BuiltInDeck;

export interface Place {
  readonly part: Part;
  readonly done: readonly Part[];
  /** The index of the last slide that was presented, unless the deck was finished, and the number of slides. */
  readonly slides: Partial<Record<DeckPart, { readonly at: number; readonly count: number }>>;
  /** The saved session that has a deck, with any edits, and the version and language that it was made from. */
  readonly decks: Partial<Record<DeckPart, { readonly session: string; readonly source: string }>>;
}

/** In the tab's own storage, it names the deck that is being presented. */
export const KEY = 'kubeglass.running-order';
export const START = { part: 'join', done: [], slides: {} } as const;

function storedPlace(): Place {
  try {
    const { part, done, slides, decks } = JSON.parse(kept(KEY) ?? '') as Place;
    return { part: PARTS.includes(part) ? part : 'join', done: [...done], slides: { ...slides }, decks: { ...decks } };
  } catch {
    return { ...START, decks: {} };
  }
}

export const place = createStore<Place>()(storedPlace);
place.subscribe((now) => void keep(KEY, JSON.stringify(now)));

export const partAfter = (part: Part): Part => PARTS[PARTS.indexOf(part) + 1] ?? part;

export const finish = (part: Part): void =>
  place.setState(({ done }) => ({ part: partAfter(part), done: [...new Set([...done, part])] }));

/** The part whose deck is open. One step that a link shows by itself isn't the deck. */
export function openDeckPart(): DeckPart | undefined {
  const { deck } = store();
  return deck.slides.length > 1 ? builtInDeckOf(deck.slides[0]!.cluster ?? deck.cluster()) : undefined;
}

/** The lecture's first slide is for joining. Going back to it for a latecomer keeps the place. */
function noteSlide(): void {
  const [part, { deck }] = [openDeckPart(), store()];
  const [{ at, shown }, count] = [deck.state.getState(), deck.slides.length];
  if (!part || !shown || !pageState.getState().presenting) return;
  keep(KEY, part, 'tab');
  if (part === 'lecture' && at === 0) return finish('join');
  const isLast = at === count - 1;
  place.setState(({ slides }) => ({ part, slides: { ...slides, [part]: isLast ? undefined : { at, count } } }));
  if (isLast) finish(part);
}

/** Keeps the place on its slide when another one is added, deleted or moved. */
function followEdit(before: readonly OwnBookmark[]): void {
  const [part, { slides }] = [openDeckPart(), store().deck];
  const last = part && place.getState().slides[part];
  const at = last && before.length === last.count ? slides.findIndex(({ name }) => name === before[last.at]!.name) : -1;
  // Slides that are still being made all have one name.
  if (at < 0 || isPlaceholder(slides[at])) return;
  place.setState((now) => ({ slides: { ...now.slides, [part!]: { at, count: slides.length } } }));
}

const follow = memoized(({ deck, options, playback }: ReturnType<typeof store>): true => {
  deck.state.subscribe(noteSlide);
  pageState.subscribe(({ presenting }, before) => {
    if (presenting && !before.presenting) noteSlide();
    if (presenting || !before.presenting) return;
    keep(KEY, undefined, 'tab');
    if (openDeckPart()) openRail('teach');
  });
  playback.subscribe(
    ({ ownBookmarks }, before) => ownBookmarks !== before.ownBookmarks && followEdit(before.ownBookmarks),
  );
  options.feed?.subscribe(({ class: now }, { class: before }) => {
    if (now?.role !== 'teacher' || before?.role !== 'teacher' || !now.shops === !before.shops) return;
    if (now.shops) return place.setState({ part: 'activity' });
    finish('activity');
    openRail('teach');
  });
  return true;
});

/** From now on, moves the place along with the class, and returns to the running order after each part. */
export const followClass = (): void => void follow(store());

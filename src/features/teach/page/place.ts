// Where the teacher is in the running order. The browser remembers it.
import { createStore } from 'zustand/vanilla';
import { openRail } from '../../../app/shell/column/panes.ts';
import { keep, kept, pageState, store } from '../../../app/state/index.ts';
import { memoized } from '../../../protocol/collections.ts';

/** The parts of a class in order, with their minutes. */
export const MINUTES = { join: 5, lecture: 50, activity: 20, recap: 10, homework: 5 } as const;
export type Part = keyof typeof MINUTES;
export const PARTS = Object.keys(MINUTES) as readonly Part[];

/** The parts that are built-in decks, by their lessons' keys. A deck is recognized by its cluster's seed. */
export const SEEDS = { lecture: 'lecture-1', recap: 'recap-1' } as const;
export type DeckPart = keyof typeof SEEDS;

export interface Place {
  readonly part: Part;
  readonly done: readonly Part[];
  /** The index of the last slide that was presented, unless the deck was finished, and the number of slides. */
  readonly slides: Partial<Record<DeckPart, { readonly at: number; readonly count: number }>>;
  /** The saved session that has a deck, with any edits, and the version and language that it was made from. */
  readonly decks: Partial<Record<DeckPart, { readonly session: string; readonly source: string }>>;
}

const KEY = 'kubeglass.running-order';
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
  const seed = deck.slides.length > 1 && (deck.slides[0]!.cluster ?? deck.cluster()).seed;
  return (['lecture', 'recap'] as const).find((part) => SEEDS[part] === seed);
}

/** The lecture's first slide is for joining. Going back to it for a latecomer keeps the place. */
function noteSlide(): void {
  const [part, { deck }] = [openDeckPart(), store()];
  const [{ at, shown }, count] = [deck.state.getState(), deck.slides.length];
  if (!part || !shown || !pageState.getState().presenting) return;
  if (part === 'lecture' && at === 0) return finish('join');
  const isLast = at === count - 1;
  place.setState(({ slides }) => ({ part, slides: { ...slides, [part]: isLast ? undefined : { at, count } } }));
  if (isLast) finish(part);
}

const follow = memoized(({ deck, options }: ReturnType<typeof store>): true => {
  deck.state.subscribe(noteSlide);
  pageState.subscribe(({ presenting }, before) => {
    if (presenting && !before.presenting) noteSlide();
    if (before.presenting && !presenting && openDeckPart()) openRail('teach');
  });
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

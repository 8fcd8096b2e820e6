import { isPlaceholder } from '../logic/placeholders.ts';
import { tidySlide } from '../logic/read.ts';
import type { OwnBookmark } from '../../../protocol/index.ts';
import { contains, openCluster } from './deck-clusters.ts';
import { withClusters } from '../../../app/state/activities/slide-clusters.ts';
import type { Store } from '../../../app/state/index.ts';

/** A session file holds this many slides. */
export const MAX_SLIDES = 500;

export type SlideChanges = { readonly [Name in keyof OwnBookmark]?: OwnBookmark[Name] | undefined };

/** Stores the slides. Those without a cluster show the open one, and share it with the slides that it contains. */
async function putWithOpenCluster(store: Store, edit: (slides: OwnBookmark[]) => OwnBookmark[]): Promise<void> {
  const { deck, session } = store;
  const open = session.isServed ? await openCluster(store) : deck.cluster();
  const slides = edit(withClusters(deck.slides));
  const clusters = new Set(slides.flatMap(({ cluster }) => cluster ?? []));
  const shared = new Set([...clusters].filter((one) => one.playheadUs <= open.playheadUs && contains(open, one)));
  const withoutShared = ({ cluster, ...slide }: OwnBookmark) =>
    cluster && !shared.has(cluster) ? { ...slide, cluster } : slide;
  deck.put(slides.map(withoutShared), open);
}

/** Inserts slides at `index`. */
export function insertSlides(store: Store, index: number, added: readonly OwnBookmark[]): Promise<void> {
  return putWithOpenCluster(store, (slides) => {
    const taken = new Set(slides.map(({ predict }) => predict));
    const renamed = (id: string | undefined) =>
      id !== undefined && taken.has(id) ? freeId(id, [...slides, ...added]) : id;
    const own = added.map((slide) =>
      tidySlide({ ...slide, predict: renamed(slide.predict), reveal: renamed(slide.reveal) }),
    );
    return slides.toSpliced(index, 0, ...own);
  });
}

function freeId(base: string, slides: readonly OwnBookmark[]): string {
  for (let count = 2; ; count++) {
    const id = `${base.slice(0, 55)}-${count}`;
    if (!slides.some(({ predict, reveal }) => predict === id || reveal === id)) return id;
  }
}

const changed = (slide: OwnBookmark, changes: SlideChanges): OwnBookmark =>
  tidySlide({ ...slide, ...changes } as OwnBookmark);

const wordsOf = ({ name, text, choices, why, whyNot }: OwnBookmark): string =>
  JSON.stringify([name, text, choices, why, whyNot]);

export function changeSlide({ deck }: Store, index: number, changes: SlideChanges): void {
  // An edited placeholder becomes the user's own slide, so that nothing replaces it.
  const own = isPlaceholder(deck.slides[index]) ? { subject: undefined, ...changes } : changes;
  const edit = (slide: OwnBookmark): OwnBookmark => {
    const next = changed(slide, own);
    return wordsOf(next) === wordsOf(slide) ? next : changed(next, { translation: undefined });
  };
  deck.put(withClusters(deck.slides).map((slide, at) => (at === index ? edit(slide) : slide)));
}

/** Gives a slide another view, of the open cluster. */
export function retakeSlide(store: Store, index: number, view: SlideChanges): Promise<void> {
  const before = { selected: undefined, panel: undefined, story: undefined, tempo: undefined, message: undefined };
  // Without a view of its own, the slide would get one from its `show`.
  const plain = store.deck.slides[index]?.show ? ('cluster' as const) : undefined;
  const changes = { ...before, view: plain, subject: undefined, cluster: undefined, ...view };
  return putWithOpenCluster(store, (slides) => slides.with(index, changed(slides[index]!, changes)));
}

/** Swaps a slide with the previous or next one. */
export function moveSlide({ deck }: Store, index: number, by: 1 | -1): void {
  const slides = withClusters(deck.slides);
  const [one, other] = [slides[index], slides[index + by]];
  if (!one || !other) return;
  deck.put(slides.with(index, other).with(index + by, one));
  deck.state.setState(({ at }) => ({ at: at === index ? index + by : at === index + by ? index : at }));
}

/** Makes the slide at `revealAt` show the answer to the question at `index`. They are the same for the next click. */
export function setReveal({ deck }: Store, index: number, revealAt: number): void {
  const slides = withClusters(deck.slides);
  const before = slides[index]!.predict;
  const id = revealAt > index ? (before ?? freeId('prediction', slides)) : undefined;
  const edit = (slide: OwnBookmark, at: number): OwnBookmark => {
    if (at === index) return changed(slide, { predict: id });
    if (at === revealAt) return changed(slide, { reveal: id });
    return slide.reveal === before ? changed(slide, { reveal: undefined }) : slide;
  };
  deck.put(slides.map(edit));
}

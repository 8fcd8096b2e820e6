import { withClusters } from './slide-clusters.ts';
import type { Store } from '../store.ts';

/** Deletes a bookmark, and shows a notice that can undo it. This isn't part of the first download. */
export function deleteSlide(store: Store, index: number): void {
  const { deck, playback } = store;
  const slides = withClusters(deck.slides);
  const slide = slides[index];
  if (!slide) return;
  deck.put(slides.toSpliced(index, 1));
  deck.state.setState(({ at, shown }) => ({ at: at < index ? at : at - 1, shown: shown && at !== index }));
  const { saved } = store.session;
  const { present } = saved;
  const kept = { ...slide, cluster: slide.cluster ?? deck.cluster() };
  const { branch } = playback.getState();
  const run = (): void => {
    const restored = playback.getState().branch === branch ? slide : kept;
    if (saved.present === present) deck.put(withClusters(deck.slides).toSpliced(index, 0, restored));
  };
  store.tell({ tone: 'info', key: 'slide-deleted', params: { name: slide.name }, action: { label: 'undo', run } });
}

import type { Topology } from '../../../protocol/index.ts';
import { whenThere } from '../../../app/shell/links/arrival.ts';
import { store } from '../../../app/state/index.ts';
import type { Asked } from '../../../app/state/session/link-request.ts';
import { lazyAction } from '../../../app/ui/lazy.tsx';

const linkedSlideIndex = lazyAction(() => import('./link.ts').then((module) => module.linkedSlideIndex));
const showFigure = lazyAction(() => import('./link.ts').then((module) => module.showFigure));

/** Shows the link's slide, or the first one, once its session has loaded. */
export function showSlideOnArrival({ opens, slide }: Asked, before: Topology | null): true {
  // Without the player, the end of the session would be on screen for a moment.
  void store().deck.load();
  const index = slide && (opens.startsWith('#slides=') ? linkedSlideIndex(opens, slide) : slide - 1);
  const show = async (): Promise<void> =>
    opens.startsWith('#step=') && !slide ? showFigure() : store().deck.show((await index) ?? 0);
  whenThere(opens === '' ? undefined : before, () => void show());
  return true;
}

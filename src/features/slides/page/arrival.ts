import type { Topology } from '../../../protocol/index.ts';
import { whenThere } from '../../../app/shell/links/arrival.ts';
import { store } from '../../../app/state/index.ts';
import type { Asked } from '../../../app/state/session/link-request.ts';

/** Shows the link's slide, or the first one, once its session has loaded. */
export function showSlideOnArrival({ opens, slide = 1 }: Asked, before: Topology | null): true {
  // Without the player, the end of the session would be on screen for a moment.
  void store().deck.load();
  whenThere(opens === '' ? undefined : before, () => void store().deck.show(slide - 1));
  return true;
}

import type { OwnBookmark, SlideCluster } from '../../../protocol/index.ts';
import { Store } from '../../../app/state/index.ts';
import { memorySessions } from '../../../app/state/session/index.ts';
import { startAndWait } from '../../slides/page/deck-clusters.ts';
import { playerOf } from '../../slides/page/deck-player.ts';
import type { SlideContext } from '../../slides/page/slide-context.ts';

/**
 * Replays the cluster of the presenter's slide in this browser, beside the page's own session, which stays connected.
 * Nothing in it is saved. Close it after use.
 */
export class SlideStore {
  readonly store: Store;
  private readonly page: Store;
  private started: Promise<unknown> | undefined;
  /** The index of the slide that was last asked for. */
  private at = -1;

  constructor(page: Store) {
    this.page = page;
    const unshared = { attach: undefined, feed: undefined, storage: undefined, saved: memorySessions() };
    this.store = new Store({ ...page.options, ...unshared });
  }

  /** Shows a slide's moment. If it follows the slide before, the change between them is played. */
  async show(
    at: number,
    { atUs, name, show, view, subject, message }: OwnBookmark,
    cluster: SlideCluster,
    context: SlideContext,
  ) {
    const { store } = this;
    const isNext = at === this.at + 1;
    this.at = at;
    store.settings.getState().change({ motion: this.page.settings.getState().motion });
    await (this.started ??= startAndWait(store, { version: 1, ...cluster }));
    // A student who has fallen behind goes straight to the latest slide.
    const player = playerOf(store);
    await player.inTurn(() => Promise.resolve());
    if (this.at !== at) return;
    store.highlight.setState(context);
    await player.follow({ atUs, name, show, view, subject, message, cluster }, isNext);
  }

  close(): void {
    this.store.session.close();
  }
}

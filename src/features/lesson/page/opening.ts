import type { Store } from '../../../app/state/index.ts';
import { isClusterReady, isUntouched } from './cluster-start.ts';
import { placeIn } from './place.ts';
import type { Player } from './player.ts';
import type { Unfinished } from './stored-unfinished.ts';
import { findUnfinished, isBegun, openUnfinished } from './unfinished.ts';

/** Brings a player to where the learner left its lesson, or else to the start. */
export class Opening {
  private pending: AbortController | undefined;
  private readonly store: Store;
  private readonly player: Player;

  constructor(store: Store, player: Player) {
    this.store = store;
    this.player = player;
  }

  /** Whether the cluster to continue in is still being prepared. */
  get isPending(): boolean {
    return this.pending !== undefined;
  }

  cancel(): void {
    this.pending?.abort();
    this.pending = undefined;
  }

  /** Returns true if there was nothing to do, because the open cluster is at the lesson's start. */
  open(): boolean {
    const { store, player } = this;
    const { lesson } = player;
    const [unfinished, isFresh] = [findUnfinished(store, lesson), isUntouched(store, lesson.session)];
    const place = placeIn(lesson, player.keepsPlace);
    // After a link or a restore, the open cluster may have none of the learner's work.
    const resumption = unfinished && (isFresh || !isBegun(store, lesson, place)) ? 'none' : player.resume(place);
    if (resumption === 'resumed') return false;
    if (unfinished?.revision === lesson.revision) return (void this.reopen(unfinished), false);
    const isAtStart = isFresh && isClusterReady(store, lesson.session);
    if (!isAtStart) player.startOver();
    if (unfinished || resumption === 'outdated') player.state.setState({ restarted: true });
    return isAtStart;
  }

  private async reopen(unfinished: Unfinished): Promise<void> {
    const { store, player } = this;
    const { signal } = (this.pending = new AbortController());
    const outcome = await openUnfinished(store, player.lesson, unfinished, () => !signal.aborted);
    if (signal.aborted) return;
    this.pending = undefined;
    if (outcome === 'canceled') player.state.setState({ left: true });
    else if (outcome === 'damaged' || player.resume(unfinished) !== 'resumed') player.startOver();
    else player.state.setState(({ at }) => ({ continuedAt: at }));
  }
}

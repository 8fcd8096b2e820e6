import type { Store } from '../../../../app/state/index.ts';
import { lazyAction } from '../../../../app/ui/lazy.tsx';
import { isClusterReady, isUntouched } from './cluster-start.ts';
import { placeIn } from '../progress/place.ts';
import type { Player } from './player.ts';
import type { Unfinished } from '../progress/stored-unfinished.ts';
import { findUnfinished, isBegun, openUnfinished } from '../progress/unfinished.ts';

const updatePlace = lazyAction(() => import('../updated/index.ts').then((module) => module.updatePlace));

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
    // Homework must not get steps solved for the student.
    const isMovable = resumption === 'outdated' && !lesson.assignment;
    const left = unfinished ?? (isMovable ? { ...place!, cluster: { ...store.session.file } } : undefined);
    if (left) return (void this.reopen(left), false);
    const isAtStart = isFresh && isClusterReady(store, lesson.session);
    if (!isAtStart) player.startOver();
    if (resumption === 'outdated') player.state.setState({ restarted: true });
    return isAtStart;
  }

  private async reopen(left: Unfinished): Promise<void> {
    const { store, player } = this;
    const { signal } = (this.pending = new AbortController());
    const { lesson, state } = player;
    const isUpdated = left.revision !== lesson.revision;
    const place = isUpdated ? ((await updatePlace(store, lesson, left, signal)) ?? 'canceled') : left;
    const outcome =
      typeof place === 'string' ? place : await openUnfinished(store, lesson, place, () => !signal.aborted);
    if (signal.aborted) return;
    this.pending = undefined;
    if (outcome === 'canceled') return state.setState({ left: true });
    if (outcome === 'opened' && typeof place !== 'string' && player.resume(place) === 'resumed')
      return state.setState(({ at }) => (isUpdated ? { updatedAt: at } : { continuedAt: at }));
    player.startOver();
    state.setState({ restarted: isUpdated });
  }
}

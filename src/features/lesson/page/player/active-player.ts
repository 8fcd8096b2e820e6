import { createStore } from 'zustand/vanilla';
import type { Milestone } from '../course/chapters.ts';
import type { Player } from './player.ts';

interface ActivePlayer {
  /** The player of the open lesson, once that lesson has loaded. */
  readonly player?: Player | undefined;
  /** The stage shows one of its tests. */
  readonly isWatching?: boolean;
  /** The lesson is over, and the stage shows how far the learner has come. */
  readonly milestone?: Milestone | undefined;
  /** Opens the dialog that hands in the lesson, if it is homework. */
  readonly handIn?: (() => void) | undefined;
}

export const activePlayer = createStore<ActivePlayer>()(() => ({}));

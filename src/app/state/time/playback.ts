import { createStore } from 'zustand/vanilla';
import type {
  Bookmark,
  ClockState,
  MessageRecord,
  SavedBranch,
  OwnBookmark,
  Topology,
} from '../../../protocol/index.ts';

/** An inactive timeline branch, left when the user acted in the past. Replaying its log restores it. */
export interface GhostLane extends SavedBranch {
  readonly id: number;
  /** The time at which it diverges from the current branch. */
  readonly fromUs: number;
}

export interface PlaybackState {
  readonly clock: ClockState;
  /** The host's current virtual time. */
  readonly nowUs: number;
  /** The time being viewed, or null for the present. */
  readonly playheadUs: number | null;
  readonly earliestUs: number;
  readonly scrubbing: boolean;
  /** The user is moving a slider that changes the cluster. */
  readonly sliding: boolean;
  /** The etcd revision at the time being viewed. */
  readonly revision: number;
  /** The etcd revision at `nowUs`. */
  readonly nowRevision: number;
  readonly branch: number;
  readonly bookmarks: readonly Bookmark[];
  /** The user's bookmarks, in time order. */
  readonly ownBookmarks: readonly OwnBookmark[];
  readonly upcoming: readonly (readonly [number, string, string])[];
  readonly ghosts: readonly GhostLane[];
  /** IDs of the ghost lanes that redo restores, with the next one last. */
  readonly undone: readonly number[];
  /** The ghost lane that is being compared with the current branch. */
  readonly comparedId: number | null;
  /** The number of commands that can be undone. */
  readonly done: number;
  readonly progress: { readonly what: 'replay' | 'start'; readonly fraction: number } | null;
  readonly seed: string;
  readonly topology: Topology | null;
  /** Whether the first frame has arrived. */
  readonly ready: boolean;
  /** Why the page has nothing of the open session's cluster yet, or null once a frame has brought it. */
  readonly loading: 'starting' | 'restoring' | 'connecting' | 'unread' | null;
  /** While `loading` is `unread`, reads the saved session again. */
  readonly readAgain?: () => void;
  /** Whether a student is viewing a class's shared cluster, where the teacher controls the clock, faults and history. */
  readonly isLocked: boolean;
  /** The last fixed speed that the user chose. It is kept here because a paused clock reports speed 0. */
  readonly fixedSpeed: number;
}

const initial: PlaybackState = {
  clock: { paused: true, mode: 'auto', speed: 0 },
  nowUs: 0,
  playheadUs: null,
  earliestUs: 0,
  scrubbing: false,
  sliding: false,
  revision: 0,
  nowRevision: 0,
  branch: 0,
  bookmarks: [],
  ownBookmarks: [],
  upcoming: [],
  ghosts: [],
  undone: [],
  comparedId: null,
  done: 0,
  progress: null,
  seed: '',
  topology: null,
  ready: false,
  loading: null,
  isLocked: false,
  fixedSpeed: 1,
};

export const createPlayback = () => createStore<PlaybackState>()(() => initial);

/** The virtual time that the page shows. */
export const viewUs = (state: PlaybackState): number => state.playheadUs ?? state.nowUs;

/** `viewUs` rounded down to a step, for components that don't need to update on every frame. */
export const viewUsEvery =
  (stepUs: number) =>
  (state: PlaybackState): number =>
    Math.floor(viewUs(state) / stepUs) * stepUs;

export const isPast = (state: PlaybackState): boolean => state.playheadUs !== null;

/** Whether a message can be dropped only in another future, because it's seen in the past or has arrived. */
export const rewindsToDrop = (state: PlaybackState, { fate, receivedUs }: MessageRecord): boolean =>
  fate !== 'held' && (isPast(state) || receivedUs <= state.nowUs);

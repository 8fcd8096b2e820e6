import { createContext, useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Topology } from '../../../protocol/index.ts';
import { useLanguage } from '../../i18n/index.ts';
import { redrawMs } from '../../kit/look/crowd.ts';
import { type PlaybackState, type Store, useAppStore, viewUs } from '../../state/index.ts';
import { isFromEarlierStep, type Period } from '../../state/navigation/highlight.ts';
import { keysNamed } from '../../state/navigation/stage-view.ts';
import { useThrottled } from '../../ui/index.ts';
import { lastChanged } from './last-changed.ts';

/** The cluster at the time being viewed. The records of marks, messages and tallies may go on past `atUs`. */
export interface Snapshot extends Pick<Store, 'world' | 'marks' | 'messages' | 'tallies' | 'largeCluster'> {
  readonly topology: Topology | null;
  readonly atUs: number;
  /**
   * The object keys and actor IDs that the view is asked to be about, most important first. They can be of any kind, so
   * a view takes the first that it can use, and picks its own if there is none.
   */
  readonly subjects: readonly string[];
  /** The keys of the objects that the user last changed. A view that picks its own subject prefers these. */
  readonly changed: readonly string[];
  /** The time that charts are asked to cover, or to start at. */
  readonly period?: Period | undefined;
  /** The names in the step's `show`. A view stresses the details among them, such as `zone`. Empty in free play. */
  readonly shown?: readonly string[];
  /** Those of `subjects` that are only there because a question offers them as answers. */
  readonly offered?: readonly string[];
  readonly isSolved?: boolean | undefined;
  readonly sinceUs?: number | undefined;
  /** When the events that a lesson's step is about began. */
  readonly stepFromUs?: number | undefined;
  /** Set if the step explains what has happened since this time, so that a view keeps what that replaced. */
  readonly explainsFromUs?: number | undefined;
  /** Whether something that an actor did belongs to an earlier step or slide. */
  readonly isFromEarlierStep?: (atUs: number, actor: string) => boolean;
}

export function snapshotOf(store: Store): Snapshot {
  const { world, marks, messages, tallies, largeCluster } = store;
  const playback = store.playback.getState();
  const { subject } = store.view.getState();
  const highlight = store.highlight.getState();
  const { shown, offered = [], period, sinceUs, isSolved } = highlight;
  const names = [...(subject ? [subject] : []), ...shown];
  const subjects = keysNamed(world, names);
  const asked =
    offered.length > 0
      ? keysNamed(
          world,
          names.filter((name) => !offered.includes(name)),
        )
      : subjects;
  const { topology } = playback;
  const atUs = viewUs(playback);
  const changed = lastChanged(store, atUs).filter(world.filter.shows);
  return {
    world,
    marks,
    messages,
    tallies,
    largeCluster,
    topology,
    atUs,
    subjects,
    offered: subjects.slice(asked.length),
    changed,
    shown,
    period,
    sinceUs,
    isSolved,
    stepFromUs: highlight.stepFromUs,
    explainsFromUs: highlight.explainsFromUs,
    isFromEarlierStep: (us, actor) => isFromEarlierStep({ atUs: us, actor }, highlight, atUs),
  };
}

/** Whether the view is shown as its text equivalent instead of a picture. */
export const AsTextContext = createContext(false);

/** Slow enough that the text doesn't change under a screen reader all the time. */
export const TEXT_REFRESH_MS = 1_000;
const whole = (state: PlaybackState): PlaybackState => state;

/** A snapshot that is replaced when the subject, the language or the cluster changes, the last at most every `redrawMs`. */
export function useSnapshot(): Snapshot {
  const store = useAppStore();
  // A slider gets its answer in the next frame.
  const isSliding = useStore(store.playback, ({ sliding }) => sliding);
  useThrottled(
    store.playback,
    whole,
    useContext(AsTextContext) ? TEXT_REFRESH_MS : isSliding ? 0 : redrawMs(store.world),
  );
  // The world changes in place, so a render between two redraws can't reuse the subjects that it had before.
  const playback = store.playback.getState();
  const view = useStore(store.view);
  const shown = useStore(store.highlight, (state) => state.shown);
  const isSolved = useStore(store.highlight, (state) => state.isSolved);
  const language = useLanguage();
  return useMemo(
    () => ({ ...snapshotOf(store), inputs: [playback, view, shown, isSolved, language] }),
    [store, playback, view, shown, isSolved, language],
  );
}

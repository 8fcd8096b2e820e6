import { createStore } from 'zustand/vanilla';
import type { MessageRecord } from '../../../protocol/index.ts';
import { SCRIPTED, toView } from '../navigation/navigation.ts';
import type { StageViewState } from '../navigation/stage-view.ts';
import type { Store } from '../store.ts';
import type { Target, InspectorTab } from '../navigation/selection.ts';

/** A story and the key of the object it is about. `step` selects a single step, for use on a slide. */
export interface StoryRef {
  readonly id: string;
  readonly about: string;
  readonly step?: number;
}

/** One step of a story on the stage: a message in flight and its effect. */
export interface Scene {
  readonly message: MessageRecord;
  /** The time at which the receiver finished handling the message. */
  readonly untilUs: number;
  /** The actor IDs and object keys involved. Everything else is dimmed. */
  readonly subjects: readonly string[];
  /** If set, the message is shown at this pod's network interface instead of on a link. */
  readonly atPod?: string;
}

export interface StoryPlayerState {
  readonly story: StoryRef | null;
  /** Null while the story is loading. */
  readonly scene: Scene | null;
  /** The story that the user is likely to open next. */
  readonly likely: StoryRef | null;
}

interface ToldPlace {
  readonly playheadUs: number | null;
  readonly selected: Target | null;
  readonly view: InspectorTab;
  readonly stage: StageViewState;
}

/** Tracks the current story, and the time, selection and view to restore after it. */
export class StoryPlayer {
  readonly state = createStore<StoryPlayerState>()(() => ({ story: null, scene: null, likely: null }));
  private readonly store: Store;
  private before: ToldPlace | undefined;

  constructor(store: Store) {
    this.store = store;
  }

  begin(story: StoryRef): void {
    const { playback, selection } = this.store;
    const { selected, view } = selection.getState();
    this.before ??= { playheadUs: playback.getState().playheadUs, selected, view, stage: this.store.view.getState() };
    this.store.navigate({ view: 'cluster' }, SCRIPTED);
    this.store.replay.pause();
    selection.getState().select(null);
    this.state.setState({ story, scene: null });
  }

  /** Prepares a story that the user is likely to open, for example while they hover over its button. */
  prefetch(likely: StoryRef): void {
    this.state.setState({ likely });
  }

  show(scene: Scene): void {
    this.state.setState({ scene });
  }

  /** Ends the story and restores the previous time, selection and view. */
  leave(): void {
    const { before, store } = this;
    this.over();
    if (!before) return;
    if (before.playheadUs === null) store.toPresent();
    else store.seek(before.playheadUs);
    store.selection.getState().select(before.selected, before.view);
    store.navigate(toView(before.stage), SCRIPTED);
  }

  /** Ends the story without restoring anything, for example when the clock resumes or a new branch starts. */
  over(): void {
    this.before = undefined;
    const { story, scene } = this.state.getState();
    if (story || scene) this.state.setState({ story: null, scene: null });
  }
}

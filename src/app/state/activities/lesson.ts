import { createStore } from 'zustand/vanilla';

/** The current lesson and its zero-based step. `id` is '' when no lesson is running. */
export interface RunningLesson {
  readonly id: string;
  readonly step: number;
  /** The machine that the step asks the user to unplug. */
  readonly pulls?: string | undefined;
  /** The latest step replays a message. The lesson chose that past moment, so a command runs in the present. */
  readonly isReplaying?: boolean;
  /** The step shows an earlier step's moment, but commands still run in the present. */
  readonly looksBack?: boolean;
  /** The kinds of fault that the step's task is solved with. */
  readonly faults?: readonly string[];
  /** The number of steps before the ending. */
  readonly steps: number;
  /** The step is a task with no control of its own, so the view's controls must be in sight. */
  readonly needsControls?: boolean;
  /** The step has `runs`, which take the stage's place. */
  readonly comparesRuns?: boolean;
  /** The next step is a timed round, and this one has no task. */
  readonly awaitsRound?: boolean;
  /** The titles of the lesson, this step and the next one, in the page's language. */
  readonly titles?: { readonly lesson: string; readonly step: string; readonly next: string | undefined };
  /** The seed of the last lesson's cluster and the number of its setup commands, which can't be undone. */
  readonly prepared?: { readonly seed: string; readonly commands: number };
}

export const createLesson = () => createStore<RunningLesson>()(() => ({ id: '', step: 0, steps: 0 }));

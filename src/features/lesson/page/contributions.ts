// What other features can add to lessons, in their descriptors.
import type { ComponentType } from 'react';
import type { Language } from '../../../app/i18n/index.ts';
import type { Store } from '../../../app/state/index.ts';
import type { LazyModule } from '../../../app/ui/lazy.tsx';
import type { SlideCluster } from '../../../protocol/index.ts';
import type { Visit } from '../logic/playthrough.ts';
import type { LoadedLesson } from './course/load.ts';
import type { OwnLesson } from './course/own-lessons.ts';
import type { LessonFiles } from './editor/drafts.ts';
import type { AttemptController } from './graded/attempt-controller.ts';

declare module '../../../app/feature-api/feature.ts' {
  interface SlotProps {
    /** Below the checklist of a task, which started at `sinceUs`. */
    readonly lessonTask: { readonly sinceUs: number };
    /** After a lesson, and beside the first hour in Learn. */
    readonly reviewOffer: object;
    /** A section of Learn between the first hour and the topics. */
    readonly afterHour: object;
  }

  interface Feature {
    /** Is asked for every key that isn't a built-in or own lesson's. Rejects if a download fails. */
    readonly findAssignment?: (key: string) => Promise<Assignment | undefined>;
    /** A button in the lesson editor, for a draft without mistakes. */
    readonly lessonEditorAction?: { readonly label: () => string; readonly run: (draft: Draft) => void };
    /** What a student sees instead of the result after finishing graded homework. */
    readonly HandInPage?: ComponentType<{ readonly run: AttemptController }>;
    /** Opens a lesson file that is written as a deck. Resolves to true if it did. */
    readonly presentLesson?: (key: string) => Promise<boolean | undefined>;
    /** What a learner does after the last lesson of the first hour. Its texts are lazy. */
    readonly hourExercise?: () => { readonly text: string; readonly label: string; readonly run: () => void };
    readonly playToStep?: LazyModule<PlayToStep>;
  }
}

/**
 * Plays a lesson out of sight with its solutions, up to a step or the last one before it that can be reached. Rejects if
 * the signal is aborted or the simulation can't run.
 */
export type PlayToStep = (
  store: Store,
  lesson: LoadedLesson,
  index: number,
  signal: AbortSignal,
) => Promise<{ readonly visits: readonly Visit[]; readonly cluster: SlideCluster } | undefined>;

/** A lesson that one student works on, in a cluster of their own. */
export interface Assignment extends OwnLesson {
  readonly student: string;
  /** How far the student has come, even if they have left the lesson since. */
  readonly progress: () => { visits: readonly Visit[]; answers: Readonly<Record<string, number>> } | undefined;
  /** Opens the student's stored work if the open cluster lacks any of it. Returns whether it does. */
  readonly catchUp: (lesson: LoadedLesson) => boolean;
  /** What the last step adds, and the label of its button. */
  readonly ending: (language: Language) => { readonly text: string; readonly label: string };
}

interface Draft {
  readonly files: LessonFiles;
  /** Remembers the draft as an own lesson, and passes on its key. */
  readonly play: (open: (key: string) => void) => void;
}

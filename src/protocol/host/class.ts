import type { ShopsView } from './class-shops.ts';
import type { AudienceSlide } from '../teaching/slide-audience.ts';
import type { OwnBookmark, SlideCluster } from '../teaching/slide-file.ts';

/** The longest student name, in UTF-16 code units. */
export const MAX_STUDENT_NAME = 60;

/** A student in a class. `id` is also the name of their namespace and of their user in the cluster. */
export interface Student {
  readonly id: string;
  readonly name: string;
}

/** How far a student is in a lesson, as their page reports it. `step` counts from 1. */
export interface LessonProgress {
  readonly lesson: string;
  readonly title: string;
  readonly step: number;
  readonly steps: number;
  readonly done: boolean;
}

export interface RosterEntry extends Student {
  /** Whether the student has the page open. */
  readonly connected: boolean;
  readonly progress?: LessonProgress;
  /** How many actions the student has taken. */
  readonly actions: number;
}

/** A command from a student's page, or a write request from their own kubectl. */
export interface StudentAction {
  /** Increases with every action in the class. */
  readonly seq: number;
  /** The student's `id`. */
  readonly student: string;
  readonly atUs: number;
  readonly via: 'page' | 'api';
  /** Such as `kubectl get pods` or `create deployments/web`, cut to one line, with secret values hidden. */
  readonly text: string;
  /** The student wasn't allowed to do this, or a part of it. */
  readonly refused?: boolean;
}

/** Someone wants to continue as a student on another device. That device shows `number`, for the teacher to compare. */
export interface ReturnRequest {
  /** The student's `id`. */
  readonly student: string;
  readonly number: number;
}

/** What one client may know about the class. A guest hasn't joined, or was removed, and can only join. */
export type ClassView =
  | { readonly role: 'guest' }
  | { readonly role: 'student'; readonly student: Student; readonly shops?: ShopsView }
  | {
      readonly role: 'teacher';
      readonly code: string;
      readonly students: readonly RosterEntry[];
      readonly returns: readonly ReturnRequest[];
      /** The latest actions, oldest first. */
      readonly actions: readonly StudentAction[];
      readonly shops?: ShopsView;
    };

/** The `reason` in the response to a request to join that failed. */
export type JoinProblem = 'wrong-code' | 'invalid-name' | 'name-taken' | 'full' | 'too-fast' | 'waiting' | 'declined';

/** How far a poll is. Without these fields, its first vote is open. */
interface PollPhase {
  /** The poll takes no answers, and everyone may see its counts. */
  readonly closed?: boolean | undefined;
  readonly round?: 2 | undefined;
}

/** The correct choice and each choice's explanation, as plain text, for phones that don't get the slides. */
export interface PollSolution {
  readonly right: number;
  readonly explanations: readonly string[];
}

/** The body of `PUT /polls/ID`, besides `choices`. Absent fields stay as they are. */
export interface PollChange extends PollPhase {
  readonly revealed?: boolean | undefined;
  /** Discards both votes first. */
  readonly clear?: boolean | undefined;
  readonly solution?: PollSolution | undefined;
}

/** What one client may know about a poll. `firstCounts` and `firstChoice` are there once the second vote has begun. */
export interface PollView extends PollPhase {
  /** The number of votes for each choice. */
  readonly counts?: readonly number[] | undefined;
  readonly firstCounts?: readonly number[] | undefined;
  /** The student's own answer. */
  readonly choice?: number | undefined;
  readonly firstChoice?: number | undefined;
  readonly solution?: PollSolution | undefined;
}

/** The slide that is being presented. `at` is its index, or -1 for none. */
export interface DeckPosition {
  readonly at: number;
  /** Whether the answer is revealed. */
  readonly open: boolean;
  /** The presenter shows a cluster in their own browser, so a slide without a cluster isn't about the shared one. */
  readonly private?: boolean | undefined;
}

/**
 * What one client may know about the server's slides. The teacher gets all of them. Everyone else gets those up to the
 * current one, without notes, and without the current answer until it is revealed.
 */
export interface DeckView extends DeckPosition {
  readonly slides: readonly OwnBookmark[];
  /** What the audience sees of the current slide. */
  readonly current?: AudienceSlide;
  /**
   * For the audience, the current slide's own cluster, up to the slide's moment. It's `withheld` if it has private data,
   * and absent if the slide shows the shared cluster or covers the stage.
   */
  readonly cluster?: SlideCluster | 'withheld';
  /** In a class, the phase of the poll that the current slide asks. */
  readonly poll?: PollPhase | undefined;
  /** The number of slides in the whole deck. */
  readonly count: number;
}

/** Sent by a server when a page connects, and after every change. `class` is sent only with `--class`. */
export type ClassMessage =
  { readonly type: 'class'; readonly view: ClassView } | { readonly type: 'deck'; readonly view: DeckView };

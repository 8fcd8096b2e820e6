import { viewOfScene } from '../../../protocol/teaching/stage-names.ts';
import type { ViewName } from '../../../protocol/teaching/views.ts';
import type { SessionFile } from '../../../protocol/index.ts';
import type { Images } from './format/images.ts';
import type { Action, Condition, FrontMatter, Grading, StepBlock, TaskTest } from './schema.ts';
import type { Inline, Span } from '../../../protocol/text/rich-text.ts';

export type LessonLanguage = 'en' | 'ko';

export type { Inline, Span };

export interface CodeBlock {
  readonly kind: 'code';
  readonly text: string;
  /** What its button does: type it in the terminal, apply it, or open it in the manifest editor. */
  readonly button: 'run' | 'apply' | 'edit' | undefined;
  /** The command is meant to exit with an error. */
  readonly fails: boolean;
  readonly line: number;
}

export interface ImageBlock {
  readonly kind: 'image';
  /** A key of the text's `images`, or else the address of an image that the lesson doesn't carry. */
  readonly name: string;
  readonly alt: string;
  readonly line: number;
}

export type TextBlock =
  | { readonly kind: 'paragraph' | 'note' | 'heading'; readonly text: Inline }
  /** `start` is the first number of a numbered list. */
  | { readonly kind: 'list'; readonly items: readonly Inline[]; readonly start: number | undefined }
  /** The first row is the header. */
  | { readonly kind: 'table'; readonly rows: readonly (readonly Inline[])[] }
  | CodeBlock
  | ImageBlock;

export const conditionFields = ['wait', 'verify', 'check', 'keep'] as const;
export type ConditionField = (typeof conditionFields)[number];

/** Everything that a learner reads in a step. The `otherwise` texts are in the order of the step's conditions. */
export interface StepText extends Readonly<Record<ConditionField, readonly (Inline | undefined)[]>> {
  readonly title: Inline;
  readonly blocks: readonly TextBlock[];
  /** The label of each `check` condition, and then of each `keep` condition. */
  readonly labels: readonly (Inline | undefined)[];
  /** `otherwise` has an entry for each step of the test. */
  readonly tests: readonly { readonly name: Inline; readonly otherwise: readonly (Inline | undefined)[] }[];
  readonly hints: readonly Inline[];
  readonly remarks: readonly Inline[];
  readonly choices: readonly { readonly text: Inline; readonly why: Inline | undefined }[];
  readonly slider: string | undefined;
  /** The label of each pair of `runs`. */
  readonly runs?: readonly string[] | undefined;
  /** What happens on the way to this step. */
  readonly waiting?: Inline | undefined;
  /** Why a solution of this step's goal works. */
  readonly solved?: Inline | undefined;
  readonly solvedBy: readonly Inline[];
  /** Speaker notes, as Markdown source. They are shown only to the presenter of a deck. */
  readonly notes: string | undefined;
  /** What a graded task shows with its model answer. */
  readonly explanation?: readonly TextBlock[] | undefined;
  /** The Markdown that `title` and `blocks` were read from. */
  readonly source: { readonly title: string; readonly body: string };
}

/** A lesson's text in one language. Any of it can contain `{{values}}`, except the title and summary. */
export interface LessonText {
  readonly language: LessonLanguage;
  readonly title: string;
  readonly summary: string;
  readonly steps: readonly StepText[];
  readonly images: Images;
  /** The titles of a graded lesson's domains, by ID. */
  readonly domains?: Grading['domains'];
}

type Normalized = ConditionField | 'id' | 'setup' | 'tests' | 'solution' | 'accepts' | 'rejects';

/** A step block with its defaults filled in. */
export interface Step extends Omit<StepBlock, Normalized>, Readonly<Record<ConditionField, readonly Condition[]>> {
  readonly id: string;
  readonly setup: readonly Action[];
  readonly tests: readonly TaskTest[];
  readonly solution: readonly Action[];
  readonly accepts: readonly (readonly Action[])[];
  readonly rejects: readonly (readonly Action[])[];
  /** The cluster of a graded task that has its own `scenario`, before its setup. */
  readonly session?: SessionFile | undefined;
  /** The line of a field such as `check[0].get` in the file, counted from 1. */
  readonly lineOf: (field: string) => number;
}

export interface Lesson extends Pick<FrontMatter, 'allow' | 'forbid'> {
  readonly id: string;
  readonly minutes: number;
  readonly isChallenge: boolean;
  /** If set, the steps with `points` are independent tasks, and the lesson isn't played step by step. */
  readonly graded?: Grading | undefined;
  /** The cluster at the moment when the lesson starts. */
  readonly session: SessionFile;
  /** The last step is the ending, which is never a task or a question. A graded lesson has no ending. */
  readonly steps: readonly Step[];
  readonly text: LessonText;
  /** Changes when the cluster or the steps do, but not when only the prose, the views or the pace do. */
  readonly revision: string;
  /** The line of a field of the front matter, such as `scenario.manifests`. */
  readonly lineOf: (field: string) => number;
}

/** Whether the file is a saved deck, which is presented instead of played. */
export const isDeck = ({ steps }: Lesson): boolean => steps[0]!.slide !== undefined;

export const isTask = ({ check, tests }: Pick<Step, 'check' | 'tests'>): boolean => check.length + tests.length > 0;

/** Whether a step's answer counts in the score, and comes back for review if it's wrong. */
export const isScored = ({ choices, predict, scored = false }: Step): boolean =>
  choices !== undefined && (!predict || scored);

/** The view that a step opens. A node can only be dragged in the Cluster view. */
export function viewOfStep(step: Step): ViewName {
  const pullsNode = step.solution.some(
    (action) => typeof action === 'object' && 'fault' in action && action.fault === 'power-off',
  );
  return pullsNode ? (step.view ?? 'cluster') : viewOfScene(step);
}

export const plainText = (inline: Inline): string => inline.map(({ text }) => text).join('');

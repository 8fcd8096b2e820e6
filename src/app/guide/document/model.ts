import type { ComponentType, ReactNode } from 'react';
import type { Inline } from '../../../protocol/text/rich-text.ts';
import type { IconName } from '../../ui/index.ts';

// Every source except the status (lesson, story, slides, storm) describes what to show as a GuideDocument. All text in
// it is already translated.

/** A string may contain `code` and **bold** as in Markdown. The text of a span is shown as it is. */
export type RichText = string | Inline;

export interface Action {
  readonly label: string;
  /** What it does or skips, if its label doesn't say. */
  readonly description?: string | undefined;
  /** Only a status's primary action shows it. */
  readonly icon?: IconName;
  /** Without it, the button is disabled. */
  readonly run?: (() => void) | undefined;
  readonly primary?: boolean;
  /** This is the next thing to do, so it gets the focus. */
  readonly focus?: boolean;
  /** Called when the pointer or the focus reaches the button. */
  readonly prefetch?: () => void;
  /** A lowercase letter that presses the button. Only in a status. */
  readonly shortcut?: string;
}

export interface Choice {
  readonly id: string;
  /** A string is shown as it is. */
  readonly text: string | Inline;
  /** What stands for the choice on the stage, such as `pod/web-*`, `kubelet/node-1` or `stage/validation`. */
  readonly target?: string | undefined;
  /** How many people in the audience chose it. */
  readonly votes?: ReactNode;
}

export interface AnswerVerdict {
  readonly kind: 'verdict';
  readonly correct: boolean;
  readonly text: string;
}

export interface Question {
  readonly kind: 'question';
  /** The accessible name of the choices. */
  readonly label: string;
  readonly choices: readonly Choice[];
  /** Without it, the choices are a lettered list for an audience. */
  readonly onAnswer?: (choice: string) => void;
  /** The ID of the submitted choice. */
  readonly answer?: string | undefined;
  /** The ID of the correct choice, once it may be shown. */
  readonly correct?: string | undefined;
  /** The submitted choice is wrong, and another one can be submitted. */
  readonly canRetry?: boolean;
  /** Why the submitted choice is right or wrong. */
  readonly explanation?: RichText | undefined;
  /** With `canRetry`, what the user gets by asking for the answer. They can't go on without seeing it. */
  readonly solution?: Pick<Question, 'correct' | 'explanation'> | undefined;
  /** Offers the choices that have a `target` on the stage too. */
  readonly OnStage?: ComponentType<QuestionFormProps> | undefined;
  /** What the stage says if something else is selected there. */
  readonly notAChoice?: string;
  /** Selecting a choice on the stage submits it too, because a wrong one can be corrected. */
  readonly isImmediate?: boolean;
  /** Next skips the question, and keeps the focus. */
  readonly optional?: boolean;
}

export interface QuestionFormProps {
  readonly question: Question;
  /** The choice that is selected but not submitted yet. */
  readonly selected: string | undefined;
  readonly onSelect: (choice: string) => void;
}

export type Block =
  | { readonly kind: 'paragraph' | 'hint' | 'note' | 'heading'; readonly text: RichText }
  /** A reaction to what the user did. */
  | { readonly kind: 'feedback'; readonly tone: 'info' | 'warn' | 'bad'; readonly text: RichText }
  | { readonly kind: 'yaml'; readonly text: string; readonly action?: Action }
  /** `start` is the first number of a numbered list. */
  | { readonly kind: 'list'; readonly items: readonly RichText[]; readonly start?: number | undefined }
  /** The first row is the header. */
  | { readonly kind: 'table'; readonly rows: readonly (readonly RichText[])[] }
  | { readonly kind: 'timeline'; readonly label: string; readonly entries: readonly { time: string; text: string }[] }
  | { readonly kind: 'command'; readonly line: string; readonly run?: () => void; readonly focus?: boolean }
  | { readonly kind: 'actions'; readonly actions: readonly Action[] }
  /** A figure with an `id` keeps its state when the blocks before it change. */
  | { readonly kind: 'figure'; readonly content: ReactNode; readonly id?: string }
  | Question
  | AnswerVerdict;

export interface GuideStep {
  /** When it changes, the guide scrolls to the top and moves the focus. */
  readonly id: string;
  readonly title: RichText;
  /** The outcome of a task. On a phone, it takes the room and the focus from the terminal. */
  readonly isResult?: boolean;
  readonly blocks: readonly Block[];
}

export interface GuideDocument {
  readonly source: 'lesson' | 'story' | 'slides' | 'storm' | 'drill';
  /** The accessible name of the region. */
  readonly label: string;
  readonly eyebrow: string;
  /** `current` counts from 1. */
  readonly progress?: { readonly current: number; readonly total: number; readonly label: string } | undefined;
  /** Shown above the step's title. It says that the stage shows the past. */
  readonly notice?: string | undefined;
  readonly step: GuideStep;
  /** The step is a placeholder, so the focus waits for the real one. */
  readonly loading?: boolean;
  /** The user is asked to watch the stage, so the step's controls don't need room. */
  readonly watching?: boolean;
  readonly back?: Action | undefined;
  readonly next?: Action | undefined;
  readonly restart?: Action;
  readonly leave?: Action | undefined;
}

/** A paragraph for each text that is there. */
export const paragraphs = (...texts: readonly (string | undefined)[]): Block[] =>
  texts.flatMap((text) => (text ? [{ kind: 'paragraph' as const, text }] : []));

/** The arguments that aren't `false` or `undefined`, for lists with conditional items. */
export const compact = <T>(...items: readonly (T | false | undefined)[]): T[] =>
  items.filter((item): item is T => item !== false && item !== undefined);

/** The letter of the choice at this position. */
export const letterOf = (index: number): string => String.fromCharCode(65 + index);

/** What a question says above its explanation. Undefined until its answer is graded. */
export function verdictOf(question: Question): 'retry' | 'solution' | 'correct' | 'incorrect' | undefined {
  const { answer, correct, canRetry, solution } = question;
  if (canRetry) return 'retry';
  if (answer === undefined || correct === undefined) return undefined;
  return answer === correct ? 'correct' : solution ? 'solution' : 'incorrect';
}

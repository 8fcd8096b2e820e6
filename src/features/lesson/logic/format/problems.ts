import type { Refusal } from '../../../../protocol/index.ts';
import { refusalText } from '../../../../protocol/validation/refusal-text.ts';

/** The largest text of a lesson file, in bytes of UTF-8. */
export const MAX_LESSON_BYTES = 256 * 1_024;

const messages = {
  tooLarge: 'the file is larger than DETAIL, or its images than 512 KB',
  emptyFile: 'the file is empty; a lesson starts with front matter between two lines of ---',
  noFrontMatter: 'a lesson must start with front matter between two lines of ---',
  noSteps: 'a lesson needs at least one step, which starts with a ## heading',
  yaml: 'invalid YAML: DETAIL',
  tab: "YAML can't be indented with tabs; use spaces",
  markdownTab: 'a tab at the start of a line makes it a code block; delete the tab',
  colorCodes: "this line has a terminal's color codes, such as ESC[32m; delete them",
  noBreakSpace: 'this line has a no-break space (U+00A0); replace it with a regular space',
  strayFence: "this Markdown code fence (```) isn't part of the lesson; delete it and the one that closes it",
  required: 'is required',
  unknownField: 'unknown field; expected one of: DETAIL',
  unknownFence: 'unknown code block option "DETAIL"; use run, run fails, apply, edit or step',
  openFence: "this code block isn't closed; add a line of three backticks",
  strayBlock: 'a step block must follow a ## heading, and a step can have only one',
  unsafeLink: "the link DETAIL isn't allowed; use https:, http:, mailto: or #lesson=ID",
  duplicateId: 'another step has the ID "DETAIL"',
  unknownStep: 'there is no suitable step with the ID "DETAIL"',
  unknownValue: "{{DETAIL}} isn't defined here; add it to `values` in this step or an earlier one",
  unknownSubject: 'the stage can\'t show "DETAIL"',
  noSource: 'needs one of: DETAIL',
  misplaced: "can't be combined with `DETAIL`",
  needs: 'also needs `DETAIL`',
  invalid: 'is invalid: DETAIL',
  choices: 'needs at least two choices, of which exactly one has `correct: true`',
  unrevealed: 'a prediction needs a later step with `reveal: DETAIL`',
  isTranslation: 'this is a translation; open it together with the original file',
  mismatch: "doesn't match the original, which has: DETAIL",
} as const;

export type ProblemCode = keyof typeof messages;

/** A mistake in a lesson file. */
export interface LessonProblem {
  /** Counted from 1. */
  readonly line: number;
  /** A path such as `check[0].get`, or '' if the mistake isn't in a field. */
  readonly field: string;
  /** A `Refusal` is a value of the wrong type or range. */
  readonly reason: ProblemCode | Omit<Refusal, 'field'>;
  readonly detail?: string | undefined;
}

/** The result of reading a file: its content, or at least one problem. */
export type Parsed<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problems: readonly LessonProblem[] };

export const parsed = <T>(problems: readonly LessonProblem[], value: () => T): Parsed<T> =>
  problems.length === 0
    ? { ok: true, value: value() }
    : { ok: false, problems: problems.toSorted((a, b) => a.line - b.line) };

/** A problem in English, without its line: `check[0].get: must be text`. */
export function problemMessage({ field, reason, detail = '' }: LessonProblem): string {
  const message = typeof reason === 'string' ? messages[reason].replace('DETAIL', () => detail) : refusalText(reason);
  return field === '' ? message : `${field}: ${message}`;
}

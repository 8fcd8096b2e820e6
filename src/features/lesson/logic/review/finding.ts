/** A sentence for a lesson's author. The command prints `message`, and the page shows the one in its language. */
export interface Wording {
  readonly message: string;
  readonly korean?: string | undefined;
}

/** A mistake that was found by reviewing or playing a lesson. A warning doesn't fail the lesson. */
export interface Finding extends Wording {
  /** Counted from 1. */
  readonly line: number;
  readonly isWarning?: boolean;
  /** The lesson fails its check, but a learner may well be able to finish it. */
  readonly maySolve?: boolean;
}

export const say = (message: string, korean: string): Wording => ({ message, korean });

/** A finding about a field such as `check[0].get`, or about the whole line if `field` is ''. */
export function findingAt(line: number, field: string, { message, korean = message }: Wording): Finding {
  const prefix = field === '' ? '' : `${field}: `;
  return { line, message: prefix + message, korean: prefix + korean };
}

export const warning = (finding: Finding): Finding => ({ ...finding, isWarning: true });

/** Appends a suggestion, if there is one. */
export const withGuess = <T extends Wording>(wording: T, guess: string | undefined): T =>
  guess === undefined
    ? wording
    : {
        ...wording,
        message: `${wording.message}; did you mean "${guess}"?`,
        korean: `${wording.korean ?? wording.message}. 혹시 "${guess}"인가요?`,
      };

/** The input of the `check-lesson` job. */
export interface CheckRequest {
  readonly source: string;
  /** Plays in the cluster that this student would get. */
  readonly student?: string | undefined;
}

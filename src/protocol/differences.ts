/** The most objects that a session's summary lists. It's part of every link, so it has to stay small. */
export const MAX_SUMMARIZED = 40;

/** Objects by key, such as `deployments/default/web`, with a status such as `2/3`, or '' if they have none. */
export type Summary = Readonly<Record<string, string>>;

/** An object whose status in a replay isn't the saved one. An undefined status means that it doesn't exist. */
export interface Difference {
  readonly key: string;
  readonly saved?: string | undefined;
  readonly replayed?: string | undefined;
}

/** How a replay differs from the run that was saved. */
export interface Divergence {
  readonly differences: readonly Difference[];
  /** False if the session has no summary. `differences` then lists the objects that aren't healthy in the replay. */
  readonly hasSummary: boolean;
}

/** The differences as lines for a log or a script, such as `deployments/default/db: 1/1 -> 0/1`. */
export function differenceLines({ differences, hasSummary }: Divergence): string[] {
  const word = (status: string | undefined): string => (status === undefined ? 'absent' : status || 'present');
  return differences.map(({ key, saved, replayed }) =>
    `${key}: ${hasSummary ? `${word(saved)} -> ` : ''}${word(replayed)}`.replace(/\p{Cc}/gu, ' '),
  );
}

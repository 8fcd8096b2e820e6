import { describeCommand } from '../host/hang.ts';
import type { LoggedCommand } from './session-file.ts';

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

/** A command whose exit code in a replay isn't the saved one. */
export interface ChangedExit {
  /** Its position in the log, from 0. */
  readonly index: number;
  readonly atUs: number;
  /** Its first line, shortened and without control characters. It can contain a Secret's value. */
  readonly line: string;
  readonly saved: number;
  /** Undefined if it didn't end. */
  readonly replayed?: number | undefined;
}

/** How a replay differs from the run that was saved. */
export interface Divergence {
  /** The first command that ended differently. */
  readonly changedExit?: ChangedExit | undefined;
  readonly differences: readonly Difference[];
  /** False if the session has no summary. `differences` then lists the objects that aren't healthy in the replay. */
  readonly hasSummary: boolean;
}

/**
 * Compares a saved log with the log of its replay, where the saved one has exit codes. A command that is still running
 * counts only with `isComplete`, which says that the replay has run for as long as the saved run did.
 */
export function firstChangedExit(
  saved: readonly LoggedCommand[],
  replayed: readonly LoggedCommand[],
  { isComplete = false } = {},
): ChangedExit | undefined {
  for (const [index, { atUs, command, exitCode }] of saved.slice(0, replayed.length).entries()) {
    const actual = replayed[index]!.exitCode;
    if (exitCode === undefined || exitCode === actual || (actual === undefined && !isComplete)) continue;
    return { index, atUs, line: describeCommand(command).trim().split('\n')[0]!, saved: exitCode, replayed: actual };
  }
  return undefined;
}

const exitLine = ({ index, line, saved, replayed }: ChangedExit): string =>
  `commands[${index}] (${line}): exit code ${saved} -> ${replayed ?? 'still running'}`;

/** The differences as lines for a log or a script, such as `deployments/default/db: 1/1 -> 0/1`. */
export function differenceLines({ changedExit, differences, hasSummary }: Divergence): string[] {
  const word = (status: string | undefined): string => (status === undefined ? 'absent' : status || 'present');
  const objects = differences.map(({ key, saved, replayed }) =>
    `${key}: ${hasSummary ? `${word(saved)} -> ` : ''}${word(replayed)}`.replace(/\p{Cc}/gu, ' '),
  );
  return changedExit ? [exitLine(changedExit), ...objects] : objects;
}

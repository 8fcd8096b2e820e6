import type { SimulationCommand } from '../commands/commands.ts';
import type { LoggedCommand } from './session-file.ts';

/**
 * The longest text that one command accepts, in characters. It's twice the size of the largest custom resource bundles.
 */
export const MAX_COMMAND_LENGTH = 8_000_000;
/** The limit on all text in a session's log, in characters. It keeps the file within MAX_FILE_BYTES in any language. */
export const MAX_LOG = 16_000_000;
/** The largest session file, in bytes. */
export const MAX_FILE_BYTES = 48 * 1024 * 1024;
/** How many abandoned branches a session keeps. */
export const MAX_BRANCHES = 6;
/** The maximum bracket nesting. kubectl's own limit is 10,000, and real manifests have a few dozen levels. */
const MAX_DEPTH = 1_000;
/** Text shorter than this, such as typed commands, is always accepted. */
const SMALL = 10_000;

/** Why a command is rejected: it's too long, nested too deeply, or the session's log is full. */
export type ExcessReason = 'long' | 'deep' | 'full';

/** Thrown for a command that is rejected without changing anything. */
export class Excess extends Error {
  override name = 'Excess';
  readonly reason: ExcessReason;
  constructor(reason: ExcessReason) {
    super(
      `not taken: ${{ long: 'it is too long', deep: 'it is nested too deep', full: 'the session is full' }[reason]}`,
    );
    this.reason = reason;
  }
}

/** Checks a text's length and nesting cheaply, before anything slower parses it. */
export function excessOf(text: string): 'long' | 'deep' | undefined {
  if (text.length > MAX_COMMAND_LENGTH) return 'long';
  if (text.length <= MAX_DEPTH) return undefined;
  let depth = 0;
  for (const [bracket] of text.matchAll(/[[\]{}]/g)) {
    if (bracket === '[' || bracket === '{') depth++;
    else if (depth > 0) depth--;
    if (depth > MAX_DEPTH) return 'deep';
  }
  return undefined;
}

/** The texts in a command, including the paths and contents of its files. */
export const textsOf = ({ type: _, ...said }: SimulationCommand): readonly string[] =>
  'files' in said
    ? said.files.flatMap(({ path, text }) => [path, text])
    : 'images' in said
      ? said.images
      : Object.values(said).filter((value): value is string => typeof value === 'string');

const lengthOf = (command: SimulationCommand): number => textsOf(command).reduce((sum, { length }) => sum + length, 0);

/** The total length of the texts in a log, in characters. */
const lengthOfLog = (commands: readonly LoggedCommand[]): number =>
  commands.reduce((sum, { command }) => sum + lengthOf(command), 0);

/** Returns the newest futures that fit in one session file along with the `present` log. */
export function newestThatFit<T extends { readonly commands: readonly LoggedCommand[] }>(
  futures: readonly T[],
  present: readonly LoggedCommand[],
): readonly T[] {
  let length = lengthOfLog(present);
  const first = futures.findLastIndex(({ commands }) => (length += lengthOfLog(commands)) > MAX_LOG) + 1;
  return futures.slice(Math.max(first, futures.length - MAX_BRANCHES));
}

/** Returns why a command can't be added to a log, or undefined if it can. */
export function excess(command: SimulationCommand, log: readonly LoggedCommand[]): ExcessReason | undefined {
  for (const text of textsOf(command)) {
    // Nesting doesn't matter for these: terminal input is read line by line, and files are only stored.
    const isStored = command.type === 'terminal' || command.type === 'write-files';
    const reason = isStored && text.length <= MAX_COMMAND_LENGTH ? undefined : excessOf(text);
    if (reason) return reason;
  }
  const length = lengthOf(command);
  if (command.type === 'write-files' && length > MAX_COMMAND_LENGTH) return 'long';
  return length > SMALL && length + lengthOfLog(log) > MAX_LOG ? 'full' : undefined;
}

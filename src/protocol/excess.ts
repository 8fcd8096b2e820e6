import type { SimulationCommand } from './commands.ts';
import type { LoggedCommand } from './session-file.ts';

/** The longest text that is taken at once, in characters: twice what the largest collections of custom resources have. */
export const MAX_GIVEN = 8_000_000;
/** All texts in a session's log. A file of that is still read back, whatever language they are in. */
export const MAX_LOG = 16_000_000;
/** The largest session file, in bytes. */
export const MAX_FILE_BYTES = 48 * 1024 * 1024;
/** How many futures that were left a session keeps. */
export const MAX_FUTURES = 6;
/** How deep brackets may be nested. kubectl itself ends at 10,000; what people write has a few dozen. */
const MAX_DEPTH = 1_000;
/** What is shorter always fits: it is what people type. */
const SMALL = 10_000;

/** Why something is not taken: it is too long, nested too deep, or the session's log has no room for it. */
export type ExcessReason = 'long' | 'deep' | 'full';

/** A command that is not carried out, with everything else as it was. */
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

/** Looks a text over before anything slower does. */
export function excessOf(text: string): 'long' | 'deep' | undefined {
  if (text.length > MAX_GIVEN) return 'long';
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

/** How long the texts of a log are together, in characters. */
const lengthOfLog = (commands: readonly LoggedCommand[]): number =>
  commands.reduce((sum, { command }) => sum + lengthOf(command), 0);

/** The last few logs for which there is room beside another in one file. */
export function newestThatFit<T extends { readonly commands: readonly LoggedCommand[] }>(
  futures: readonly T[],
  present: readonly LoggedCommand[],
): readonly T[] {
  let length = lengthOfLog(present);
  const first = futures.findLastIndex(({ commands }) => (length += lengthOfLog(commands)) > MAX_LOG) + 1;
  return futures.slice(Math.max(first, futures.length - MAX_FUTURES));
}

/** Why a command cannot be added to a log; undefined when it can. */
export function excess(command: SimulationCommand, log: readonly LoggedCommand[]): ExcessReason | undefined {
  for (const text of textsOf(command)) {
    // What is typed reaches its reader line by line, and files are only stored.
    const isStored = command.type === 'terminal' || command.type === 'write-files';
    const reason = isStored && text.length <= MAX_GIVEN ? undefined : excessOf(text);
    if (reason) return reason;
  }
  const length = lengthOf(command);
  if (command.type === 'write-files' && length > MAX_GIVEN) return 'long';
  return length > SMALL && length + lengthOfLog(log) > MAX_LOG ? 'full' : undefined;
}

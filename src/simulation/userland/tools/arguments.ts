import { refuses } from '../../contracts/leniency.ts';
import { notSimulatedNote } from '../../contracts/support.ts';
import type { ToolCall } from './call.ts';

/** Ends a command in option-table.ts with a message on stderr. By default, the exit code is that of a wrong option. */
export class ToolError extends Error {
  readonly exitCode: number | undefined;

  constructor(message: string, exitCode?: number) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Whether the session is from before text tools refused invalid and unsupported values. */
export const isLenient = ({ world }: ToolCall): boolean => !refuses(world.leniency, 6);

/** Fails with the real command's message. Returns only in a lenient session. */
export function reject(call: ToolCall, message: string, exitCode?: number): void {
  if (!isLenient(call)) throw new ToolError(`${call.words[0]}: ${message}`, exitCode);
}

export const refusalNote = (what: string): string => notSimulatedNote(what, "the command didn't run");

/** Fails because an argument isn't simulated. Returns only in a lenient session. */
export function refuse(call: ToolCall, argument: string): void {
  if (!isLenient(call)) throw new ToolError(refusalNote(`${call.words[0]} ${argument}`));
}

/** An option's value as a whole number of at least `least`. Undefined if the option is absent. */
export function countOf(call: ToolCall, text: string | undefined, problem: string, least = 0): number | undefined {
  if (text === undefined) return undefined;
  if (!/^\s*[-+]?\d+$/.test(text) || Number(text) < least)
    reject(
      call,
      problem.replace('%s', () => text),
    );
  return Number(text);
}

/** Writes to a file that an argument names, which may be a standard stream. Returns an error message on failure. */
export function writeTo(call: ToolCall, name: string, text: string, append = false): string | undefined {
  if (name === '/dev/stdout') call.out(text);
  else if (name === '/dev/stderr') call.err(text);
  else if (name !== '/dev/null') return call.files.write(call.path(name), text, append);
  return undefined;
}

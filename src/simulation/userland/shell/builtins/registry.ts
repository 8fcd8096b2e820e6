import type { Process } from '../../../engine/index.ts';
import type { Shell } from '../shell.ts';
import type { Streams } from '../streams.ts';
import { alias, cd, pushed, unalias } from './folder.ts';
import { command, evaluate, exec, leaveLoops, leaveShell, leaveFunction, source, type } from './flow.ts';
import { jobs, kill, trap, wait } from './jobs.ts';
import { getopts, read, readLinesInto } from './read.ts';
import { shopt, ulimit, umask } from './settings.ts';
import { declare, exportNames, letNumbers, readonlyNames, set, shift, unset } from './variables.ts';
import { instant } from '../../tools/call.ts';

/** An invocation of a builtin, which is a command that runs inside the shell so that it can change its state. */
export interface BuiltinCall {
  /** The command line, starting with the builtin's name. */
  readonly words: readonly string[];
  readonly streams: Streams;
  readonly shell: Shell;
  /** Runs a builtin, a function or a program in the same shell. */
  invoke(words: readonly string[], streams?: Streams): Process<number>;
  isBuiltin(name: string): boolean;
}

export type Builtin = (call: BuiltinCall) => Process<number>;

const nothing: Builtin = instant(() => 0);

export const builtins: ReadonlyMap<string, Builtin> = new Map([
  ['.', source],
  ['source', source],
  [':', nothing],
  ['alias', instant(alias)],
  ['unalias', instant(unalias)],
  ['break', instant(leaveLoops)],
  ['continue', instant(leaveLoops)],
  ['cd', instant(cd)],
  ['pushd', instant(pushed)],
  ['popd', instant(pushed)],
  ['command', command],
  ['builtin', command],
  ['declare', instant(declare)],
  ['typeset', instant(declare)],
  ['local', instant(declare)],
  ['eval', evaluate],
  ['exec', exec],
  ['exit', instant(leaveShell)],
  ['export', instant(exportNames)],
  ['getopts', instant(getopts)],
  ['jobs', instant(jobs)],
  ['kill', instant(kill)],
  ['let', letNumbers],
  ['mapfile', readLinesInto],
  ['readarray', readLinesInto],
  ['read', read],
  ['readonly', instant(readonlyNames)],
  ['return', instant(leaveFunction)],
  ['set', instant(set)],
  ['shift', instant(shift)],
  ['trap', instant(trap)],
  ['type', instant(type)],
  ['unset', instant(unset)],
  ['wait', wait],
  ['fg', wait],
  ['hash', nothing],
  ['shopt', instant(shopt)],
  ['ulimit', instant(ulimit)],
  ['umask', instant(umask)],
]);

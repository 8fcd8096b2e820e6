import type { ProgramIo } from '../../contracts/programs.ts';
import { Callable, failure, type Run, type Spawn, type Value } from './values.ts';

/** The container APIs and event loop hooks available to a script. */
export interface ScriptSurroundings {
  readonly io: ProgramIo;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  readonly variables: ReadonlyMap<string, string>;
  /** `node` and the script, as `process.argv` has them. */
  readonly words: readonly string[];
  /** The running file's directory, from which `require` resolves paths. */
  readonly folder: string;
  /** The working directory, for relative file paths. */
  readonly workingFolder: string;
  readonly spawn: Spawn;
  /** Adjusts the count of active timers and servers, by a negative number to release them. The script exits at zero. */
  readonly holds: (more: number) => void;
  /** Ends the script with an uncaught error. */
  readonly fail: (error: unknown) => void;
}

/** Calls one of the script's functions asynchronously, after `afterUs`. */
export const later = (surroundings: ScriptSurroundings, call: Value, args: readonly Value[], afterUs = 0): void => {
  if (!(call instanceof Callable)) return;
  surroundings.spawn(
    (function* (): Run<void> {
      if (afterUs > 0) yield afterUs;
      yield* call.call(args, undefined);
    })(),
  );
};

export function functionIn(value: Value): Callable {
  if (value instanceof Callable) return value;
  throw failure('TypeError', 'The "callback" argument must be of type function.');
}

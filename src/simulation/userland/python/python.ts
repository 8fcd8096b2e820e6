import type { ProgramWait } from '../../contracts/programs.ts';
import type { ProgramCall } from '../images/image.ts';
import { withOwnResources } from '../program-resources.ts';
import { Interpreter } from './interpreter.ts';
import { builtins, type PythonSurroundings } from './library.ts';
import { importer } from './modules.ts';
import { parseScript } from './parse.ts';
import { PythonSyntaxError } from './tokens.ts';
import { Beyond, Exit, PythonError } from './values.ts';

/** The size of Python's stdout buffer when it isn't writing to a terminal. */
const BUFFER = 8_192;

/**
 * Runs a script. Returns the exit code, or the unsupported feature that it needs. Differs: the Python interpreter runs
 * only what short scripts need. It has no classes or threads, about a dozen modules, and the flask and redis packages.
 * A program that needs more says so and fails, unless it's a server, which a placeholder replaces.
 */
export const runPython: typeof runScript = (call, ...rest) =>
  withOwnResources(call.io, (io) => runScript({ ...call, io }, ...rest));

function* runScript(
  { io, out, err, variables, folder }: ProgramCall,
  script: string,
  file: string,
  words: readonly string[],
  isUnbuffered: boolean,
): Generator<ProgramWait, number | { readonly what: string }, unknown> {
  let waiting = '';
  const flush = (): void => {
    if (waiting !== '') out(waiting);
    waiting = '';
  };
  const isDirect = isUnbuffered || io.stdin?.tty === true || (variables.get('PYTHONUNBUFFERED') ?? '') !== '';
  const surroundings: PythonSurroundings = {
    io,
    folder,
    error: err,
    print: (text, now) => {
      waiting += text;
      if (now || isDirect || waiting.length > BUFFER) flush();
    },
  };
  let interpreter: Interpreter | undefined;
  try {
    const block = parseScript(script);
    interpreter = new Interpreter(builtins(surroundings), importer(surroundings, words), io);
    yield* interpreter.run(block);
    flush();
    return 0;
  } catch (error) {
    flush();
    if (error instanceof Exit) return error.code;
    if (error instanceof Beyond) return { what: error.message };
    if (error instanceof PythonSyntaxError)
      err(`  File "${file}", line ${error.line}\nSyntaxError: ${error.message}\n`);
    else if (error instanceof PythonError) {
      const { type, message } = error;
      const title = message === '' ? type : `${type}: ${message}`;
      err(`Traceback (most recent call last):\n  File "${file}", line ${interpreter!.line}, in <module>\n${title}\n`);
    } else if (error instanceof RangeError)
      // The host ran out of stack, as for a list that contains itself, or reached its maximum string length.
      err(`MemoryError: a value is too large or too deeply nested for Kubeglass\n`);
    else throw error;
    return 1;
  }
}

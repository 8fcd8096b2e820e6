import { parse, type Program } from 'acorn';
import { limitMessage } from '../../apimachinery/limit-error.ts';
import type { ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import { Future } from '../../engine/index.ts';
import type { ProgramCall } from '../images/image.ts';
import { withOwnResources } from '../program-resources.ts';
import { ScriptMeter } from '../script-meter.ts';
import { parentOf } from '../shell/world.ts';
import { globals } from './globals.ts';
import { Interpreter } from './interpreter.ts';
import { memberOf, settled } from './methods.ts';
import { requiring } from './modules.ts';
import { Scope } from './scope.ts';
import type { ScriptSurroundings } from './surroundings.ts';
import {
  Beyond,
  type Callable,
  Exit,
  failure,
  numberOf,
  parsedJson,
  type Run,
  shown,
  textOf,
  Thing,
  Thrown,
  type Value,
} from './values.ts';
import { weightOf } from './weight.ts';

/** Options for running a script that isn't a Node.js file. */
export interface Manner {
  /** Prints the value of its last expression. */
  readonly printsLast?: boolean;
  /** Extra globals. If set, errors are printed as a message only. */
  readonly names?: (surroundings: ScriptSurroundings) => Readonly<Record<string, Value>>;
}

/** Names the unsupported JavaScript feature that a script needs. */
export interface NotPlayed {
  readonly what: string;
}

const options = {
  ecmaVersion: 2024,
  sourceType: 'script',
  allowHashBang: true,
  allowAwaitOutsideFunction: true,
} as const;

/**
 * Runs a script until its timers and servers have finished. Returns the exit code, or the unsupported feature that it
 * needs. Differs: the JavaScript interpreter parses the full language but runs only what short programs need. It has no
 * classes, generators or regular expressions. The available modules are http, os, fs and path, plus the express
 * package.
 */
export const runJavaScript: typeof runScript = (call, ...rest) =>
  withOwnResources(call.io, (io) => runScript({ ...call, io }, ...rest));

function* runScript(
  call: ProgramCall,
  script: string,
  file: string,
  words: readonly string[],
  version: string,
  { printsLast = false, names }: Manner = {},
): Generator<ProgramWait, number | NotPlayed, unknown> {
  const { io, out, err } = call;
  if (isTooLong(script))
    return { what: `expressions with more than ${MOST_OPERATORS} operators or ${MOST_BRACKETS} nested brackets` };
  const life = new Life(call, (error, at) =>
    err(names ? `${textOf(error)}\n` : `${told(error, script, file, at)}\n\nNode.js v${version}\n`),
  );
  const folder = file.startsWith('/') ? parentOf(file) : call.folder;
  const surroundings: ScriptSurroundings = {
    ...{ io, out, err, variables: call.variables, words, folder, workingFolder: call.folder },
    spawn: (run) => life.spawn(run),
    holds: (more) => life.holds(more),
    fail: (error) => life.fail(error),
  };
  const { interpreter } = life;
  const load = function* (text: string, path: string, begun: (exported: () => Value) => void): Run<void> {
    if (path.endsWith('.json')) {
      const value = parsedJson(text);
      return begun(() => value);
    }
    yield* interpreter.run(fileIn(text, path), scopeOf(path, new Thing({ exports: new Thing() }), begun));
  };
  /** Creates a file's module scope. */
  const scopeOf = (path: string, module: Thing, begun: (exported: () => Value) => void): Scope => {
    const own = new Scope(top);
    const require = requireFrom(parentOf(path));
    require.members.set('main', main);
    own.declare('module', module);
    own.declare('exports', module.members.get('exports'));
    own.declare('require', require);
    own.declare('__dirname', parentOf(path));
    own.declare('__filename', path);
    begun(() => module.members.get('exports'));
    return own;
  };
  const main = new Thing({ exports: new Thing() });
  const made = new Map<string, () => Value>();
  const requireFrom = (from: string): Callable => requiring({ ...surroundings, folder: from }, load, made);
  const top = globals(surroundings, requireFrom(folder));
  for (const [name, value] of Object.entries(names?.(surroundings) ?? {})) top.declare(name, value);
  life.process = top.get('process');
  // As PID 1, a process without a handler ignores SIGTERM.
  if (io.isFirst) io.onTerminate(undefined);
  life.holds(1);
  // Code that isn't from a file, such as a line typed into a shell, has no module scope.
  const first = file.startsWith('/') ? scopeOf(file, main, (exported) => made.set(file, exported)) : new Scope(top);
  try {
    const last = yield* interpreter.run(parse(script, options), first);
    if (printsLast) {
      const value = yield* settled(last);
      if (!names || value !== undefined) out(`${shown(value)}\n`);
    }
  } catch (error) {
    if (error instanceof SyntaxError) {
      if (error.message.includes('sourceType: module')) return { what: 'import and export statements' };
      const { pos = 0 } = error as SyntaxError & { pos?: number };
      err(`${file}:${lineAt(script, pos).join('\n')}\n\nSyntaxError: ${plain(error)}\n\nNode.js v${version}\n`);
      return 1;
    }
    life.fail(error);
  }
  life.holds(-1);
  return yield* life.over.wait();
}

/** Removes the position that acorn appends to the message. */
const plain = ({ message }: SyntaxError): string => message.replace(/ \(\d+:\d+\)$/, '');

/** Parses a required file. A syntax error is thrown as one that the script can catch. */
function fileIn(text: string, path: string): Program {
  try {
    return parse(text, options);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw failure('SyntaxError', `${plain(error)} in ${path}`);
  }
}

const SEGMENTATION_FAULT = 139;
const MAX_TASKS = 10_000;
const MOST_OPERATORS = 300;
const MOST_BRACKETS = 60;

/** Whether the script is nested so deeply that parsing it would overflow the host's stack. */
function isTooLong(script: string): boolean {
  let depth = 0;
  let operators = 0;
  const plain = script.replace(/`(?:[^`\\]|\\[^])*`|'(?:[^'\\\n]|\\[^])*'|"(?:[^"\\\n]|\\[^])*"|\/\/[^\n]*/g, '');
  for (const letter of plain) {
    if ('([{'.includes(letter)) depth++;
    if (')]}'.includes(letter)) depth--;
    if (';{},'.includes(letter)) operators = 0;
    else if ('+-*/%&|?!~<>=.('.includes(letter)) operators++;
    if (depth > MOST_BRACKETS || operators > MOST_OPERATORS) return true;
  }
  return false;
}

/** Tracks a script's pending work and decides when it exits. */
class Life {
  readonly over = new Future<number | NotPlayed>();
  readonly interpreter: Interpreter;
  /** The script's `process` object. */
  process: Value;
  private held = 0;
  private tasks = 0;
  private readonly call: ProgramCall;
  private readonly tell: (value: Value, at: number) => void;

  constructor(call: ProgramCall, tell: (value: Value, at: number) => void) {
    this.call = call;
    this.tell = tell;
    const meter = new ScriptMeter<Scope>(call.io, (scopes) => weightOf(Scope.valuesOf(scopes)));
    this.interpreter = new Interpreter((run) => this.spawn(run), meter);
  }

  holds(more: number): void {
    this.held += more;
    if (this.held === 0) this.over.resolve(numberOf(memberOf(this.process, 'exitCode')) & 255);
  }

  spawn(run: Run<void>): void {
    if (this.over.ready) return;
    if (this.tasks >= MAX_TASKS) {
      this.call.err(`FATAL ERROR: ${limitMessage('too many pending promises and timers', `${MAX_TASKS} at once`)}\n`);
      return this.over.resolve(1);
    }
    this.tasks++;
    this.holds(1);
    this.call.io.processes.start('', this.beside(run), () => {});
  }

  private *beside(run: Run<void>): ProgramMain {
    try {
      yield* run;
    } catch (error) {
      this.fail(error);
    }
    this.tasks--;
    this.holds(-1);
    return 0;
  }

  fail(error: unknown): void {
    if (error instanceof Exit) this.over.resolve(error.code);
    else if (error instanceof Beyond) this.over.resolve({ what: error.message });
    else if (error instanceof Thrown) {
      try {
        this.tell(error.value, this.interpreter.at);
      } catch (tooLarge) {
        return this.fail(tooLarge);
      }
      this.over.resolve(1);
    } else if (error instanceof RangeError) this.fail(failure('RangeError', 'Maximum call stack size exceeded'));
    else {
      this.call.io.outlive(error);
      this.call.err('Segmentation fault\n');
      this.over.resolve(SEGMENTATION_FAULT);
    }
  }
}

/** Returns the line number, the line, and a caret under the offset. */
function lineAt(script: string, at: number): readonly string[] {
  const before = script.slice(0, at).split('\n');
  return [String(before.length), script.split('\n')[before.length - 1] ?? '', `${' '.repeat(before.at(-1)!.length)}^`];
}

function told(value: Value, script: string, file: string, at: number): string {
  const [line, text, mark] = lineAt(script, at);
  const place = `${file}:${line}:${mark.length}`;
  const isError = value instanceof Thing && value.title.endsWith('Error');
  return `${file}:${line}\n${text}\n${mark}\n\n${isError ? `${textOf(value)}\n    at ${place}` : `Uncaught ${shown(value, true)}`}`;
}

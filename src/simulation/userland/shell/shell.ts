import { LimitError, limitMessage } from '../../apimachinery/limit-error.ts';
import { type Process, Signal } from '../../engine/index.ts';
import { shellModule } from '../lazy.ts';
import { Forks } from './forks.ts';
import { Jobs } from './jobs.ts';
import { Leave } from './leave.ts';
import { reportLimit } from './limits.ts';
import { Memory } from './memory.ts';
import type { Input, Output, Streams } from './streams.ts';
import { ashText, bashText, type Command, type List, SyntaxProblem, type Word } from './syntax.ts';
import { Variables } from './variables.ts';
import type { Files, Job, World } from './world.ts';
import { normal } from './world.ts';

/** The maximum function nesting depth, which stands in for a real shell's stack limit. */
const MAX_DEPTH = 100;
const SEGMENTATION_FAULT = 139;
/** How many consecutive commands can run before they start to take virtual time. */
const FREE_COMMANDS = 200;

/** What the shells of a container or of a terminal share. */
interface Common {
  readonly world: World;
  readonly memory: Memory;
  readonly forks: Forks;
  /** Tracks how much work has been done since the shell last waited. */
  sinceUs: number;
  commands: number;
  slices: number;
}

/**
 * A shell's state and script execution. Containers and the page's terminal use the same class with different Worlds.
 * Source: POSIX 2017 Shell Command Language, busybox 1.36 shell/ash.c and bash(1) (behavior only). Differs: in every
 * image, `sh` supports what busybox ash and bash have in common. Outside containers, files are
 * executable without `chmod`. Commands take no virtual time, except in long sequences.
 */
export class Shell {
  variables = new Variables();
  functions = new Map<string, Command>();
  /** The positional parameters, starting with `$1`. */
  arguments: readonly string[] = [];
  /** `$0`. */
  name: string;
  status = 0;
  folder = '/';
  /** The enabled `set` options by letter, and `pipefail`. */
  options = new Set<string>();
  aliases = new Map<string, string>();
  traps = new Map<string, string>();
  readonly jobs = new Jobs(this);
  /** Notified when a job exits or a signal arrives. */
  readonly bell = new Signal();
  /** Signals whose traps haven't run yet. */
  readonly heard: string[] = [];
  /** The current line number in the script. */
  line = 1;
  /** The exit codes of the last pipeline's commands. */
  pipeCodes: readonly number[] = [];
  /** Nonzero inside a context where `set -e` ignores failures. */
  lenient = 0;
  depth = 0;
  /** The number of enclosing shells that were started by programs. */
  nesting = 0;
  /** The name of the running function. */
  functionName: string | undefined;
  pid = 1;
  /** The leader of the process group that this shell's jobs join. */
  groupLeader: Job | undefined;
  isBash: boolean;
  /** False for an interactive shell. */
  isScript = true;
  /** True for the outermost shell, which receives its container's signals. */
  isTop = true;
  /** True if the next program replaces this shell, as with `exec`. */
  isReplaced = false;
  private handed = new Map<string, string>();
  private evalDepth = 0;
  private countedBytes = 0;
  private readonly common: Common;

  constructor(world: World, name = 'sh', common?: Common) {
    this.name = name;
    this.isBash = name.endsWith('bash');
    this.common = common ?? {
      world,
      memory: new Memory((bytes) => world.hold(bytes)),
      forks: new Forks(),
      sinceUs: -1,
      commands: 0,
      slices: 0,
    };
  }

  get world(): World {
    return this.common.world;
  }

  get memory(): Memory {
    return this.common.memory;
  }

  get forks(): Forks {
    return this.common.forks;
  }

  get ifs(): string {
    return this.variables.get('IFS') ?? ' \t\n';
  }

  /** The separator between arguments in `"$*"`. */
  get separator(): string {
    return this.ifs.slice(0, 1);
  }

  get files(): Files {
    const { files } = this.world;
    if (this.handed.size === 0) return files;
    return Object.assign(Object.create(files) as Files, {
      read: (path: string) => this.handed.get(path) ?? files.read(path),
    });
  }

  path(name: string): string {
    return normal(name, this.folder);
  }

  /** Returns the prefix for error messages: `sh: `, `bash: line 3: `, or for a builtin `sh: cd: line 0: `. */
  prefix(builtin = ''): string {
    if (this.world.hasDash && !this.isBash) return `${this.name}: ${this.line}: ${builtin && `${builtin}: `}`;
    const isFile = this.name.includes('/') && !/^\/(usr\/)?bin\//.test(this.name);
    const place = this.isScript && (this.isBash || isFile) ? `line ${this.line}: ` : '';
    if (builtin === '') return `${this.name}: ${place}`;
    if (this.isBash) return `${this.name}: ${place}${builtin}: `;
    return `${this.name}: ${builtin}: ${this.isScript ? place || 'line 0: ' : ''}`;
  }

  /** Creates a subshell. Its changes don't affect this shell. */
  fork(): Shell {
    const inner = new Shell(this.world, this.name, this.common);
    inner.variables = this.variables.copy();
    inner.functions = new Map(this.functions);
    inner.aliases = this.aliases;
    inner.options = new Set(this.options);
    const { folder, status, line, lenient, depth, nesting, isBash, isScript, handed } = this;
    Object.assign(inner, { folder, status, line, lenient, depth, nesting, isBash, isScript, handed, isTop: false });
    inner.arguments = this.arguments;
    inner.groupLeader = this.groupLeader;
    inner.evalDepth = this.evalDepth;
    return inner;
  }

  value(name: string, index?: string): string | undefined {
    const found = this.variables.get(name, index);
    if (found !== undefined) return found;
    if (/^[0-9]+$/.test(name)) return name === '0' ? this.name : this.arguments[Number(name) - 1];
    return special[name]?.(this);
  }

  /** Accounts for the change in its variables' memory since the last call. */
  *settle(): Process<void> {
    const more = this.variables.bytes - this.countedBytes;
    this.countedBytes = this.variables.bytes;
    yield* this.memory.take(more);
  }

  /** Advances virtual time after many instantaneous commands, so that an infinite loop can't stop the clock. */
  *tick(): Process<void> {
    const { common } = this;
    const nowUs = common.world.nowUs();
    if (nowUs !== common.sinceUs) {
      common.sinceUs = nowUs;
      common.commands = 0;
      common.slices = 0;
    }
    const isLong = common.slices > 30;
    if (++common.commands < (isLong ? FREE_COMMANDS / 10 : FREE_COMMANDS)) return;
    common.commands = 0;
    yield* this.rest();
  }

  /** Uses a slice of CPU time. Slices get longer while the shell stays busy, so a busy loop needs fewer events. */
  *rest(): Process<void> {
    const { common } = this;
    common.slices++;
    yield common.world.work(common.slices > 30 ? 200_000 : common.slices > 10 ? 10_000 : 1_000);
    common.sinceUs = common.world.nowUs();
  }

  /** Runs a script and then exits the shell. Returns the exit code. */
  *script(script: string | Input, streams: Streams): Process<number> {
    const { runLines } = yield* shellModule.load();
    const commands = typeof script === 'string' ? this.run(script, streams) : runLines(this, script, streams);
    let code = yield* this.trappingInterrupts(this.guarded(commands, streams.err), streams);
    if (this.traps.has('EXIT')) code = yield* this.atExit(code, streams);
    this.variables.bytes = 0;
    yield* this.settle();
    return code;
  }

  /** Sends Ctrl-C to the script's trap for SIGINT, once it has set one. */
  private *trappingInterrupts(run: Process<number>, { input }: Streams): Process<number> {
    const stdin = input.isTerminal ? this.world.stdin : undefined;
    const release = stdin?.onInterrupt(() => this.traps.has('INT') && (this.hear('INT'), true));
    try {
      return yield* run;
    } finally {
      release?.();
    }
  }

  private *atExit(code: number, streams: Streams): Process<number> {
    const action = this.traps.get('EXIT')!;
    this.traps.delete('EXIT');
    this.status = code;
    try {
      yield* this.run(action, streams);
    } catch (leave) {
      if (!(leave instanceof Leave)) throw leave;
      if (leave.kind === 'exit') return leave.code;
    }
    return code;
  }

  /** Returns the exit code of a subshell's process, including when it ends with `exit`. */
  *guarded(run: Process<number>, err: Output): Process<number> {
    try {
      return yield* this.outlived(run, err);
    } catch (leave) {
      if (leave instanceof Leave) return leave.code;
      throw leave;
    }
  }

  /**
   * Returns a process's exit code. An unexpected exception, from a bug or an exhausted resource, is reported as a
   * segmentation fault.
   */
  *outlived(run: Process<number>, err: Output): Process<number> {
    try {
      return yield* run;
    } catch (thrown) {
      if (thrown instanceof Leave) throw thrown;
      if (thrown instanceof LimitError) return reportLimit(thrown, this.name, err);
      this.world.outlive(thrown);
      err('Segmentation fault\n');
      return SEGMENTATION_FAULT;
    }
  }

  /** Runs text in the current shell, for `eval`, `.` and traps. */
  *run(text: string, streams: Streams): Process<number> {
    const { parseScript, runList } = yield* shellModule.load();
    const parsed = parseScript(text, this.isBash);
    if (!(parsed instanceof SyntaxProblem)) return yield* runList(this, parsed, streams);
    // The end of the script also ends an unterminated here-document.
    if (parsed.document !== undefined) return yield* this.run(`${text}\n${parsed.document}`, streams);
    // A shell reads a script line by line, so the commands before the syntax error still run.
    yield* runList(this, parsed.before, streams);
    this.complain(parsed, text, streams.err);
    return (this.status = 2);
  }

  /** Runs the text of `eval` or `.`. Throws LimitError if such calls are nested too deeply. */
  *runNested(text: string, streams: Streams): Process<number> {
    if (this.evalDepth >= MAX_DEPTH)
      throw new LimitError('maximum eval and source nesting level exceeded', `${MAX_DEPTH} nested calls`);
    this.evalDepth++;
    try {
      return yield* this.run(text, streams);
    } finally {
      this.evalDepth--;
    }
  }

  private complain(problem: SyntaxProblem, text: string, err: Output): void {
    if (!this.isBash) return err(`${this.name}: ${ashText(problem)}\n`);
    const place = this.isScript
      ? `${this.name}: -c: line ${problem.line + Number(problem.token === '')}: `
      : this.prefix();
    err(`${place}${bashText(problem)}\n`);
    if (this.isScript && /near/.test(bashText(problem)))
      err(`${place}\`${text.split('\n')[problem.line - 1] ?? ''}'\n`);
  }

  /** Runs commands and returns their output, without trailing newlines unless `isWhole` is set. */
  *capture(body: List, streams: Streams, isWhole = false): Process<string> {
    const { runList } = yield* shellModule.load();
    let text = '';
    let countedBytes = 0;
    const { memory } = this;
    const out: Output = Object.assign((more: string): void => void (text += more), {
      room: function* (): Process<void> {
        const more = text.length - countedBytes;
        countedBytes = text.length;
        yield* memory.take(more);
      },
    });
    const inner = this.fork();
    this.status = yield* inner.guarded(
      runList(inner, withReader(body), { ...streams, out, toTerminal: false }),
      streams.err,
    );
    yield* memory.take(-countedBytes);
    return isWhole ? text : text.replace(/\n+$/, '');
  }

  /** Makes text readable as a file, for `<(…)`. Returns its path. */
  hand(text: string): string {
    const path = `/dev/fd/${63 - this.handed.size}`;
    this.handed.set(path, text);
    return path;
  }

  /** Calls a function with its own arguments and local variables. */
  *callFunction(
    body: Command,
    words: readonly string[],
    streams: Streams,
    run: (body: Command) => Process<number>,
  ): Process<number> {
    if (this.depth >= MAX_DEPTH) {
      const problem = limitMessage('maximum function nesting level exceeded', `${MAX_DEPTH} nested calls`);
      streams.err(`${this.prefix()}${words[0]}: ${problem}\n`);
      throw new Leave('exit', SEGMENTATION_FAULT);
    }
    const { arguments: before, functionName } = this;
    this.depth++;
    [this.functionName] = words;
    this.arguments = words.slice(1);
    this.variables.enter();
    try {
      return yield* run(body);
    } catch (leave) {
      if (leave instanceof Leave && leave.kind === 'return') return leave.code;
      throw leave;
    } finally {
      this.variables.leave();
      this.arguments = before;
      this.functionName = functionName;
      this.depth--;
    }
  }

  /** Queues a signal that has a trap. */
  hear(signal: string): void {
    this.heard.push(signal);
    this.bell.notify();
  }

  /** Runs the traps of the pending signals. */
  *answerSignals(streams: Streams): Process<void> {
    while (this.heard.length > 0) {
      const { status } = this;
      yield* this.run(this.traps.get(this.heard.shift()!) ?? '', streams);
      this.status = status;
    }
  }
}

/** `$(< file)` reads the file as `cat` would. */
function withReader(body: List): List {
  const [step] = body;
  const command = body.length === 1 && step.pipeline.commands.length === 1 ? step.pipeline.commands[0] : undefined;
  if (command?.kind !== 'simple' || command.words.length + command.assignments.length > 0) return body;
  if (command.redirects.length !== 1 || command.redirects[0].operator !== '<') return body;
  const cat: Word = [{ kind: 'text', text: 'cat', quoted: false }];
  return [{ ...step, pipeline: { ...step.pipeline, commands: [{ ...command, words: [cat] }] } }];
}

const EPOCH_S = 1_735_689_600;
const seconds = ({ world }: Shell): number => Math.floor(world.nowUs() / 1_000_000);

const special: Readonly<Record<string, ((shell: Shell) => string | undefined) | undefined>> = {
  '?': ({ status }) => String(status),
  '#': (shell) => String(shell.arguments.length),
  '@': (shell) => shell.arguments.join(' '),
  '*': (shell) => shell.arguments.join(shell.separator),
  $: ({ pid }) => String(pid),
  '!': ({ jobs }) => (jobs.last === undefined ? undefined : String(jobs.last)),
  '-': ({ options }) => [...options].filter((one) => one.length === 1).join(''),
  PWD: ({ folder }) => folder,
  RANDOM: ({ world }) => String(world.random(32_768)),
  SECONDS: (shell) => String(seconds(shell)),
  EPOCHSECONDS: (shell) => String(EPOCH_S + seconds(shell)),
  LINENO: ({ line }) => String(line),
  PPID: () => '0',
  OPTIND: () => '1',
  FUNCNAME: ({ functionName }) => functionName,
  BASH_VERSION: ({ isBash }) => (isBash ? '5.2.37(1)-release' : undefined),
};

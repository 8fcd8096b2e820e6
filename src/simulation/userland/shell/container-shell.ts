import type { ProgramInput, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import { toolOf } from '../images/find.ts';
import { shellModule } from '../lazy.ts';
import { commandFile, DEFAULT_PATH, execProblem } from './command-file.ts';
import { ContainerWorld } from './container-world.ts';
import { runInForeground } from './foreground.ts';
import { Shell } from './shell.ts';
import { runProgram, runTool } from './run-program.ts';
import { type Input, type Output, type Streams, TextInput } from './streams.ts';
import { baseName, normal } from './world.ts';

const INTERRUPT = '\x03';
/** containerd's maximum log line length. */
const MOST_IN_LINE = 16_384;
/** The exit code that tells the runtime that a command doesn't exist. */
const NOT_THERE = -1;
/** runc's exit code when the kernel refuses to run a file. */
const EXEC_FAILED = 255;
/** Tools without a handler for SIGINT, which Linux therefore doesn't send to them if they have PID 1. */
const WITHOUT_HANDLER = /^(sleep|tail|cat|yes)$/;

/**
 * Runs a command in a container, as its first process or an additional one. Returns -1 if the program doesn't exist.
 */
export function* runInContainer(io: ProgramIo, words: readonly string[], find = toolOf): ProgramMain {
  const lines = lineOutput(io.print);
  const out: Output = io.write ?? lines;
  const err = io.spec.leniency?.misroutesStderr ? out : (io.writeError ?? out);
  const first = io.firstPrint === undefined ? out : lineOutput(io.firstPrint);
  let shutdown: Parameters<ProgramIo['onTerminate']>[0];
  const onTerminate: ProgramIo['onTerminate'] = (what) => io.onTerminate((shutdown = what));
  const world = new ContainerWorld(io.stdin?.tty ? { ...io, onTerminate } : io, find, first);
  if (!io.isFirst && !io.isProbe) world.markTyped();
  const shell = new Shell(world);
  shell.isReplaced = true;
  shell.folder = normal(io.spec.workingDir ?? '/', '/');
  for (const [name, value] of environmentOf(io)) shell.variables.declare(name, { exported: true }, value);
  const input = io.stdin ? inputOf(io.stdin, io.isFirst) : new TextInput('');
  const streams: Streams = { input, out, err, toTerminal: io.stdin?.tty === true };
  if (io.stdin) {
    const { interact } = yield* shellModule.load();
    world.interact = (inner, own) => (world.markTyped(), interact(inner, own, io.stdin!, io.user));
  }
  const [name = ''] = words;
  const file = commandFile(io, name);
  const tool = file === undefined ? world.find(name) : undefined;
  const isFile = file !== undefined || (name.includes('/') && io.files.read(shell.path(name)) !== undefined);
  if (!tool && !isFile) return NOT_THERE;
  const problem = file === undefined ? undefined : execProblem(world, file);
  if (problem !== undefined) return (err(`exec ${name.includes('/') ? name : file}: ${problem}\n`), EXEC_FAILED);
  const called = file === undefined || name.includes('/') ? words : [file, ...words.slice(1)];
  const program = shell.guarded(tool ? runTool(tool, words, streams, shell) : runProgram(shell, called, streams), err);
  const onInterrupt = (): number | undefined => {
    if (io.isFirst) explainFirstProcess(io.stdin!, baseName(name));
    // A server shuts down as it does for SIGTERM.
    return shutdown?.exitCode === 0 ? (shutdown.heard?.(), 0) : undefined;
  };
  const code = yield* world.stdin ? runInForeground(world, world.stdin, program, { onInterrupt }) : program;
  lines('');
  return code;
}

/** Differs: with a TTY, Ctrl+C ends a container's main process even if it has no handler for SIGINT. */
function explainFirstProcess({ echo }: ProgramInput, name: string): void {
  if (WITHOUT_HANDLER.test(name))
    echo(`${kubeglassNote(`in a real container, ${name} ignores Ctrl+C when it's the main process (PID 1).`)}\r\n`);
}

function environmentOf({ spec }: ProgramIo): Map<string, string> {
  const variables = new Map([
    ['PATH', DEFAULT_PATH],
    ['HOSTNAME', spec.podName],
  ]);
  for (const { name, value } of spec.env) variables.set(name, value);
  if (!variables.has('HOME')) variables.set('HOME', '/root');
  return variables;
}

/** Buffers output into whole lines. Writing an empty string flushes the rest. */
function lineOutput(print: (line: string) => void): Output {
  let open = '';
  return (text) => {
    const lines = (open + text).split('\n');
    open = lines.pop()!;
    for (const line of lines) print(line);
    // The runtime splits lines that are too long.
    for (; open.length > MOST_IN_LINE; open = open.slice(MOST_IN_LINE)) print(open.slice(0, MOST_IN_LINE));
    if (text !== '' || open === '') return;
    print(open);
    open = '';
  };
}

const inputOf = (stdin: ProgramInput, isFirst: boolean): Input => ({
  isTerminal: stdin.tty,
  isOpen: stdin.tty || isFirst,
  *line(): Process<string | undefined> {
    const line = yield* stdin.line() as Process<string | undefined>;
    return stdin.tty && line?.endsWith(INTERRUPT) ? undefined : line;
  },
});

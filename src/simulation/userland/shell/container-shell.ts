import type { ProgramInput, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { toolOf } from '../images/find.ts';
import { shellModule } from '../lazy.ts';
import { ContainerWorld } from './container-world.ts';
import { Shell } from './shell.ts';
import { runProgram, runTool } from './run-program.ts';
import { type Input, type Output, type Streams, TextInput } from './streams.ts';
import { normal } from './world.ts';

const INTERRUPT = '\x03';
/** containerd's maximum log line length. */
const MOST_IN_LINE = 16_384;
/** The exit code that tells the runtime that a command doesn't exist. */
const NOT_THERE = -1;

/**
 * Runs a command in a container, as its first process or an additional one. Returns -1 if the program doesn't exist.
 */
export function* runInContainer(io: ProgramIo, words: readonly string[], find = toolOf): ProgramMain {
  const lines = lineOutput(io.print);
  const out: Output = io.write ?? lines;
  const first = io.firstPrint === undefined ? out : lineOutput(io.firstPrint);
  const world = new ContainerWorld(io, find, first);
  const shell = new Shell(world);
  shell.isReplaced = true;
  shell.folder = normal(io.spec.workingDir ?? '/', '/');
  for (const [name, value] of environmentOf(io)) shell.variables.declare(name, { exported: true }, value);
  const input = io.stdin ? inputOf(io.stdin, io.isFirst) : new TextInput('');
  const streams: Streams = { input, out, err: out, toTerminal: io.stdin?.tty === true };
  if (io.stdin) {
    const { interact } = yield* shellModule.load();
    world.interact = (inner, own) => interact(inner, own, io.stdin!, io.user);
  }
  const [name = ''] = words;
  const tool = world.find(name);
  const isFile = name.includes('/') && io.files.read(shell.path(name)) !== undefined;
  if (!tool && !isFile) return NOT_THERE;
  const code = yield* shell.guarded(
    tool ? runTool(tool, words, streams, shell) : runProgram(shell, words, streams),
    out,
  );
  lines('');
  return code;
}

function environmentOf({ spec }: ProgramIo): Map<string, string> {
  const variables = new Map([
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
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
    return line?.endsWith(INTERRUPT) ? undefined : line;
  },
});

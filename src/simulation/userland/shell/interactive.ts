import type { ProgramInput } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { Leave } from './leave.ts';
import { parseScript } from './parser.ts';
import type { Shell } from './shell.ts';
import type { Streams } from './streams.ts';
import { SyntaxProblem } from './syntax.ts';

const INTERRUPT = '\x03';
const INTERRUPTED = 130;

/** Runs an interactive shell, reading commands from a terminal until end of input or `exit`. */
export function* interact(shell: Shell, streams: Streams, stdin: ProgramInput, user: string): Process<number> {
  shell.isScript = false;
  let before = '';
  /** True after Ctrl-C interrupted a command, while the interrupted input line is still unread. */
  let isCut = false;
  for (;;) {
    streams.out(before === '' ? promptOf(shell, user) : '> ');
    let line = yield* stdin.line() as Process<string | undefined>;
    if (isCut && line?.endsWith(INTERRUPT)) line = yield* stdin.line() as Process<string | undefined>;
    isCut = false;
    if (line === undefined) return shell.status;
    if (line.endsWith(INTERRUPT)) {
      before = '';
      continue;
    }
    const text = before + line;
    const parsed = parseScript(text, shell.isBash);
    before = parsed instanceof SyntaxProblem && parsed.unfinished ? text : '';
    if (before !== '') continue;
    const ended = yield* typed(shell, text, streams, stdin);
    if (ended === 'interrupted') isCut = true;
    else if (ended !== undefined) return ended;
  }
}

/** Runs a line. Returns the exit code if it ran `exit`. */
function* typed(
  shell: Shell,
  text: string,
  streams: Streams,
  stdin: ProgramInput,
): Process<number | 'interrupted' | undefined> {
  let ended: number | undefined;
  const run = function* (): Process<number> {
    try {
      return yield* shell.outlived(shell.run(text, { ...streams }), streams.err);
    } catch (leave) {
      if (!(leave instanceof Leave)) throw leave;
      if (leave.kind === 'exit') ended = leave.code;
      return (shell.status = leave.code);
    }
  };
  const job = shell.world.spawn('', run());
  const watch = shell.world.spawn(
    '',
    (function* (): Process<number> {
      yield* stdin.interrupted() as Process<void>;
      job.stop(INTERRUPTED);
      return 0;
    })(),
  );
  try {
    const code = yield* job.done.wait();
    if (code !== INTERRUPTED || !watch.done.ready) return ended;
    shell.status = INTERRUPTED;
    return 'interrupted';
  } finally {
    watch.stop(0);
    if (!job.done.ready) job.stop(INTERRUPTED);
  }
}

/** `/ # `, `root@web-0:/tmp# `, `/ $ `. */
function promptOf(shell: Shell, user: string): string {
  const isRoot = user === 'root' || user === '0';
  const home = shell.variables.get('HOME') ?? '/root';
  const folder = shell.folder === home ? '~' : shell.folder;
  if (!shell.isBash) return `${folder} ${isRoot ? '#' : '$'} `;
  const name = isRoot ? 'root' : /^\d+$/.test(user) ? 'I have no name!' : user;
  return `${name}@${shell.world.hostname}:${folder}${isRoot ? '#' : '$'} `;
}

import { type Process, Signal } from '../../engine/index.ts';
import type { Memory } from './memory.ts';
import type { Shell } from './shell.ts';
import type { Input, Output, Streams } from './streams.ts';
import type { Command } from './syntax.ts';
import type { Job } from './world.ts';

const BROKEN_PIPE = 141;
const KILLED = 137;

/**
 * Runs a pipeline's commands concurrently, each in a subshell that reads the previous one's output. Returns the last
 * one's exit code.
 */
export function* runPipe(
  shell: Shell,
  commands: readonly Command[],
  streams: Streams,
  run: (shell: Shell, command: Command, streams: Streams) => Process<number>,
): Process<number> {
  const { world, forks } = shell;
  forks.check(commands.length, shell, streams.err);
  const pipes = commands.slice(1).map(() => new Pipe(shell.memory));
  const running: Job[] = commands.map((command, i) => {
    const inner = shell.fork();
    const [before, after] = [pipes[i - 1], pipes[i]];
    const own: Streams = {
      ...streams,
      input: before ?? streams.input,
      ...(after ? { out: after.write, toTerminal: false } : {}),
    };
    const process = function* (): Process<number> {
      try {
        return yield* inner.guarded(run(inner, command, own), own.err);
      } finally {
        after?.end();
        before?.leave();
      }
    };
    return world.spawn('', process());
  });
  for (const job of running) forks.add(job);
  // A command that writes to a pipe with no reader gets SIGPIPE after its current write.
  pipes.forEach((pipe, i) => {
    pipe.onBroken = () =>
      void world.spawn(
        '',
        (function* (): Process<number> {
          running[i].stop(BROKEN_PIPE);
          return 0;
        })(),
      );
  });
  const codes: number[] = [];
  try {
    for (const { done } of running) codes.push(yield* done.wait());
  } finally {
    for (const job of running) if (!job.done.ready) job.stop(KILLED);
  }
  shell.pipeCodes = codes;
  if (!shell.options.has('pipefail')) return codes.at(-1)!;
  return codes.findLast((code) => code !== 0) ?? 0;
}

/** The capacity of a Linux pipe. */
const PIPE_BYTES = 65_536;

/** Connects one program's output to another's input. Each line is passed on as soon as it's complete. */
class Pipe implements Input {
  readonly isTerminal = false;
  /** Called once if the writer writes after the reader has closed the pipe. */
  onBroken: (() => void) | undefined;
  private lines: string[] = [];
  private first = 0;
  private bytes = 0;
  private open = '';
  private ended = false;
  private deaf = false;
  private keptBytes = 0;
  private readonly signal = new Signal();
  private readonly memory: Memory;

  constructor(memory: Memory) {
    this.memory = memory;
  }

  readonly write: Output = Object.assign((text: string): void => this.take(text), {
    room: function* (this: Pipe): Process<void> {
      while (this.bytes > PIPE_BYTES && !this.deaf) yield* this.signal.wait();
    }.bind(this),
  });

  private take(text: string): void {
    if (this.deaf) return this.broken();
    const pieces = (this.open + text).split('\n');
    this.open = pieces.pop()!;
    // Output without newlines is passed on in chunks.
    const isLong = this.open.length > PIPE_BYTES;
    if (pieces.length === 0 && !isLong) return;
    for (const piece of pieces) this.lines.push(`${piece}\n`);
    if (isLong) {
      this.lines.push(this.open);
      this.open = '';
    }
    this.bytes += text.length;
    this.signal.notify();
  }

  /** Closes the write end. */
  end(): void {
    if (this.open !== '') this.lines.push(this.open);
    this.open = '';
    this.ended = true;
    this.signal.notify();
  }

  /** Closes the read end. */
  leave(): void {
    this.deaf = true;
    this.lines = [];
    this.memory.give(this.keptBytes);
    this.keptBytes = 0;
    this.signal.notify();
  }

  *line(): Process<string | undefined> {
    while (this.first >= this.lines.length && !this.ended) yield* this.signal.wait();
    const line = this.lines[this.first++];
    if (this.first > 1_000 || this.first >= this.lines.length) {
      this.lines = this.lines.slice(this.first);
      this.first = 0;
    }
    if (line === undefined) return undefined;
    this.bytes -= line.length;
    if (this.bytes <= PIPE_BYTES) this.signal.notify();
    return line;
  }

  keep(bytes: number): Process<void> {
    this.keptBytes += bytes;
    return this.memory.take(bytes);
  }

  private broken(): void {
    this.onBroken?.();
    this.onBroken = undefined;
  }
}

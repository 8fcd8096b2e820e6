import type { Process } from '../../engine/index.ts';
import type { Shell } from './shell.ts';
import { Pipe, type Streams } from './streams.ts';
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

import type { ProgramIo, ProgramWait } from '../contracts/programs.ts';

/**
 * Runs a program, and releases its ports, tasks and memory when it exits or is killed. The program must get them from
 * the `io` that it's passed.
 */
export function* withOwnResources<T>(
  io: ProgramIo,
  run: (io: ProgramIo) => Generator<ProgramWait, T, unknown>,
): Generator<ProgramWait, T, unknown> {
  const releases = new Set<() => void>();
  try {
    return yield* run(tracked(io, releases));
  } finally {
    for (const release of releases) release();
  }
}

/** Returns an `io` that keeps a function in `releases` for each resource in use. */
function tracked(io: ProgramIo, releases: Set<() => void>): ProgramIo {
  const isShared = io.spec.leniency?.ignoresCgroups;
  const hold = isShared ? io.useMemory : io.allocate();
  const freeMemory = (): void => hold(0);
  return {
    ...io,
    listen(listener) {
      const close = io.listen(listener);
      if (!close) return close;
      releases.add(close);
      return () => {
        if (releases.delete(close)) close();
      };
    },
    useMemory(bytes) {
      if (!isShared || !io.isFirst) releases.add(freeMemory);
      hold(bytes);
    },
    processes: {
      ...io.processes,
      start(command, main, ended) {
        const stop = (): void => process.stop(0);
        const process = io.processes.start(command, main, (exitCode) => {
          releases.delete(stop);
          ended(exitCode);
        });
        releases.add(stop);
        return process;
      },
    },
  };
}

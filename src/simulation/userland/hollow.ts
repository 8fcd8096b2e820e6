import type { Listener, ProgramDescription, ProgramIo, ProgramSpec } from '../contracts/programs.ts';
import { runInContainer } from './shell/container-shell.ts';

const EXIT_AFTER = 'hollow.h1/exit-after';
const EXIT_CODE = 'hollow.h1/exit-code';

/** An upper bound on the steps that any server takes before it listens. */
const MOST_STEPS = 200;
const well: Listener = { ports: [], http: () => ({ status: 200, body: 'ok' }) };

/** A server on a hollow node. It immediately listens on all ports, is healthy, and exits on SIGTERM. */
export const pretending: ProgramDescription = {
  ports: [],
  anyPort: true,
  pretends: () => well,
  onTerminate: { exitCode: 0, afterUs: 0 },
  exec: (command, io) => runInContainer(io, command),
  memoryBytes: 16 * 1_048_576,
  cpuMillicores: 1,
};

/**
 * Returns the HTTP handler of a server that isn't really started, by running its startup silently until it listens. A
 * server without HTTP gets a handler that always returns 200.
 */
export function listenerOf(io: ProgramIo, words: readonly string[]): Listener {
  let found: Listener | undefined;
  const silent = {
    print: () => {},
    firstPrint: () => {},
    note: () => {},
    onTerminate: () => {},
    startedAtUs: -Infinity,
  };
  const listen = (server: Listener) => {
    found ??= server;
    return () => {};
  };
  const start = runInContainer({ ...io, ...silent, listen, compute: (cpuUs) => cpuUs }, words);
  for (let step = 0; step < MOST_STEPS && !found; step++) {
    const { done, value } = start.next();
    // Stop if the program waits for anything but time, because that wait would never end.
    if (done || typeof value !== 'number') break;
  }
  return found?.http ? { ports: [], http: found.http } : well;
}

/** Returns the program that annotations define for a container on a hollow node, or undefined if there are none. */
export function hollowProgram(spec: ProgramSpec): ProgramDescription | undefined {
  const after = spec.annotations[EXIT_AFTER];
  if (after === undefined) return undefined;
  const exitCode = Number(spec.annotations[EXIT_CODE] ?? '0');
  const afterUs = durationUs(after);
  return {
    ...pretending,
    main: function* () {
      yield afterUs;
      return exitCode;
    },
  };
}

/** A Go duration of one unit: `1s`, `500ms`, `2m`. */
function durationUs(text: string): number {
  const match = /^(\d+)(\.\d+)?(us|ms|s|m|h)?$/.exec(text);
  if (!match) return 0;
  const unit = { us: 1, ms: 1000, s: 1_000_000, m: 60_000_000, h: 3_600_000_000 }[match[3] ?? 's']!;
  return Math.floor(Number(`${match[1]}${match[2] ?? ''}`) * unit);
}

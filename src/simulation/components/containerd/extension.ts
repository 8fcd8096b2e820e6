import type { ProgramIo, ProgramMain, ProgramWait } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { resetCalls } from './calls.ts';
import type { Containers } from './containers.ts';
import { writeLine } from './output.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

/** Gives a running container the extension that applies to it now, in place of any other. */
export function syncExtension(containers: Containers, record: ContainerRecord): void {
  const { runtime } = containers;
  const wanted = runtime.options.programExtension?.(record.status);
  const key = wanted && JSON.stringify(wanted.settings);
  if (key === record.extension?.key || !record.process?.running) return;
  record.extension?.stop();
  record.extension = undefined;
  resetCalls(runtime, record, wanted?.settings);
  if (!wanted) return;
  const io = containers.ioOf(record, (line) => writeLine(runtime, record, line), record.process);
  const attached = wanted.attach(io, record.program);
  const tasks = attached.tasks.map((task) => runtime.kernel.actor.spawn(task as Process<void>, 0));
  const stop = (): void => {
    for (const task of tasks) task.cancel();
    io.useMemory(0);
  };
  record.extension = { key: key!, attached, stop };
  (record.onExit ??= []).push(stop);
}

/** Runs a container's program, after its extension has prepared for it. */
export function runExtended({ options }: Runtime, { status, program }: ContainerRecord, io: ProgramIo): ProgramMain {
  const extension = options.programExtension?.(status);
  return extension ? prepared(extension.prepare(io), () => program.main!(io)) : program.main!(io);
}

function* prepared(
  preparation: Generator<ProgramWait, number | undefined, unknown>,
  main: () => ProgramMain,
): ProgramMain {
  return (yield* preparation) ?? (yield* main());
}

/** Runs the command of an exec probe or a hook. An extension treats its requests as probes. */
export function runProbe(record: ContainerRecord, command: readonly string[], io: ProgramIo): ProgramMain {
  if (record.program.passesExecProbes) return checkServer(record, io);
  if (!record.extension) return record.program.exec(command, { ...io, isProbe: true });
  const request: ProgramIo['request'] = (ip, port, protocol, path, timeoutUs, secure, headers) =>
    io.request(ip, port, protocol, path, timeoutUs, secure, { ...headers, isProbe: true });
  return record.program.exec(command, { ...io, request, isProbe: true });
}

function* checkServer({ process, listeners }: ContainerRecord, io: ProgramIo): ProgramMain {
  if (listeners && !process!.hangs) return 0;
  io.print(listeners ? "the server doesn't respond" : "the server hasn't started");
  return 1;
}

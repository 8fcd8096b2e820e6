import type { PacketRequest, ProgramIo } from '../../contracts/programs.ts';
import { Actor, Future, type Process } from '../../engine/index.ts';
import { processLog } from '../../linux/index.ts';
import type { DaemonAnswer, MachineProcess } from './options.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';
import { notSimulatedNote } from '../../contracts/support.ts';

/** The packet handlers of running containers whose program is a daemon. */
const answers = new WeakMap<ContainerRecord, DaemonAnswer>();

/** Runs a program that opens its own connections as an actor alongside the container's process. Both exit together. */
export function* runDaemon(
  { options, self: { engine, machine } }: Runtime,
  name: string,
  record: ContainerRecord,
  io: ProgramIo,
): Process<number> {
  const refusal = options.daemonRefusal?.(io.spec.podNamespace);
  if (refusal) return (io.print(`${name}: ${refusal}`), 1);
  const { command, args } = record.status;
  const wrapped = options.machineProcess && (yield* options.machineProcess(name, [...command, ...args], io));
  if (typeof wrapped === 'number') return wrapped;
  if (wrapped) return yield* runMachineProcess(wrapped, record, io);
  const ended = new Future<number>();
  const program = options.daemon?.(name)?.(
    io,
    (answer) => answers.set(record, answer),
    (exitCode) => ended.resolve(exitCode),
  );
  if (!program) return refuseCopy(io, name);
  const actor = new Actor(engine, machine, name, program);
  actor.start();
  try {
    return yield* ended.wait();
  } finally {
    answers.delete(record);
    actor.crash();
    machine.actors.splice(machine.actors.indexOf(actor), 1);
  }
}

function refuseCopy(io: ProgramIo, name: string): number {
  io.note(notSimulatedNote(`another ${name} besides the cluster's own`, 'this container exits'));
  return 1;
}

/** A connection that hangs for longer than any client's timeout. */
const SILENT = { outcome: 'open', afterUs: 120_000_000 } as const;

/** Runs a container that wraps one of the machine's processes. Both exit together. */
function* runMachineProcess(
  { actor, startUpUs, health }: MachineProcess,
  record: ContainerRecord,
  io: ProgramIo,
): Process<number> {
  yield startUpUs;
  // Another container on this machine already runs the process and holds its ports.
  if (actor.state !== 'stopped') return refuseCopy(io, actor.component);
  const ended = new Future<number>();
  actor.onStop = () => ended.resolve(1);
  answers.set(record, ({ path }) =>
    actor.state === 'running'
      ? { outcome: 'open', http: health?.(actor, path) ?? { status: 200, body: 'ok' } }
      : SILENT,
  );
  const log = processLog(actor);
  // Kubernetes' components log to standard error.
  log.container = io.spec.leniency?.misroutesStderr ? io.print : (line) => io.writeError!(`${line}\n`);
  actor.start();
  try {
    return yield* ended.wait();
  } finally {
    log.container = undefined;
    answers.delete(record);
    actor.onStop = undefined;
    actor.crash();
  }
}

/** Passes a packet to the container's daemon. Connections are refused until the daemon listens. */
export const askDaemon = (record: ContainerRecord, packet: PacketRequest): ReturnType<DaemonAnswer> =>
  answers.get(record)?.(packet) ?? { outcome: 'refused' };

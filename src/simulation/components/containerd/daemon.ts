import type { PacketRequest, ProgramIo } from '../../contracts/programs.ts';
import { studentOf } from '../../contracts/students.ts';
import { Actor, Future, type Process } from '../../engine/index.ts';
import { processLog } from '../../linux/index.ts';
import type { DaemonAnswer } from './options.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

/** What answers for containers whose program is a daemon, while it runs. */
const answers = new WeakMap<ContainerRecord, DaemonAnswer>();

/** Runs a program that has connections of its own as an actor beside the container's process; both end together. */
export function* runDaemon(
  { options, self: { engine, machine } }: Runtime,
  name: string,
  record: ContainerRecord,
  io: ProgramIo,
): Process<number> {
  // These programs have their component's identity, or take its place in the cluster.
  if (studentOf(io.spec.podNamespace))
    return (io.print(`${name}: only the teacher can run a cluster component in a class`), 1);
  const { command, args } = record.status;
  const resident = options.resident && (yield* options.resident(name, [...command, ...args], io));
  if (typeof resident === 'number') return resident;
  if (resident) return yield* runResident(resident.actor, record, resident.startUpUs, io);
  const ended = new Future<number>();
  const program = options.daemon?.(name)?.(
    io,
    (answer) => answers.set(record, answer),
    (exitCode) => ended.resolve(exitCode),
  );
  if (!program) return 1;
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

/** Longer than anybody waits. */
const SILENT = { outcome: 'open', afterUs: 120_000_000 } as const;

/** A container that holds a process of the machine: both end together. */
function* runResident(actor: Actor, record: ContainerRecord, startUpUs: number, io: ProgramIo): Process<number> {
  yield startUpUs;
  // Another container of this machine has it, and its ports.
  if (actor.state !== 'stopped') return 1;
  const ended = new Future<number>();
  actor.onStop = () => ended.resolve(1);
  answers.set(record, () =>
    actor.state === 'running' ? { outcome: 'open', http: { status: 200, body: 'ok' } } : SILENT,
  );
  const log = processLog(actor);
  log.container = io.print;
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

/** Until it listens its ports are closed. */
export const askDaemon = (record: ContainerRecord, packet: PacketRequest): ReturnType<DaemonAnswer> =>
  answers.get(record)?.(packet) ?? { outcome: 'refused' };

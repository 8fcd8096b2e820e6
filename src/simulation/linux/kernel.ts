import { Actor, type CallContext, type Engine, type Machine, type Process } from '../engine/index.ts';
import { Cgroups } from './cgroups.ts';
import { CpuAccount, Processors } from './cpu.ts';
import { Netfilter } from './netfilter.ts';
import { hostAddress } from './host-address.ts';
import { NetworkNamespace, NetworkNamespaces } from './network-namespace.ts';
import { isPublicAddress } from './public-address.ts';
import { outOfMemoryVictim } from './out-of-memory.ts';
import { LinuxProcess, type ProcessOptions, type Signal } from './process.ts';
import { LOOPBACK, type Packet, Routing, served } from './routing.ts';

export const LINUX = 'linux';
/** Memory that the machine's own daemons use. */
export const DAEMONS_BYTES = 400 * 1_048_576;
const CORE_MILLICORES = 1_000;
const SPARED_BYTES = 50 * 1_048_576;
/** A process touches what it asked for little by little. */
const RECLAIM_AFTER_US = 100_000;

/**
 * The kernel of a machine: what lives as long as the power is on, whichever daemon crashes. Container processes belong
 * to it, not to containerd, so they outlive containerd as they do behind their shims.
 */
export class Kernel {
  readonly processes = new Map<number, LinuxProcess>();
  readonly namespaces = new NetworkNamespaces();
  /** The machine's own network: of daemons, and of pods that ask for it. */
  readonly host = new NetworkNamespace('');
  readonly routing: Routing;
  readonly netfilter = new Netfilter();
  readonly cgroups = new Cgroups();
  readonly processors: Processors;
  readonly bootedAtUs: number;
  memoryBytes = 8 * 1_073_741_824;
  /** Memory that somebody took who is no part of Kubernetes. */
  ballastBytes = 0;
  /** Told when that is more than before. */
  onBallast: (() => void) | undefined;
  /** Told of each process that had to die since the machine had no memory left. */
  onOutOfMemory: ((victim: LinuxProcess) => void) | undefined;
  /** It stands for the Internet: all public addresses are its own. */
  isOutside = false;
  private takenBytes = DAEMONS_BYTES;
  private isReclaiming = false;
  private nextPid = 1000;
  /** The actor that processes run as; packets to pods of this machine are sent to it. */
  readonly actor: Actor;

  constructor(actor: Actor) {
    this.actor = actor;
    this.bootedAtUs = actor.engine.nowUs;
    this.host.address = hostAddress(actor.machine.name);
    this.processors = new Processors(actor.machine.millicores);
    this.routing = new Routing(
      this,
      (ip) => ownerOf(actor.engine, ip),
      (ip) => fabrics.get(actor.engine)?.(ip) ?? true,
    );
  }

  /** `startedAtUs` is earlier than now for what ran before anybody looked. */
  start(options: ProcessOptions, startedAtUs = this.actor.engine.nowUs): LinuxProcess {
    const process = new LinuxProcess(this.nextPid++, startedAtUs, options);
    this.processes.set(process.pid, process);
    const wanted = this.steadyMillicores(options);
    this.processors.steady += wanted;
    // Only an account throttles a process to its limit, or to its share of a busy machine.
    if (wanted < options.cpuMillicores || wanted >= CORE_MILLICORES) this.cpuOf(process);
    this.takeMemory(options.memoryBytes);
    this.namespaceOf(process)?.enter(process);
    const { main } = options;
    if (main) {
      process.task = this.actor.spawn(main(process));
      process.task.onDone = (code) => this.end(process, code as number);
    }
    return process;
  }

  /** Sends a signal. A process that ignores SIGTERM goes on. */
  kill(process: LinuxProcess, signal: Signal): void {
    if (!process.running) return;
    if (signal === 'SIGKILL') return this.end(process, 137);
    const { onTerminate } = process;
    if (process.terminating || onTerminate === undefined) return;
    onTerminate.heard?.();
    // It ends itself when it has done what it wants to do before.
    if (onTerminate.afterUs === Infinity) return;
    process.terminating = true;
    onTerminate.heard?.();
    if (onTerminate.afterUs === 0) this.end(process, onTerminate.exitCode);
    else this.actor.spawn(this.endLater(process, onTerminate.afterUs, onTerminate.exitCode));
  }

  /** Ends a process as if it had failed by itself. */
  crash(process: LinuxProcess, exitCode: number): void {
    this.end(process, exitCode);
  }

  /** Ends a process that took more memory than its control group may have. */
  oomKill(process: LinuxProcess): void {
    process.oomKilled = true;
    this.kill(process, 'SIGKILL');
  }

  /** A process and its volumes in memory have so much more than it began with. */
  growMemory(process: LinuxProcess, grownBytes: number): void {
    if (!process.running) return;
    const more = grownBytes - process.grownBytes;
    process.grownBytes = grownBytes;
    this.takeMemory(more);
  }

  private takeMemory(bytes: number): void {
    this.takenBytes += bytes;
    if (bytes <= 0 || this.isReclaiming || !this.isOutOfMemory()) return;
    this.isReclaiming = true;
    this.actor.spawn(this.reclaimMemory());
  }

  private isOutOfMemory(): boolean {
    return this.takenBytes + this.ballastBytes > this.memoryBytes;
  }

  /** Kills one after the other until there is enough for the rest. */
  private *reclaimMemory(): Process<void> {
    yield RECLAIM_AFTER_US;
    this.isReclaiming = false;
    while (this.isOutOfMemory()) {
      const victim = outOfMemoryVictim(this.processes.values(), this.memoryBytes);
      if (!victim) return;
      this.oomKill(victim);
      this.onOutOfMemory?.(victim);
    }
  }

  /** What the control group of a process counts. */
  cpuOf(process: LinuxProcess): CpuAccount {
    const { cpuMillicores, cpuLimitMillicores } = process.options;
    return (process.cpu ??= new CpuAccount(this.processors, process.startedAtUs, cpuMillicores, cpuLimitMillicores));
  }

  /** What a process uses without any requests, up to its limit and the machine's capacity. */
  private steadyMillicores({ cpuMillicores, cpuLimitMillicores }: ProcessOptions): number {
    return Math.min(cpuMillicores, cpuLimitMillicores || Infinity, this.processors.millicores);
  }

  /** Processor time of a process since it began. */
  usedUs({ cpu, startedAtUs, options }: LinuxProcess): number {
    const { nowUs } = this.actor.engine;
    return cpu ? cpu.usageUs(nowUs) : Math.floor(((nowUs - startedAtUs) * options.cpuMillicores) / 1_000);
  }

  /** Lets a process outside of all pods take a share of the memory, in percent, but for a little that is left to the others; 0 ends it. */
  fillMemory(percent: number): void {
    const share = Math.floor((this.memoryBytes * percent) / 100);
    this.ballastBytes = Math.max(0, Math.min(share, this.memoryBytes - this.takenBytes - SPARED_BYTES));
    this.onBallast?.();
  }

  /** Takes an ended process out of the table. */
  reap(process: LinuxProcess): void {
    this.processes.delete(process.pid);
  }

  /** What another machine or a daemon of this one sends here. */
  *receive(body: unknown, context: CallContext): Process<unknown> {
    const packet = body as Packet;
    if (packet.forwarded === true || this.routing.leadsAway(packet))
      return yield* this.routing.forward(packet, context);
    return yield* this.serve(packet);
  }

  /** Hands a packet over and takes the time that its server needs. */
  *serve(packet: Packet): Process<unknown> {
    return yield* served(this.deliver(packet));
  }

  /** Hands a packet to who listens at an address of this machine; 127.0.0.1 is its own network, as for all of its daemons. */
  deliver(packet: Packet): unknown {
    const namespace = LOOPBACK.test(packet.ip) ? this.host : this.at(packet.ip);
    return namespace ? (namespace.ask(packet) ?? { outcome: 'refused' }) : { outcome: 'no-route' };
  }

  /** The network behind an address of this machine. */
  at(ip: string): NetworkNamespace | undefined {
    if (ip === this.host.address || (this.isOutside && isPublicAddress(ip))) return this.host;
    return this.namespaces.at(ip);
  }

  private namespaceOf({ options: { namespace } }: LinuxProcess): NetworkNamespace | undefined {
    return namespace === '' ? this.host : this.namespaces.get(namespace);
  }

  private *endLater(process: LinuxProcess, afterUs: number, exitCode: number): Process<void> {
    yield afterUs;
    this.end(process, exitCode);
  }

  private end(process: LinuxProcess, exitCode: number): void {
    if (!process.running) return;
    process.exitCode = exitCode;
    process.exitedAtUs = this.actor.engine.nowUs;
    this.processors.endedUs += this.usedUs(process);
    this.processors.steady -= this.steadyMillicores(process.options);
    this.takenBytes -= process.options.memoryBytes + process.grownBytes;
    if (process.cpu) this.processors.leave(process.cpu);
    process.task?.cancel();
    process.task = undefined;
    this.namespaceOf(process)?.leave(process);
    process.notifyWatchers();
    process.options.onExit(process);
  }
}

const kernels = new WeakMap<Actor, { kernel: Kernel; starts: number }>();
/** The kernels' actors of a run, in order of their first boot: who is on the wire. */
const wires = new WeakMap<Engine, Set<Actor>>();

/** The machine of a run that stands for the Internet, made when the first packet is for it. */
const outsides = new WeakMap<Engine, () => Kernel>();

/** Says who answers at public addresses. */
export const leadOutside = (engine: Engine, outside: () => Kernel): void => void outsides.set(engine, outside);

/** Which addresses the network between the machines of a run leads to, where that is not a matter of course. */
const fabrics = new WeakMap<Engine, (ip: string) => boolean>();

/** Lets packets from machine to machine pass only when there is a way to their address, and back to their sender's. */
export const routePackets = (engine: Engine, leadsTo: (ip: string) => boolean): void =>
  void fabrics.set(engine, leadsTo);

/** The running machine that has an address, if one has. */
function ownerOf(engine: Engine, ip: string): Kernel | undefined {
  for (const actor of wires.get(engine) ?? []) {
    const entry = kernels.get(actor);
    if (actor.machine.powered && entry?.starts === actor.starts && entry.kernel.at(ip)) return entry.kernel;
  }
  return isPublicAddress(ip) ? outsides.get(engine)?.() : undefined;
}

/** The kernel that runs on a machine now, for who only looks. */
export function runningKernel({ actors, powered }: Machine): Kernel | undefined {
  const actor = actors.find(({ component }) => component === LINUX);
  const entry = actor && kernels.get(actor);
  return powered && entry && entry.starts === actor!.starts ? entry.kernel : undefined;
}

/** The kernel of a machine that has power; a new one after each boot. */
export function kernelOf(engine: Engine, machine: Machine): Kernel {
  const actor =
    machine.actors.find((candidate) => candidate.component === LINUX) ?? new Actor(engine, machine, LINUX, boot);
  actor.start();
  let entry = kernels.get(actor);
  if (entry?.starts !== actor.starts) kernels.set(actor, (entry = { kernel: new Kernel(actor), starts: actor.starts }));
  const { kernel } = entry!;
  const wire = wires.get(engine);
  if (wire) wire.add(actor);
  else wires.set(engine, new Set([actor]));
  if (!actor.services.has('packet')) actor.serve('packet', (body, context) => kernel.receive(body, context));
  return kernel;
}

/** The machine's processes are started by others; the kernel itself only waits. */
function* boot(): Process<void> {}

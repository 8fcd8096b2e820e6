import { Actor, type CallContext, type Engine, type Machine, type Process } from '../engine/index.ts';
import { CpuScheduler } from './cpu-scheduler.ts';
import type { CpuAccount, Processors } from './cpu.ts';
import { DemandProcessors } from './demand-cpu.ts';
import { Netfilter } from './netfilter.ts';
import { hostAddress } from './host-address.ts';
import { NetworkNamespace, NetworkNamespaces } from './network-namespace.ts';
import { isPublicAddress } from './public-address.ts';
import { type OomKill, outOfMemoryVictim } from './out-of-memory.ts';
import { LinuxProcess, type ProcessOptions, type Signal } from './process.ts';
import { LOOPBACK, type Packet, Routing, served } from './routing.ts';

export const LINUX = 'linux';
/** Memory that the machine's own daemons use. */
export const DAEMONS_BYTES = 400 * 1_048_576;
const KEPT_OOM_KILLS = 50;
const SPARED_BYTES = 50 * 1_048_576;
/** The delay before an OOM kill, because a process touches its allocated memory gradually. */
const RECLAIM_AFTER_US = 100_000;

/**
 * A machine's kernel, which lives while the power is on, whichever daemons crash. It owns the container processes, so
 * they survive a containerd crash as they do behind real shims.
 */
export class Kernel {
  readonly processes = new Map<number, LinuxProcess>();
  readonly namespaces = new NetworkNamespaces();
  /** The host network namespace, used by daemons and hostNetwork pods. */
  readonly host = new NetworkNamespace('');
  readonly routing: Routing;
  readonly netfilter = new Netfilter();
  processors: Processors;
  /** The latest OOM kills since it booted, oldest first. */
  oomKills: readonly OomKill[] = [];
  readonly bootedAtUs: number;
  memoryBytes = 8 * 1_073_741_824;
  /** The memory used by processes outside Kubernetes. */
  ballastBytes = 0;
  /** Called when `ballastBytes` grows. */
  onBallast: (() => void) | undefined;
  /** Called for each process that's killed because the machine is out of memory. */
  onOutOfMemory: ((victim: LinuxProcess) => void) | undefined;
  /** True for the machine that represents the internet, which owns all public addresses. */
  isOutside = false;
  /** The memory that the daemons and the processes use. */
  takenBytes = DAEMONS_BYTES;
  private isReclaiming = false;
  private nextPid = 1000;
  /** The actor that processes run as; packets to pods of this machine are sent to it. */
  readonly actor: Actor;

  constructor(actor: Actor) {
    this.actor = actor;
    this.bootedAtUs = actor.engine.nowUs;
    this.host.address = hostAddress(actor.machine.name);
    this.processors = new CpuScheduler(actor.engine, actor.machine.millicores, this.processes);
    this.routing = new Routing(
      this,
      (ip) => ownerOf(actor.engine, ip),
      (ip) => fabrics.get(actor.engine)?.(ip) ?? true,
    );
  }

  /** `startedAtUs` is in the past for processes that predate the simulation. */
  start(options: ProcessOptions, startedAtUs = this.actor.engine.nowUs): LinuxProcess {
    const process = new LinuxProcess(this.nextPid++, startedAtUs, options);
    this.processes.set(process.pid, process);
    this.processors.add(process);
    this.growMemory(process, 0);
    this.namespaceOf(process)?.enter(process);
    const { main } = options;
    if (main) {
      process.task = this.actor.spawn(main(process));
      process.task.onDone = (code) => this.end(process, code as number);
    }
    return process;
  }

  /** Sends a signal. A process that ignores SIGTERM keeps running. */
  kill(process: LinuxProcess, signal: Signal): void {
    if (!process.running) return;
    if (signal === 'SIGKILL') return this.end(process, 137);
    const { onTerminate } = process;
    if (process.terminating || onTerminate === undefined) return;
    onTerminate.heard?.();
    // The process exits by itself once it has finished shutting down.
    if (onTerminate.afterUs === Infinity) return;
    process.terminating = true;
    if (onTerminate.afterUs === 0) this.end(process, onTerminate.exitCode);
    else this.actor.spawn(this.endLater(process, onTerminate.afterUs, onTerminate.exitCode));
  }

  /** Ends a process as if it had failed by itself. */
  crash(process: LinuxProcess, exitCode: number): void {
    this.end(process, exitCode);
  }

  /** Ends a process because its cgroup, its pod's cgroup or the whole machine is out of memory. */
  oomKill(process: LinuxProcess, scope: OomKill['scope'] = 'container'): void {
    const { pid, heldBytes, options } = process;
    const { command, cgroup, oomScoreAdj } = options;
    if (process.running) {
      const kill = { atUs: this.actor.engine.nowUs, scope, pid, command, cgroup, heldBytes, oomScoreAdj };
      this.oomKills = [...this.oomKills.slice(1 - KEPT_OOM_KILLS), kill];
    }
    process.oomKilled = true;
    this.kill(process, 'SIGKILL');
  }

  /**
   * Sets how much memory a process and its memory-backed volumes want beyond the initial amount. The machine gives it no
   * more than its cgroup's limit.
   */
  growMemory(process: LinuxProcess, grownBytes: number): void {
    if (!process.running) return;
    const { options, heldBytes } = process;
    process.grownBytes = grownBytes;
    process.heldBytes = Math.min(options.memoryBytes + grownBytes, options.memoryLimitBytes || Infinity);
    this.takeMemory(process.heldBytes - heldBytes);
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

  /** OOM-kills processes one at a time until there is enough memory. */
  private *reclaimMemory(): Process<void> {
    yield RECLAIM_AFTER_US;
    this.isReclaiming = false;
    while (this.isOutOfMemory()) {
      const victim = outOfMemoryVictim(this.processes.values(), this.memoryBytes);
      if (!victim) return;
      this.oomKill(victim, 'machine');
      this.onOutOfMemory?.(victim);
    }
  }

  /** Returns a process's CPU account, creating it if needed. */
  cpuOf(process: LinuxProcess): CpuAccount {
    return this.processors.accountOf(process);
  }

  /** Shares CPU time by demand instead of by weight. Call it before the first process starts. */
  shareByDemand(): void {
    if (this.processors instanceof CpuScheduler) this.processors = new DemandProcessors(this.processors.millicores);
  }

  /** Returns a process's total CPU time. */
  usedUs({ cpu, startedAtUs, options }: LinuxProcess): number {
    const { nowUs } = this.actor.engine;
    return cpu ? cpu.usageUs(nowUs) : Math.floor(((nowUs - startedAtUs) * options.cpuMillicores) / 1_000);
  }

  /** Fills memory to a percentage with a process outside Kubernetes, leaving a small reserve. 0 ends that process. */
  fillMemory(percent: number): void {
    const share = Math.floor((this.memoryBytes * percent) / 100);
    this.ballastBytes = Math.max(0, Math.min(share, this.memoryBytes - this.takenBytes - SPARED_BYTES));
    this.onBallast?.();
  }

  /** Takes an ended process out of the table. */
  reap(process: LinuxProcess): void {
    this.processes.delete(process.pid);
  }

  /** Handles a packet from another machine or a local daemon. */
  receive(body: unknown, context: CallContext): Process<unknown> {
    const packet = body as Packet;
    const isPassing = packet.forwarded === true || this.routing.leadsAway(packet);
    return isPassing ? this.routing.forward(packet, context) : this.serve(packet);
  }

  /** Delivers a packet and waits for the server's response time. */
  *serve(packet: Packet): Process<unknown> {
    return yield* served(this.deliver(packet));
  }

  /** Delivers a packet to the listener at a local address. 127.0.0.1 means the host network namespace. */
  deliver(packet: Packet): unknown {
    const namespace = LOOPBACK.test(packet.ip) ? this.host : this.at(packet.ip);
    return namespace ? (namespace.ask(packet) ?? { outcome: 'refused' }) : { outcome: 'no-route' };
  }

  /** Returns the network namespace that owns a local address. */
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
    this.takenBytes -= process.heldBytes;
    this.processors.remove(process);
    process.task?.cancel();
    process.task = undefined;
    this.namespaceOf(process)?.leave(process);
    process.notifyWatchers();
    process.options.onExit(process);
  }
}

const kernels = new WeakMap<Actor, { kernel: Kernel; starts: number }>();
/** Each simulation's kernel actors, in order of first boot. These are the machines on the network. */
const wires = new WeakMap<Engine, Set<Actor>>();

/** Each simulation's internet machine, which is created for the first packet sent to it. */
const outsides = new WeakMap<Engine, () => Kernel>();

/** Registers the kernel that handles public addresses. */
export const leadOutside = (engine: Engine, outside: () => Kernel): void => void outsides.set(engine, outside);

/** For simulations with restricted routing, tests which addresses the network between machines can reach. */
const fabrics = new WeakMap<Engine, (ip: string) => boolean>();

/** Lets packets pass between machines only if there is a route to the destination and back to the source. */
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

/** Returns a machine's running kernel without starting one, for observers. */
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

/** The kernel's program does nothing, because other code starts the machine's processes. */
function* boot(): Process<void> {}

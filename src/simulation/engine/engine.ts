import type { Leniency } from '../contracts/leniency.ts';
import type { LazyModule } from '../loading/lazy-module.ts';
import { type Release, releaseOf } from '../versions/index.ts';
import type { Actor } from './actor.ts';
import { Deadlines } from './deadlines.ts';
import { invariant, InvariantViolation, SimulationCrash } from './invariant.ts';
import { Naming, type NamingWay } from './naming.ts';
import { Network } from './network.ts';
import type { Task } from './process.ts';
import { EventQueue, type QueueEntry, type Runnable } from './queue.ts';
import { RandomSource } from './random.ts';
import { defaultNetworkOptions, type NetworkOptions } from './route.ts';
import { type MessageSpan, type SpanId, Trace } from './trace.ts';

export interface EngineOptions {
  /** Any text; equal seeds and equal commands give equal runs. */
  readonly seed: string;
  /** Default `asked`. */
  readonly naming?: NamingWay;
  readonly network?: NetworkOptions;
  readonly release?: Release;
  readonly leniency?: Leniency;
  /** Changes the release that a process runs. */
  readonly adaptRelease?: (release: Release) => Release;
  /** How many spans the trace keeps. Defaults to 262,144. */
  readonly traceCapacity?: number;
  /** Freeze objects deeply where they are shared, so that a mutation throws. For tests and development. */
  readonly freeze?: boolean;
}

class Callback implements Runnable {
  readonly run: () => void;
  constructor(run: () => void) {
    this.run = run;
  }
}

/**
 * The virtual clock and the event loop. Time is an integer number of microseconds since the start, and it advances only
 * when the queue runs.
 */
export class Engine {
  nowUs = 0;
  /** The cause of what is being done right now. */
  span: SpanId = 0;
  /** The task that is being run right now. */
  task: Task | null = null;
  /** Number of queue entries that have run. */
  events = 0;
  readonly queue = new EventQueue();
  readonly random: RandomSource;
  readonly naming: Naming;
  readonly trace: Trace;
  readonly network: Network;
  readonly deadlines: Deadlines;
  readonly seed: string;
  readonly freeze: boolean;
  /** The Kubernetes release that the cluster starts with. A process asks its own, `actor.release`. */
  readonly release: Release;
  readonly adaptRelease: (release: Release) => Release;
  /** The earlier behaviors that the session replays with. */
  readonly leniency: Leniency;
  /** Called when an actor's visible state may have changed. Observers must not touch the simulation. */
  onTouch: ((actor: Actor) => void) | undefined;
  /** Called when a request or its response was sent, with its body. Observers must not change it. */
  onExchange: ((span: MessageSpan, body: unknown) => void) | undefined;
  /** Called when an actor has a measurement for observers. `read` builds it. */
  onReport: ((actor: Actor, read: () => object) => void) | undefined;
  /** For a watchdog: called every 32 events. */
  onEvents: (() => void) | undefined;
  /** For a watchdog: called before a task resumes, and when it adopts another cause. */
  onTask: (() => void) | undefined;
  /** Asks the host to load a module. Called on every attempt to run until it is loaded. */
  onMissingModule: ((module: LazyModule) => void) | undefined;
  /** The rest of an event that is waiting for a module. */
  private held: { readonly module: LazyModule; readonly rest: Runnable } | undefined;

  constructor(options: EngineOptions) {
    this.seed = options.seed;
    this.release = options.release ?? releaseOf();
    this.adaptRelease = options.adaptRelease ?? ((release) => release);
    this.leniency = options.leniency ?? {};
    this.freeze = options.freeze ?? false;
    this.random = new RandomSource(options.seed);
    this.naming = new Naming(options.naming ?? 'asked', this.random, this);
    this.trace = new Trace(options.traceCapacity ?? 262_144);
    this.network = new Network(this, options.network ?? defaultNetworkOptions);
    this.deadlines = new Deadlines(this);
  }

  /** Queues a runnable at the given time, or now if that's in the past. */
  enqueue(atUs: number, target: Runnable): QueueEntry {
    return this.queue.push(atUs < this.nowUs ? this.nowUs : atUs, target);
  }

  /** Runs a callback after a delay. Set the entry's `target` to null to cancel. The timer isn't tied to an actor. */
  after(delayUs: number, callback: () => void): QueueEntry {
    return this.enqueue(this.nowUs + delayUs, new Callback(callback));
  }

  /** True while an event is unfinished because it waits for a module. Nothing may change the simulation meanwhile. */
  get isHeld(): boolean {
    return this.held !== undefined;
  }

  /**
   * Interrupts the current event until the module is loaded; `resume` then runs before anything else. This keeps the
   * order of all effects because running a task is always the last thing that an event does.
   */
  hold(module: LazyModule, resume: () => void): void {
    this.held = { module, rest: new Callback(resume) };
    this.require([module]);
  }

  /** Returns whether all the modules are loaded, and asks the host for those that aren't. */
  require(modules: readonly LazyModule[]): boolean {
    const missing = modules.filter(({ ready }) => !ready);
    for (const module of missing) {
      invariant(this.onMissingModule, `the module "${module.name}" is not loaded: import cluster/preload.ts`);
      this.onMissingModule(module);
    }
    return missing.length === 0;
  }

  /**
   * Runs all events up to and including `untilUs`, then sets the clock to it and returns true. Returns false if it
   * stops early, with the clock at the last event: after `maxEvents` events, when `stop()` returns true, or while an
   * event waits for a module.
   */
  runUntil(untilUs: number, maxEvents = Infinity, stop?: () => boolean): boolean {
    if (this.held && (!this.finishHeld() || stop?.())) return false;
    let left = maxEvents;
    for (let entry = this.queue.peek(); entry && entry.atUs <= untilUs; entry = this.queue.peek()) {
      if (left-- <= 0) return false;
      this.runEntry(entry);
      if (this.held || stop?.()) return false;
    }
    if (untilUs > this.nowUs) this.nowUs = untilUs;
    return true;
  }

  /**
   * Handles an exception from a program that a user runs inside the simulation, such as in a container. Only that
   * program ends. Returns whether it's a bug, since a RangeError only means that the program hit a limit. Rethrows
   * under `freeze`, so that tests find such bugs, and for errors in the simulation itself.
   */
  outlive(error: unknown): boolean {
    if (error instanceof RangeError) return false;
    if (this.freeze || error instanceof InvariantViolation || error instanceof SimulationCrash) throw error;
    return true;
  }

  private runEntry(entry: QueueEntry): void {
    this.queue.pop();
    this.nowUs = entry.atUs;
    if ((++this.events & 31) === 0) this.onEvents?.();
    const target = entry.target!;
    entry.target = null;
    this.runGuarded(target);
  }

  /** Returns false if the held event still waits for a module, which may be a different one now. */
  private finishHeld(): boolean {
    const { module, rest } = this.held!;
    if (!this.require([module])) return false;
    this.held = undefined;
    this.runGuarded(rest);
    return !this.isHeld;
  }

  private runGuarded(target: Runnable): void {
    try {
      target.run();
    } catch (error) {
      throw error instanceof SimulationCrash ? error : new SimulationCrash(error, this.crashSite());
    }
  }

  private crashSite(): { seed: string; nowUs: number; event: number; actor: string | undefined } {
    return { seed: this.seed, nowUs: this.nowUs, event: this.events, actor: this.task?.actor.id };
  }
}

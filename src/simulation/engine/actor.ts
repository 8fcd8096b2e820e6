import type { Release } from '../versions/index.ts';
import type { Engine } from './engine.ts';
import type { Call, Stream } from './connection.ts';
import { Chain } from './chain.ts';
import type { Process } from './process.ts';
import { Task } from './process.ts';
import type { Runnable } from './queue.ts';
import type { Route } from './route.ts';
import type { MessageKind, SpanId } from './trace.ts';

interface WatchError {
  readonly atUs: number;
  readonly resource: string;
  readonly message: string;
}

/** A computer. When it loses power, its processes stop and only its disk is preserved. */
export class Machine {
  powered = true;
  readonly actors: Actor[] = [];
  /** What survives a power cut, by owner's name: container images, kubelet checkpoints, an etcd member's data. */
  readonly disk = new Map<string, unknown>();
  readonly name: string;
  /** The machine's zone. Latency is higher between zones. */
  readonly zone: string;
  /** The machine's CPU capacity. */
  readonly millicores: number;

  constructor(name: string, zone: string, millicores = 4_000) {
    this.name = name;
    this.zone = zone;
    this.millicores = millicores;
  }
}

export type ActorState = 'running' | 'frozen' | 'stopped';

/** The metadata that a request handler gets along with the body. */
export interface CallContext {
  /** The calling actor. */
  readonly from: Actor;
  readonly span: SpanId;
  readonly kind: MessageKind;
  /** True when the caller no longer waits (timeout, crash). */
  readonly cancelled: boolean;
  /** Opens a stream of messages from this actor to the caller. Return it in the response. */
  openStream(): Stream;
}

/** Handles one request, as a task of the serving actor. */
export type Handler = (body: unknown, context: CallContext) => Process<unknown>;

/** An actor's main routine. It's called on every start, because memory doesn't survive a crash. */
export type Program = (actor: Actor) => Process<void>;

/**
 * An operating system process that runs one component on a machine. Its tasks are canceled when it crashes and paused
 * while it's frozen. Its peers learn of either only through the network.
 */
export class Actor {
  state: ActorState = 'stopped';
  /** The request handlers by service name, such as `api`. Set while the actor runs. */
  readonly services = new Map<string, Handler>();
  /** Receives one-way messages. Set while the actor runs. */
  onPost: ((body: unknown) => void) | undefined;
  /** The actor's pending outbound calls. Used by the network. */
  readonly outbound = new Chain<Call>();
  /** The route of the last message sent. Used by the network. */
  lastRoute: Route | undefined;
  readonly streams = new Set<Stream>();
  /**
   * Set for a server behind a load balancer. The callbacks tell its clients that it's down before their own timeouts
   * would. Used by the network.
   */
  lingering: (() => void)[] | undefined;
  /** Called when the process ends for any reason. Supervisors use this. */
  onStop: (() => void) | undefined;
  /** How many times the process was started. */
  starts = 0;
  /** The alternating start and stop times. */
  readonly changesAtUs: number[] = [];
  /** Called on every start, before the program runs. */
  onStart: (() => void) | undefined;
  /** Called for each `why`, and for other events that belong in a log. */
  onLog: ((key: string, about: string, params?: Readonly<Record<string, unknown>>) => void) | undefined;
  /** Its latest failures to list or watch a resource, oldest first, for its log. */
  watchErrors: WatchError[] | undefined;
  /** Returns the actor's internal state as plain data. The observer reads it after `touch` signals a change. */
  inspect: (() => unknown) | undefined;
  /**
   * Returns more internal state on demand, as plain data for a topic. `''` means everything, and an unknown topic
   * returns undefined.
   */
  details: ((topic: string) => unknown) | undefined;
  /** The Kubernetes release of the running process. It changes only when the process starts. */
  release: Release;
  /** The release that the next start runs. An upgrade sets it. */
  installedRelease: Release;
  private readonly tasks = new Chain<Task>();
  private readonly heldBack: Runnable[] = [];
  readonly engine: Engine;
  readonly machine: Machine;
  readonly component: string;
  readonly id: string;
  private readonly program: Program;

  constructor(engine: Engine, machine: Machine, component: string, program: Program) {
    this.engine = engine;
    this.machine = machine;
    this.component = component;
    this.id = `${machine.name}/${component}`;
    this.program = program;
    this.installedRelease = engine.release;
    this.release = engine.adaptRelease(engine.release);
    machine.actors.push(this);
  }

  get alive(): boolean {
    return this.state !== 'stopped' && this.machine.powered;
  }

  /** Starts the process. Does nothing when it runs already or the machine has no power. */
  start(): void {
    if (this.state !== 'stopped' || !this.machine.powered) return;
    this.state = 'running';
    this.release = this.engine.adaptRelease(this.installedRelease);
    this.starts++;
    this.changesAtUs.push(this.engine.nowUs);
    this.onStart?.();
    this.spawn(this.program(this));
    this.touch();
  }

  /** Ends the process immediately, dropping its tasks, memory and connections. Peers on live machines see a reset. */
  crash(): void {
    if (this.state === 'stopped') return;
    this.state = 'stopped';
    this.changesAtUs.push(this.engine.nowUs);
    const tasks = this.tasks.list();
    for (const task of tasks) task.cancel();
    this.heldBack.length = 0;
    this.services.clear();
    this.onPost = undefined;
    this.inspect = undefined;
    this.details = undefined;
    this.engine.network.disconnect(
      this,
      tasks.flatMap(({ call }) => call ?? []),
    );
    // Notify observers of the state change too.
    this.onStop?.();
    this.touch();
  }

  /** Stops the process from running (SIGSTOP) while its connections stay open. */
  freeze(): void {
    if (this.state !== 'running') return;
    this.state = 'frozen';
    this.touch();
  }

  /** Resumes a frozen process. Work that arrived in the meantime runs now, in order. */
  thaw(): void {
    if (this.state !== 'frozen') return;
    this.state = 'running';
    const held = this.heldBack.splice(0);
    for (const runnable of held) this.engine.enqueue(this.engine.nowUs, runnable);
    this.touch();
  }

  /** Runs a process as a task of this actor, starting at the current time. */
  spawn(process: Process<unknown>, span: SpanId = this.engine.span): Task {
    const task = new Task(this.engine, this, process, span);
    this.tasks.add(task);
    task.wake(undefined);
    return task;
  }

  /** Starts the handler for `call` within the current event. Call it only while no task is running. */
  begin(process: Process<unknown>, span: SpanId, call: Call): void {
    const task = new Task(this.engine, this, process, span);
    task.call = call;
    this.tasks.add(task);
    task.goOn(undefined);
  }

  /** Handles requests for `service` with `handler` until the actor stops. */
  serve(service: string, handler: Handler): void {
    this.services.set(service, handler);
  }

  /** Defers `runnable` if the actor is frozen, and returns whether it did. */
  holdsWhileFrozen(runnable: Runnable): boolean {
    if (this.state !== 'frozen') return false;
    this.heldBack.push(runnable);
    return true;
  }

  forget(task: Task): void {
    this.tasks.delete(task);
  }

  /** Notifies observers that `inspect` or `state` has changed. */
  touch(): void {
    this.engine.onTouch?.(this);
  }

  /** Offers observers a `Reading`. Unlike `why`, it leaves no trace in the simulation, and `read` may not be called. */
  report(read: () => object): void {
    this.engine.onReport?.(this, read);
  }

  /** Records an explanation under the current span. Captions and the Why tab are built from these. */
  why(key: string, about: string, params?: Readonly<Record<string, string | number | boolean>>): void {
    this.engine.trace.mark(this.engine.span, 'why', this.id, key, about, this.engine.nowUs, params);
    this.onLog?.(key, about, params);
  }
}

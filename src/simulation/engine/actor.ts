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

/** A computer. Without power nothing on it runs, answers or remembers anything that is not on its disk. */
export class Machine {
  powered = true;
  readonly actors: Actor[] = [];
  /** What survives a power cut, by owner's name: container images, kubelet checkpoints, an etcd member's data. */
  readonly disk = new Map<string, unknown>();
  readonly name: string;
  /** Where the machine stands; latency between machines of different zones is higher. */
  readonly zone: string;
  /** Its processors, in thousandths. */
  readonly millicores: number;

  constructor(name: string, zone: string, millicores = 4_000) {
    this.name = name;
    this.zone = zone;
    this.millicores = millicores;
  }
}

export type ActorState = 'running' | 'frozen' | 'stopped';

/** What a request handler learns about the request besides its body. */
export interface CallContext {
  /** The actor that asked. */
  readonly from: Actor;
  readonly span: SpanId;
  readonly kind: MessageKind;
  /** True when the caller no longer waits (timeout, crash). */
  readonly cancelled: boolean;
  /** Opens a stream of messages from this actor to the caller. Return it in the answer. */
  openStream(): Stream;
}

/** Answers one request. Runs as a task of the serving actor. */
export type Handler = (body: unknown, context: CallContext) => Process<unknown>;

/** What an actor does from its start on. Called anew at every start: memory does not survive a crash. */
export type Program = (actor: Actor) => Process<void>;

/**
 * One operating-system process: a component on a machine. Its tasks are cancelled when it crashes and
 * held back while it is frozen; its peers learn of it only through the network.
 */
export class Actor {
  state: ActorState = 'stopped';
  /** Set while running: `services.get('api')` answers requests for that service. */
  readonly services = new Map<string, Handler>();
  /** Set while running: takes the messages that nobody answers. */
  onPost: ((body: unknown) => void) | undefined;
  /** What it asked and waits for. Used by the network. */
  readonly outbound = new Chain<Call>();
  /** The way it sent the last message. Used by the network. */
  lastRoute: Route | undefined;
  readonly streams = new Set<Stream>();
  /** Set for who stands behind a load balancer: how its clients hear that it is silent, before they would find out by themselves. Used by the network. */
  lingering: (() => void)[] | undefined;
  /** Told when the process has ended, however it did: what starts processes listens here. */
  onStop: (() => void) | undefined;
  /** How often the process was started. */
  starts = 0;
  /** When it started and stopped, in turns. */
  readonly changesAtUs: number[] = [];
  /** Told before the program runs, at every start. */
  onStart: (() => void) | undefined;
  /** Told of each `why`, and of other events that belong in a log. */
  onLog: ((key: string, about: string, params?: Readonly<Record<string, unknown>>) => void) | undefined;
  /** Its latest failures to list or watch a resource, oldest first, for its log. */
  watchErrors: WatchError[] | undefined;
  /** What the actor shows of its inside: plain data, read by the observer when `touched` says it changed. */
  inspect: (() => unknown) | undefined;
  /** More of its inside, for whoever asks: plain data about a topic, made at the time. `''` is the topic of all that there is; undefined for an unknown one. */
  details: ((topic: string) => unknown) | undefined;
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
    machine.actors.push(this);
  }

  get alive(): boolean {
    return this.state !== 'stopped' && this.machine.powered;
  }

  /** Starts the process. Does nothing when it runs already or the machine has no power. */
  start(): void {
    if (this.state !== 'stopped' || !this.machine.powered) return;
    this.state = 'running';
    this.starts++;
    this.changesAtUs.push(this.engine.nowUs);
    this.onStart?.();
    this.spawn(this.program(this));
    this.touch();
  }

  /** Ends the process at once: tasks, memory and connections go. Peers on live machines see a reset. */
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
    // Who observes it is told what becomes of it, too.
    this.onStop?.();
    this.touch();
  }

  /** Stops the process from running (SIGSTOP) while its connections stay open. */
  freeze(): void {
    if (this.state !== 'running') return;
    this.state = 'frozen';
    this.touch();
  }

  /** Lets a frozen process go on; what came meanwhile is handled now, in its order. */
  thaw(): void {
    if (this.state !== 'frozen') return;
    this.state = 'running';
    const held = this.heldBack.splice(0);
    for (const runnable of held) this.engine.enqueue(this.engine.nowUs, runnable);
    this.touch();
  }

  /** Runs a process as a task of this actor, beginning at the present instant. */
  spawn(process: Process<unknown>, span: SpanId = this.engine.span): Task {
    const task = new Task(this.engine, this, process, span);
    this.tasks.add(task);
    task.wake(undefined);
    return task;
  }

  /** Runs what answers `call`, beginning within the present event. Only while no task runs. */
  begin(process: Process<unknown>, span: SpanId, call: Call): void {
    const task = new Task(this.engine, this, process, span);
    task.call = call;
    this.tasks.add(task);
    task.goOn(undefined);
  }

  /** Answers requests for `service` with `handler` until the actor stops. */
  serve(service: string, handler: Handler): void {
    this.services.set(service, handler);
  }

  /** Keeps `runnable` for later when the actor is frozen, and says whether it did. */
  holdsWhileFrozen(runnable: Runnable): boolean {
    if (this.state !== 'frozen') return false;
    this.heldBack.push(runnable);
    return true;
  }

  forget(task: Task): void {
    this.tasks.delete(task);
  }

  /** Tells observers that `inspect` or `state` would answer something new. */
  touch(): void {
    this.engine.onTouch?.(this);
  }

  /** Records a reason under the present cause. Source of captions and of the Why tab. */
  why(key: string, about: string, params?: Readonly<Record<string, string | number | boolean>>): void {
    this.engine.trace.mark(this.engine.span, 'why', this.id, key, about, this.engine.nowUs, params);
    this.onLog?.(key, about, params);
  }
}

import type { Lease } from 'kubernetes-types/coordination/v1.d.ts';
import type { KubeObject, Typed } from '../../apimachinery/meta.ts';
import {
  Client,
  EventRecorder,
  type RateLimiterOptions,
  type Resource,
  resources,
  runWorkers,
  type SharedInformer,
  type SharedInformerFactory,
  SyncLog,
  Workqueue,
} from '../../client-go/index.ts';
import type { Actor, Process } from '../../engine/index.ts';
import { ControlledPods } from './controlled-pods.ts';
import type { ControllerManagerConfig } from './options.ts';

/** The result of syncing a key: undefined on success, or an error message to requeue it. */
export type SyncResult = string | void;

export interface ContextParts {
  readonly self: Actor;
  readonly server: () => Actor;
  readonly informers: SharedInformerFactory;
  readonly config: ControllerManagerConfig;
  /** Filled by the first controller that counts pods. */
  controlledPods?: ControlledPods;
}

/** A controller's identity at the API server, and the multipliers for its rate limit. */
export interface ControllerIdentity {
  readonly name: string;
  /** The ServiceAccount that it uses, if that has another name. '' means kube-controller-manager's own identity. */
  readonly account?: string;
  readonly qpsFactor?: number;
  readonly burstFactor?: number;
}

/**
 * One controller's dependencies: its own client, the shared informers, its queues, and its sync log. Source: kubernetes
 * v1.32 cmd/kube-controller-manager/app, ControllerContext.
 */
export class ControllerContext {
  readonly self: Actor;
  readonly config: ControllerManagerConfig;
  readonly client: Client;
  readonly log: SyncLog;
  private readonly parts: ContextParts;
  private readonly used: SharedInformer<never>[] = [];
  private readonly notes = new Map<string, string>();

  constructor(parts: ContextParts, { name, account = name, qpsFactor = 1, burstFactor = 1 }: ControllerIdentity) {
    this.self = parts.self;
    this.config = parts.config;
    this.parts = parts;
    this.log = new SyncLog(name);
    const user = account === '' ? 'system:kube-controller-manager' : `system:serviceaccount:kube-system:${account}`;
    this.client = new Client(parts.self, parts.server, {
      user,
      userAgent: `kube-controller-manager/v${parts.self.release.version}.0 (linux/amd64) kubernetes/${user}`,
      qps: parts.config.kubeApiQps * qpsFactor,
      burst: parts.config.kubeApiBurst * burstFactor,
    });
  }

  get nowUs(): number {
    return this.self.engine.nowUs;
  }

  /** Returns a resource's shared informer. Workers start only after it has synced. */
  informer<T extends KubeObject>(resource: Resource<T>): SharedInformer<T> {
    const informer = this.parts.informers.informer(resource);
    this.used.push(informer as unknown as SharedInformer<never>);
    return informer;
  }

  /** Starts informers that were requested after the others started. */
  startInformers(): void {
    this.parts.informers.start();
  }

  /** Returns the informer for node Leases. Renewals are traced as heartbeats. */
  leases(): SharedInformer<Typed<Lease>> {
    return this.informer(resources.leases);
  }

  /** Returns the pod counts by controller, which all controllers that own pods share. */
  controlledPods(): ControlledPods {
    const pods = this.informer(resources.pods);
    return (this.parts.controlledPods ??= new ControlledPods(pods));
  }

  /** Events share the controller's client and so its rate limit, as in the real binary. */
  recorder(component: string): EventRecorder {
    return new EventRecorder(this.client, component);
  }

  queue(name: string, options?: RateLimiterOptions): Workqueue {
    const queue = new Workqueue(this.self, name, options);
    this.log.queues.push(queue);
    return queue;
  }

  /** Starts workers on a queue once the controller's informers have synced. */
  work(queue: Workqueue, workers: number, sync: (key: string) => Process<SyncResult>): void {
    this.whenSynced(() => runWorkers(this.self, queue, workers, (key) => this.logged(key, sync)));
  }

  whenSynced(begin: () => void): void {
    this.self.spawn(this.waitThen(begin), 0);
  }

  /** Runs `pass` now, and again `periodUs` after each run ends. Source: apimachinery util/wait, UntilWithContext. */
  every(periodUs: number, pass: () => Process<void>): void {
    this.whenSynced(() => this.self.spawn(repeat(periodUs, pass), 0));
  }

  /** Records what the sync of `key` did, for the log. */
  note(key: string, what: string): void {
    this.notes.set(key, what);
  }

  why(key: string, about: string, params?: Readonly<Record<string, string | number | boolean>>): void {
    this.self.why(key, about, params);
  }

  private *waitThen(begin: () => void): Process<void> {
    for (const informer of this.used) yield* informer.waitForSync();
    begin();
  }

  private *logged(key: string, sync: (key: string) => Process<SyncResult>): Process<SyncResult> {
    const error = yield* sync(key);
    const note = this.notes.get(key);
    if (note !== undefined) this.notes.delete(key);
    this.log.record(key, this.nowUs, error ?? note ?? '', error !== undefined);
    return error;
  }
}

/** Stores the context first, so that a controller's field initializers can use it. */
export abstract class Controller {
  readonly context: ControllerContext;

  constructor(context: ControllerContext) {
    this.context = context;
  }
}

function* repeat(periodUs: number, pass: () => Process<void>): Process<void> {
  for (;;) {
    yield* pass();
    yield periodUs;
  }
}

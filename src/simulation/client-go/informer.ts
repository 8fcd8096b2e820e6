import { type KubeObject, objectKey } from '../apimachinery/meta.ts';
import type { ApiQuery, WatchEvent } from '../apimachinery/request.ts';
import { Future, type MessageKind, type Process } from '../engine/index.ts';
import type { Client, Resource } from './client.ts';
import { type IndexFunc, Indexer } from './indexer.ts';
import { Reflector } from './reflector.ts';

/** Receives every change after the store is updated. Handlers run in the informer's actor, under the change's span. */
export interface EventHandler<T> {
  onAdd?(object: T, isInInitialList: boolean): void;
  onUpdate?(old: T, object: T): void;
  /** Replaces both `onAdd` and `onUpdate`. */
  readonly onWrite?: (object: T) => void;
  onDelete?(object: T): void;
}

export interface InformerOptions {
  readonly namespace?: string;
  readonly query?: ApiQuery;
  readonly kind?: MessageKind;
}

const PIECE = 5_000;

/**
 * A local cache of a resource that notifies handlers of changes. Objects are frozen and shared with kube-apiserver's
 * store. Source: client-go v0.32 tools/cache/shared_informer.go, in behavior. Handlers run synchronously instead of
 * through queues.
 */
export class SharedInformer<T extends KubeObject> {
  readonly store = new Indexer<T>();
  private readonly handlers: EventHandler<T>[] = [];
  private readonly synced = new Future<true>();
  private readonly reflector: Reflector<T>;

  constructor(client: Client, resource: Resource<T>, options: InformerOptions = {}) {
    this.reflector = new Reflector<T>(
      client.resource(resource),
      options.namespace ?? '',
      options.query ?? {},
      this,
      options.kind,
    );
  }

  get hasSynced(): boolean {
    return this.synced.ready;
  }

  addHandler(handler: EventHandler<T>): void {
    const { onWrite } = handler;
    const full: EventHandler<T> = onWrite
      ? { ...handler, onAdd: onWrite, onUpdate: (_old, object) => onWrite(object) }
      : handler;
    this.handlers.push(full);
    if (this.hasSynced) for (const object of this.store.values()) full.onAdd?.(object, true);
  }

  /** Calls `handle` for every addition, update and deletion. */
  onChange(handle: (object: T) => void): void {
    this.addHandler({ onWrite: handle, onDelete: handle });
  }

  addIndex(name: string, func: IndexFunc<T>): void {
    this.store.addIndex(name, func);
  }

  get(namespace: string, name: string): T | undefined {
    return this.store.get(namespace === '' ? name : `${namespace}/${name}`);
  }

  /** Lists and watches forever. */
  *run(): Process<void> {
    yield* this.reflector.run();
  }

  /** Closes the watch. The caller must cancel the informer's task first. */
  stop(): void {
    this.reflector.stop();
  }

  *waitForSync(): Process<void> {
    yield this.synced;
  }

  /**
   * Processes a long list in chunks, each a separate engine event, so that the host can pause between them. The
   * informer is synced only after the last chunk.
   */
  *replace(items: readonly T[]): Process<void> {
    const initial = !this.hasSynced;
    const gone = new Set(this.store.keys());
    let piece = 0;
    for (const object of items) {
      if (++piece % PIECE === 0) yield 0;
      gone.delete(objectKey(object));
      this.put(object, initial);
    }
    for (const key of gone) this.remove(key);
    this.synced.resolve(true);
  }

  apply(event: WatchEvent<T>): void {
    if (event.type === 'DELETED') this.remove(objectKey(event.object), event.object);
    else this.put(event.object, false);
  }

  private put(object: T, initial: boolean): void {
    const old = this.store.set(object);
    if (old === undefined) for (const handler of this.handlers) handler.onAdd?.(object, initial);
    else if (old !== object) for (const handler of this.handlers) handler.onUpdate?.(old, object);
  }

  private remove(key: string, last?: T): void {
    const old = this.store.delete(key);
    if (old !== undefined) for (const handler of this.handlers) handler.onDelete?.(last ?? old);
  }
}

/** Holds one actor's informers. Controllers share one informer for each combination of resource and options. */
export class SharedInformerFactory {
  private readonly informers = new Map<string, SharedInformer<never>>();
  private readonly started = new Set<string>();
  private readonly client: Client;

  constructor(client: Client) {
    this.client = client;
  }

  informer<T extends KubeObject>(resource: Resource<T>, options: InformerOptions = {}): SharedInformer<T> {
    const key = `${resource.group}/${resource.resource}/${options.namespace ?? ''}/${options.query?.fieldSelector ?? ''}/${options.query?.labelSelector ?? ''}`;
    let informer = this.informers.get(key) as SharedInformer<T> | undefined;
    if (!informer) {
      informer = new SharedInformer<T>(this.client, resource, options);
      this.informers.set(key, informer as unknown as SharedInformer<never>);
    }
    return informer;
  }

  /** Starts the informers that aren't running yet. */
  start(): void {
    for (const [key, informer] of this.informers) {
      if (this.started.has(key)) continue;
      this.started.add(key);
      this.client.actor.spawn(informer.run(), 0);
    }
  }

  *waitForSync(): Process<void> {
    for (const informer of this.informers.values()) yield* informer.waitForSync();
  }
}

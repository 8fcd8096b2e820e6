import { addMember, deleteMember } from '../../../../protocol/collections.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { CacheEvent } from './event.ts';
import type { CacheWatcher } from './watcher.ts';

function handleAll(watchers: ReadonlySet<CacheWatcher> | undefined, event: CacheEvent): void {
  if (watchers !== undefined) for (const watcher of watchers) watcher.handle(event);
}

/**
 * Indexes a resource's watchers so that an event is checked only against those that may match. For example, a kubelet's
 * pod watch costs nothing for pods on other nodes. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, indexedWatchers.
 */
export class WatcherIndex {
  /** The number of watchers by their client's component. */
  readonly byClient = new Map<string, number>();
  private readonly everything = new Set<CacheWatcher>();
  private readonly byNamespace = new Map<string, Set<CacheWatcher>>();
  private readonly byName = new Map<string, Set<CacheWatcher>>();
  private readonly byField = new Map<string, Set<CacheWatcher>>();
  private readonly watchers = new Set<CacheWatcher>();
  private readonly indexedField: ((object: KubeObject) => string) | undefined;

  constructor(indexedField: ((object: KubeObject) => string) | undefined) {
    this.indexedField = indexedField;
  }

  get size(): number {
    return this.watchers.size;
  }

  all(): ReadonlySet<CacheWatcher> {
    return this.watchers;
  }

  add(watcher: CacheWatcher): void {
    const { selection } = watcher;
    this.watchers.add(watcher);
    this.count(watcher, 1);
    if (selection.indexedValue !== undefined) addMember(this.byField, selection.indexedValue, watcher);
    else if (selection.name !== undefined) addMember(this.byName, selection.name, watcher);
    else if (selection.namespace !== '') addMember(this.byNamespace, selection.namespace, watcher);
    else this.everything.add(watcher);
  }

  delete(watcher: CacheWatcher): void {
    const { selection } = watcher;
    if (this.watchers.delete(watcher)) this.count(watcher, -1);
    if (selection.indexedValue !== undefined) deleteMember(this.byField, selection.indexedValue, watcher);
    else if (selection.name !== undefined) deleteMember(this.byName, selection.name, watcher);
    else if (selection.namespace !== '') deleteMember(this.byNamespace, selection.namespace, watcher);
    else this.everything.delete(watcher);
  }

  /** Passes the event to every watcher that may match it. */
  handle(event: CacheEvent): void {
    const { namespace = '', name = '' } = event.object.metadata;
    if (this.byField.size > 0) this.handleByField(event);
    if (this.byName.size > 0) handleAll(this.byName.get(name), event);
    if (this.byNamespace.size > 0) handleAll(this.byNamespace.get(namespace), event);
    for (const watcher of this.everything) watcher.handle(event);
  }

  private count({ stream: { client } }: CacheWatcher, change: number): void {
    const count = (this.byClient.get(client.component) ?? 0) + change;
    if (count === 0) this.byClient.delete(client.component);
    else this.byClient.set(client.component, count);
  }

  private handleByField(event: CacheEvent): void {
    const field = this.indexedField;
    if (field === undefined) return;
    const after = field(event.object);
    const before = event.previous === undefined ? after : field(event.previous);
    handleAll(this.byField.get(after), event);
    if (before !== after) handleAll(this.byField.get(before), event);
  }
}

import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import { kindByKind, kinds } from '../../../kinds/registry.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { type CustomKind, discoverCustomKinds } from '../custom-kinds.ts';
import { controllersModule } from '../lazy.ts';
import type { Collected } from './collector.ts';
import { type GraphNode, OwnerGraph, sameOwnership } from './graph.ts';

const WORKERS = 20;
/** Source: kubernetes v1.32 cmd/kube-controller-manager/app/core.go, startGarbageCollectorController. */
const RESYNC_US = 30_000_000;
/**
 * Events are numerous and have no owners. Source: kubernetes v1.32 pkg/controller/garbagecollector,
 * DefaultIgnoredResources.
 */
const IGNORED = new Set(['events']);

/**
 * Deletes objects that have lost all their owners, and handles foreground and orphan deletion. Source: kubernetes v1.32
 * pkg/controller/garbagecollector. Differs: the monitor for a custom kind keeps running after the kind is removed, and
 * its requests are rejected. New kinds are discovered every 30 s, as in Kubernetes.
 */
export class GarbageCollector extends Controller {
  private readonly graph: OwnerGraph;
  /** By group and kind. */
  private readonly custom = new Map<string, CustomKind>();
  private readonly deleteQueue = this.context.queue('garbage_collector_attempt_to_delete');
  private readonly orphanQueue = this.context.queue('garbage_collector_attempt_to_orphan');
  private readonly look = (node: GraphNode): void => this.deleteQueue.add(node.identity.uid);

  constructor(context: ControllerContext) {
    super(context);
    this.graph = new OwnerGraph({ delete: this.look, orphan: (node) => this.orphanQueue.add(node.identity.uid) });
    for (const kind of kinds) if (!IGNORED.has(kind.resource)) this.follow(kind);
    context.every(RESYNC_US, () => this.discover());
    context.work(this.deleteQueue, WORKERS, (uid) => this.sync(uid, 'attemptToDelete'));
    context.work(this.orphanQueue, WORKERS, (uid) => this.sync(uid, 'orphanDependents'));
  }

  /** Starts monitoring newly discovered custom kinds. Source: garbagecollector.go, Sync. */
  private *discover(): Process<void> {
    const found = (yield* discoverCustomKinds(this.context.client)) ?? [];
    const fresh = found.filter(({ group, kind }) => !this.custom.has(`${group}/${kind}`));
    for (const kind of fresh) {
      this.custom.set(`${kind.group}/${kind.kind}`, kind);
      this.follow(kind);
    }
    if (fresh.length > 0) this.context.startInformers();
  }

  private follow({
    group,
    version,
    resource,
    namespaced,
  }: {
    group: string;
    version: string;
    resource: string;
    namespaced: boolean;
  }): void {
    this.context.informer<KubeObject>({ group, version, resource, namespaced }).addHandler({
      onAdd: (object) => this.graph.observe(object, undefined),
      onUpdate: (old, object) => {
        if (!sameOwnership(old, object)) this.changed(old, object);
      },
      onDelete: (object) => this.graph.remove(object.metadata.uid!),
    });
  }

  private changed(old: KubeObject, object: KubeObject): void {
    // The object was deleted and recreated with the same name between two observations.
    if (old.metadata.uid !== object.metadata.uid) this.graph.remove(old.metadata.uid!);
    this.graph.observe(object, old.metadata.uid === object.metadata.uid ? old : undefined);
  }

  private *sync(uid: string, act: 'attemptToDelete' | 'orphanDependents'): Process<SyncResult> {
    const node = this.graph.get(uid);
    if (!node) return undefined;
    const { Collector } = yield* controllersModule.load();
    const collected = yield* new Collector(this.context.client, this.graph, this.look, this.custom)[act](node);
    if (collected.error !== undefined) return collected.error;
    if (collected.done === 'gone') this.graph.remove(uid);
    // The owner exists but the informer hasn't reported it yet, so retry once the watch catches up.
    else if (node.virtual && this.graph.get(uid) === node) return 'item has not been observed via informer yet';
    this.tell(node, collected);
    return undefined;
  }

  private tell({ identity }: GraphNode, { done, policy, owner }: Collected): void {
    if (done === 'kept' || done === 'gone') return;
    this.context.note(identity.uid, `${done} ${identity.kind} ${identity.name}`);
    if (done !== 'deleted') return;
    const { resource } =
      kindByKind(identity.group, identity.kind) ?? this.custom.get(`${identity.group}/${identity.kind}`)!;
    const about =
      identity.namespace === '' ? `${resource}/${identity.name}` : `${resource}/${identity.namespace}/${identity.name}`;
    this.context.why('garbagecollector.deleted', about, {
      kind: identity.kind,
      name: identity.name,
      owner: owner!,
      policy: policy!,
    });
  }
}

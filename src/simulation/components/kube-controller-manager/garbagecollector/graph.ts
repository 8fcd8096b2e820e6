import { parseApiVersion } from '../../../apimachinery/group.ts';
import type { KubeObject, OwnerReference } from '../../../apimachinery/meta.ts';

export const FOREGROUND = 'foregroundDeletion';
export const ORPHAN = 'orphan';

/** Identifies an object. */
export interface Identity {
  readonly uid: string;
  readonly group: string;
  readonly kind: string;
  /** '' for cluster-scoped objects. */
  readonly namespace: string;
  readonly name: string;
}

/** An object and its dependents. Source: kubernetes v1.32 pkg/controller/garbagecollector/graph.go, node. */
export interface GraphNode {
  readonly identity: Identity;
  owners: readonly OwnerReference[];
  /** Most objects have no dependents and share one empty set. */
  dependents: ReadonlySet<GraphNode>;
  /** True if the object is known only from an owner reference and hasn't been observed. */
  virtual: boolean;
  beingDeleted: boolean;
  /** True if the object is waiting for its dependents to be deleted first. */
  deletingDependents: boolean;
}

/** The graph's callbacks, which queue a node for a deletion attempt or for orphaning its dependents. */
interface GraphRequests {
  delete(node: GraphNode): void;
  orphan(node: GraphNode): void;
}

const NO_OWNERS: readonly OwnerReference[] = [];
const NO_DEPENDENTS: ReadonlySet<GraphNode> = new Set<GraphNode>();

/**
 * The ownership graph, built from informer events. It uses only metadata. Source: kubernetes v1.32
 * pkg/controller/garbagecollector/graph_builder.go, processGraphChanges.
 */
export class OwnerGraph {
  private readonly nodes = new Map<string, GraphNode>();
  private readonly requests: GraphRequests;
  /** The UIDs of objects known to be deleted, newest last. */
  private readonly absent = new Set<string>();

  constructor(requests: GraphRequests) {
    this.requests = requests;
  }

  get(uid: string): GraphNode | undefined {
    return this.nodes.get(uid);
  }

  isAbsent(uid: string): boolean {
    return this.absent.has(uid);
  }

  /** An object was added or changed; `old` is its former state, if there was one. */
  observe(object: KubeObject, old: KubeObject | undefined): void {
    const { uid } = object.metadata;
    const node = this.nodes.get(uid!);
    if (!node) this.insert(object);
    else {
      if (node.virtual) node.virtual = false;
      this.reown(node, object.metadata.ownerReferences ?? NO_OWNERS);
      if (object.metadata.deletionTimestamp) node.beingDeleted = true;
    }
    this.transit(object, old, this.nodes.get(uid!)!);
  }

  /** Removes a deleted object, then queues its dependents and any owners that were waiting for it. */
  remove(uid: string): void {
    const node = this.nodes.get(uid);
    if (!node) return;
    this.nodes.delete(uid);
    for (const owner of node.owners) dropDependent(this.nodes.get(owner.uid), node);
    this.rememberAbsent(uid);
    for (const dependent of node.dependents) this.requests.delete(dependent);
    for (const { uid: ownerUid } of node.owners) {
      const owner = this.nodes.get(ownerUid);
      if (owner?.deletingDependents) this.requests.delete(owner);
    }
  }

  rememberAbsent(uid: string): void {
    this.absent.add(uid);
    if (this.absent.size > 500) this.absent.delete(this.absent.values().next().value!);
  }

  private insert(object: KubeObject): void {
    const { metadata } = object;
    const owners = metadata.ownerReferences ?? NO_OWNERS;
    const node: GraphNode = {
      identity: {
        uid: metadata.uid!,
        group: parseApiVersion(object.apiVersion).group,
        kind: object.kind,
        namespace: metadata.namespace ?? '',
        name: metadata.name!,
      },
      owners,
      dependents: NO_DEPENDENTS,
      virtual: false,
      beingDeleted: metadata.deletionTimestamp !== undefined,
      deletingDependents: metadata.deletionTimestamp !== undefined && hasFinalizer(object, FOREGROUND),
    };
    this.nodes.set(node.identity.uid, node);
    for (const owner of owners) this.addDependent(node, owner);
  }

  private addDependent(node: GraphNode, reference: OwnerReference): void {
    const known = this.nodes.get(reference.uid);
    const owner = known ?? this.virtualOwner(node, reference);
    if (owner.dependents === NO_DEPENDENTS) owner.dependents = new Set([node]);
    else (owner.dependents as Set<GraphNode>).add(node);
    // The owner hasn't been observed, so check with the API server whether it exists.
    if (!known) this.requests.delete(owner);
  }

  private virtualOwner(node: GraphNode, reference: OwnerReference): GraphNode {
    const owner: GraphNode = {
      identity: ownerIdentity(node, reference),
      owners: NO_OWNERS,
      dependents: NO_DEPENDENTS,
      virtual: true,
      beingDeleted: false,
      deletingDependents: false,
    };
    this.nodes.set(reference.uid, owner);
    return owner;
  }

  private reown(node: GraphNode, owners: readonly OwnerReference[]): void {
    if (node.owners === owners) return;
    const before = new Map(node.owners.map((owner) => [owner.uid, owner]));
    const after = new Map(owners.map((owner) => [owner.uid, owner]));
    node.owners = owners;
    for (const [uid, owner] of after) if (!before.has(uid)) this.addDependent(node, owner);
    for (const [uid, owner] of before) {
      const now = after.get(uid);
      if (!now) dropDependent(this.nodes.get(uid), node);
      if (owner.blockOwnerDeletion && !now?.blockOwnerDeletion) this.unblocked(uid);
    }
  }

  private unblocked(uid: string): void {
    const owner = this.nodes.get(uid);
    if (owner) this.requests.delete(owner);
  }

  /** Source: graph_builder.go, processTransitions. */
  private transit(object: KubeObject, old: KubeObject | undefined, node: GraphNode): void {
    if (startsWaiting(object, old, ORPHAN)) return this.requests.orphan(node);
    if (!startsWaiting(object, old, FOREGROUND)) return;
    node.beingDeleted = true;
    node.deletingDependents = true;
    for (const dependent of node.dependents) this.requests.delete(dependent);
    this.requests.delete(node);
  }
}

export const hasFinalizer = (object: KubeObject, finalizer: string): boolean =>
  object.metadata.finalizers?.includes(finalizer) ?? false;

const waits = (object: KubeObject, finalizer: string): boolean =>
  object.metadata.deletionTimestamp !== undefined && hasFinalizer(object, finalizer);

const startsWaiting = (object: KubeObject, old: KubeObject | undefined, finalizer: string): boolean =>
  waits(object, finalizer) && (old === undefined || !waits(old, finalizer));

/** Returns true if nothing that the graph uses has changed, which is the case for nearly every update. */
export function sameOwnership(old: KubeObject, object: KubeObject): boolean {
  const [before, after] = [old.metadata, object.metadata];
  return (
    before.deletionTimestamp === after.deletionTimestamp &&
    before.uid === after.uid &&
    sameReferences(before.ownerReferences, after.ownerReferences) &&
    (before.finalizers === after.finalizers || (before.finalizers ?? []).join() === (after.finalizers ?? []).join())
  );
}

function sameReferences(a: readonly OwnerReference[] | undefined, b: readonly OwnerReference[] | undefined): boolean {
  if (a === b) return true;
  if ((a?.length ?? 0) !== (b?.length ?? 0)) return false;
  return (a ?? []).every(
    (one, index) => one.uid === b![index].uid && one.blockOwnerDeletion === b![index].blockOwnerDeletion,
  );
}

function dropDependent(owner: GraphNode | undefined, node: GraphNode): void {
  if (owner && owner.dependents !== NO_DEPENDENTS) (owner.dependents as Set<GraphNode>).delete(node);
}

/** The object that one of a node's owner references names, assumed to be in the node's namespace. */
export function ownerIdentity(node: GraphNode, { apiVersion, uid, kind, name }: OwnerReference): Identity {
  return { uid, group: parseApiVersion(apiVersion).group, kind, namespace: node.identity.namespace, name };
}

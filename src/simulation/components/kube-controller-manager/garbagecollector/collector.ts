import type { KubeObject, OwnerReference } from '../../../apimachinery/meta.ts';
import type { PropagationPolicy } from '../../../apimachinery/request.ts';
import { isConflict, isNotFound, type Status } from '../../../apimachinery/status.ts';
import { type Client, isFailure, type ResourceClient } from '../../../client-go/index.ts';
import type { Process } from '../../../engine/index.ts';
import { kindByKind } from '../../../kinds/registry.ts';
import type { CustomKind } from '../custom-kinds.ts';
import {
  FOREGROUND,
  type GraphNode,
  hasFinalizer,
  type Identity,
  ORPHAN,
  type OwnerGraph,
  ownerIdentity,
} from './graph.ts';

/** An object's owner references, classified by the owner's state. */
interface Owners {
  readonly solid: OwnerReference[];
  readonly dangling: OwnerReference[];
  readonly waiting: OwnerReference[];
}

/** The result of processing one graph node: an error to retry, or the action taken. */
export interface Collected {
  readonly error?: string;
  readonly done?: 'deleted' | 'gone' | 'unowned' | 'unblocked' | 'kept';
  readonly policy?: PropagationPolicy;
  readonly owner?: string;
}

/** A patch to an object's owner references. An entry with `$patch` removes that reference. */
interface OwnershipPatch {
  readonly metadata: {
    readonly uid: string;
    readonly resourceVersion?: string;
    readonly ownerReferences: readonly (Partial<OwnerReference> & { readonly uid: string; readonly $patch?: string })[];
  };
}

const GONE: Collected = { done: 'gone' };
const KEPT: Collected = { done: 'kept' };

/**
 * Uses live reads to decide what to do with an object that may have lost its owners, and does it. Source: kubernetes
 * v1.32 pkg/controller/garbagecollector/garbagecollector.go, attemptToDeleteItem.
 */
export class Collector {
  private readonly client: Client;
  private readonly graph: OwnerGraph;
  private readonly again: (node: GraphNode) => void;
  private readonly custom: ReadonlyMap<string, CustomKind>;

  constructor(client: Client, graph: OwnerGraph, again: (node: GraphNode) => void, custom: Collector['custom']) {
    this.client = client;
    this.custom = custom;
    this.graph = graph;
    this.again = again;
  }

  *attemptToDelete(node: GraphNode): Process<Collected> {
    if (node.beingDeleted && !node.deletingDependents) return KEPT;
    const latest = yield* this.read(node.identity);
    if (latest === undefined) return { error: `no matches for kind "${node.identity.kind}"` };
    if (isFailure(latest)) return isNotFound(latest) ? GONE : { error: latest.message };
    if (latest.metadata.uid !== node.identity.uid) return GONE;
    if (node.deletingDependents) return yield* this.finishForeground(node, latest);
    const references = latest.metadata.ownerReferences ?? [];
    if (references.length === 0) return KEPT;
    const owners = yield* this.classify(node, references);
    if ('error' in owners) return owners;
    if (owners.solid.length > 0) return yield* this.dropLostOwners(node, owners);
    if (owners.waiting.length > 0 && node.dependents.size > 0) return yield* this.deleteInForeground(node, owners);
    const policy = hasFinalizer(latest, ORPHAN)
      ? 'Orphan'
      : hasFinalizer(latest, FOREGROUND)
        ? 'Foreground'
        : 'Background';
    return yield* this.delete(node, policy, references[0]);
  }

  /** Orphans the dependents and removes the finalizer. Source: garbagecollector.go, attemptToOrphan. */
  *orphanDependents(node: GraphNode): Process<Collected> {
    for (const dependent of [...node.dependents]) {
      const patch = {
        metadata: { uid: dependent.identity.uid, ownerReferences: [{ $patch: 'delete', uid: node.identity.uid }] },
      };
      const failed = yield* this.patch(dependent.identity, patch);
      if (failed && !isNotFound(failed)) return { error: failed.message };
    }
    return yield* this.removeFinalizer(node.identity, ORPHAN);
  }

  /** Source: processDeletingDependentsItem. */
  private *finishForeground(node: GraphNode, latest: KubeObject): Process<Collected> {
    const blocking = [...node.dependents].filter((dependent) =>
      dependent.owners.some((owner) => owner.uid === node.identity.uid && owner.blockOwnerDeletion),
    );
    if (blocking.length === 0)
      return hasFinalizer(latest, FOREGROUND) ? yield* this.removeFinalizer(node.identity, FOREGROUND) : KEPT;
    for (const dependent of blocking) if (!dependent.deletingDependents) this.again(dependent);
    return KEPT;
  }

  /** Source: classifyReferences. */
  private *classify(node: GraphNode, references: readonly OwnerReference[]): Process<Owners | { error: string }> {
    const owners: Owners = { solid: [], dangling: [], waiting: [] };
    for (const reference of references) {
      const owner = this.graph.isAbsent(reference.uid) ? undefined : yield* this.readOwner(node, reference);
      if (owner === undefined) owners.dangling.push(reference);
      else if (isFailure(owner)) {
        if (!isNotFound(owner)) return { error: owner.message ?? '' };
        this.graph.rememberAbsent(reference.uid);
        owners.dangling.push(reference);
      } else if (owner.metadata.uid !== reference.uid) {
        this.graph.rememberAbsent(reference.uid);
        owners.dangling.push(reference);
      } else if (owner.metadata.deletionTimestamp && hasFinalizer(owner, FOREGROUND)) owners.waiting.push(reference);
      else owners.solid.push(reference);
    }
    return owners;
  }

  private *readOwner(node: GraphNode, reference: OwnerReference): Process<KubeObject | Status> {
    const identity = ownerIdentity(node, reference);
    // If the owner's kind isn't served, its state is unknown, so the object is kept.
    return (
      (yield* this.read(identity)) ??
      ({ kind: 'Status', status: 'Failure', code: 0, message: `no matches for kind "${reference.kind}"` } as Status)
    );
  }

  private *dropLostOwners(node: GraphNode, owners: Owners): Process<Collected> {
    const lost = [...owners.dangling, ...owners.waiting];
    if (lost.length === 0) return KEPT;
    const patch = {
      metadata: { uid: node.identity.uid, ownerReferences: lost.map(({ uid }) => ({ $patch: 'delete', uid })) },
    };
    const failed = yield* this.patch(node.identity, patch);
    return failed && !isNotFound(failed) ? { error: failed.message } : { done: 'unowned', owner: lost[0].name };
  }

  private *deleteInForeground(node: GraphNode, owners: Owners): Process<Collected> {
    // Dependents that wait for their own dependents may form a cycle. Unblock the owners to break it.
    if ([...node.dependents].some((dependent) => dependent.deletingDependents)) {
      const unblocked = node.owners.map((owner) => ({ ...owner, blockOwnerDeletion: false }));
      const failed = yield* this.patch(node.identity, {
        metadata: { uid: node.identity.uid, ownerReferences: unblocked },
      });
      if (failed && !isNotFound(failed)) return { error: failed.message };
    }
    return yield* this.delete(node, 'Foreground', owners.waiting[0]);
  }

  private *delete(node: GraphNode, policy: PropagationPolicy, owner: OwnerReference): Process<Collected> {
    const { uid, namespace, name } = node.identity;
    const reply = yield* this.door(node.identity)!.delete(namespace, name, {
      query: { propagationPolicy: policy, preconditions: { uid } },
    });
    if (isFailure(reply)) return isNotFound(reply) || isConflict(reply) ? GONE : { error: reply.message };
    return { done: 'deleted', policy, owner: `${owner.kind}/${owner.name}` };
  }

  private *removeFinalizer(identity: Identity, finalizer: string): Process<Collected> {
    for (let tries = 0; tries < 5; tries++) {
      const latest = yield* this.read(identity);
      if (latest === undefined || isFailure(latest))
        return latest && !isNotFound(latest) ? { error: latest.message } : GONE;
      if (!hasFinalizer(latest, finalizer)) return KEPT;
      const finalizers = latest.metadata.finalizers!.filter((one) => one !== finalizer);
      const patch = { metadata: { resourceVersion: latest.metadata.resourceVersion, finalizers } };
      const reply = yield* this.door(identity)!.patch(
        identity.namespace,
        identity.name,
        'application/merge-patch+json',
        patch,
      );
      if (!isFailure(reply)) return { done: 'unblocked' };
      if (!isConflict(reply)) return isNotFound(reply) ? GONE : { error: reply.message };
    }
    return { error: 'update finalizer conflict' };
  }

  private *patch(identity: Identity, patch: OwnershipPatch): Process<Status | undefined> {
    const custom = this.custom.get(`${identity.group}/${identity.kind}`) !== undefined;
    const whole = custom ? yield* this.wholeList(identity, patch) : patch;
    if (isFailure(whole)) return whole;
    const type = custom ? 'application/merge-patch+json' : 'application/strategic-merge-patch+json';
    const reply = yield* this.door(identity)!.patch(identity.namespace, identity.name, type, whole);
    return isFailure(reply) ? reply : undefined;
  }

  /**
   * Builds a patch with the full owner list, because custom kinds' lists can only be replaced as a whole. Source:
   * patch.go, deleteOwnerRefJSONMergePatch.
   */
  private *wholeList(
    identity: Identity,
    { metadata: { uid, ownerReferences } }: OwnershipPatch,
  ): Process<OwnershipPatch | Status> {
    const latest = yield* this.door(identity)!.get(identity.namespace, identity.name);
    if (isFailure(latest)) return latest;
    const dropped = new Set(
      ownerReferences.filter((reference) => '$patch' in reference).map((reference) => reference.uid),
    );
    const changed = new Map(ownerReferences.map((reference) => [reference.uid, reference]));
    const kept = (latest.metadata.ownerReferences ?? [])
      .filter((reference) => !dropped.has(reference.uid))
      .map((reference) => ({ ...reference, ...changed.get(reference.uid) }));
    return { metadata: { uid, resourceVersion: latest.metadata.resourceVersion, ownerReferences: kept } };
  }

  private *read(identity: Identity): Process<KubeObject | Status | undefined> {
    const door = this.door(identity);
    return door === undefined
      ? undefined
      : yield* door.get(door.resource.namespaced ? identity.namespace : '', identity.name);
  }

  private door({ group, kind }: Identity): ResourceClient<KubeObject> | undefined {
    const found = kindByKind(group, kind) ?? this.custom.get(`${group}/${kind}`);
    return (
      found &&
      this.client.resource<KubeObject>({
        group: found.group,
        version: found.version,
        resource: found.resource,
        namespaced: found.namespaced,
      })
    );
  }
}

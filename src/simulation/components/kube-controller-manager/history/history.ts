import type { PodTemplateSpec } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject, LabelSelector } from '../../../apimachinery/meta.ts';
import { failure, isAlreadyExists, type Status } from '../../../apimachinery/status.ts';
import {
  byController,
  CONTROLLER_INDEX,
  isFailure,
  type ResourceClient,
  type SharedInformer,
} from '../../../client-go/index.ts';
import { controllerRevisions } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { type Claim, claim } from '../adoption.ts';
import type { ControllerContext } from '../context.ts';
import { byRevision, newRevision, type RevisionObject, sameData } from './revision.ts';

/** An owner's current revision, all its revisions (oldest first), and its hash collision count. */
export interface Revisions {
  readonly update: RevisionObject;
  readonly all: readonly RevisionObject[];
  readonly collisionCount: number | undefined;
}

/** Revisions without a controller, by namespace. */
const ORPHAN_INDEX = 'orphans';

type Owner = KubeObject & { readonly spec?: { readonly template?: PodTemplateSpec; readonly selector: LabelSelector } };

/** The ControllerRevisions of StatefulSets and DaemonSets. Source: kubernetes v1.32 pkg/controller/history. */
export class History {
  private readonly informer: SharedInformer<RevisionObject>;
  private readonly door: ResourceClient<RevisionObject>;

  constructor(context: ControllerContext) {
    this.informer = context.informer(controllerRevisions);
    this.informer.addIndex(CONTROLLER_INDEX, byController);
    this.informer.addIndex(ORPHAN_INDEX, (one) => (byController(one).length === 0 ? [one.metadata.namespace!] : []));
    this.door = context.client.resource(controllerRevisions);
  }

  list(owner: KubeObject): RevisionObject[] {
    return [...this.informer.store.byIndex(CONTROLLER_INDEX, owner.metadata.uid!).values()].sort(byRevision);
  }

  /**
   * Adopts matching orphans, and finds or creates the revision for the owner's current template. A reused older
   * revision is renumbered.
   * Source: kubernetes v1.32 pkg/controller/statefulset/stateful_set_control.go, getStatefulSetRevisions.
   */
  *ensure(
    owner: Owner,
    collisionCount: number | undefined,
    owners: Claim<RevisionObject>['owners'],
  ): Process<Revisions | Status> {
    const orphans = [...this.informer.store.byIndex(ORPHAN_INDEX, owner.metadata.namespace!).values()];
    const owned = this.list(owner);
    const { adopted, error } = yield* claim(
      { owner, selector: owner.spec!.selector, owners, objects: this.door },
      [],
      orphans,
    );
    if (error !== undefined) return failure(500, 'InternalError', error);
    const all = [...owned, ...adopted].sort(byRevision);
    const next = all.length === 0 ? 1 : all[all.length - 1].revision + 1;
    const wanted = newRevision(owner, next, collisionCount);
    const equal = all.filter((one) => sameData(one, wanted));
    const found = equal[equal.length - 1];
    if (found && found === all[all.length - 1]) return { update: found, all, collisionCount };
    const written = found
      ? yield* this.door.update({ ...found, revision: next })
      : yield* this.create(owner, wanted, collisionCount);
    if (isFailure(written)) return written;
    return {
      update: written,
      all: [...all.filter((one) => one.metadata.name !== written.metadata.name), written],
      collisionCount,
    };
  }

  /**
   * An existing revision with the same name and data is reused. Otherwise the hash collided, so the next one is tried.
   */
  private *create(
    owner: Owner,
    revision: RevisionObject,
    collisionCount: number | undefined,
  ): Process<RevisionObject | Status> {
    let wanted = revision;
    for (let collisions = collisionCount ?? 0; ; collisions++) {
      const reply = yield* this.door.create(wanted);
      if (!isFailure(reply) || !isAlreadyExists(reply)) return reply;
      const there = yield* this.door.get(wanted.metadata.namespace!, wanted.metadata.name!);
      if (isFailure(there)) return there;
      if (sameData(there, wanted)) return there;
      wanted = newRevision(owner, revision.revision, collisions + 1);
    }
  }

  /** Deletes the oldest unused revisions beyond the limit. Source: truncateHistory. */
  *truncate(owner: KubeObject, used: ReadonlySet<string>, limit: number): Process<void> {
    const unused = this.list(owner).filter((one) => !used.has(one.metadata.name!));
    for (const one of unused.slice(0, Math.max(0, unused.length - limit)))
      yield* this.door.delete(one.metadata.namespace!, one.metadata.name!);
  }
}

import type { ObjectRecord } from '../protocol/index.ts';
import { type AnyObject, objectOf } from './objects.ts';
import type { World } from '../world/world.ts';

export const REVISION = 'deployment.kubernetes.io/revision';

/** The revision number of a Deployment or a ReplicaSet. */
export const revisionOf = (one: AnyObject): string | undefined => objectOf(one).metadata.annotations?.[REVISION];

/** The number of a ReplicaSet or a ControllerRevision in `kubectl rollout history`. */
export const revisionNumberOf = (revision: ObjectRecord): number =>
  Number(revision.object['revision'] ?? revisionOf(revision));

/** A workload's ReplicaSets or ControllerRevisions, newest first. */
export const revisionsOf = (world: World, workload: ObjectRecord): ObjectRecord[] =>
  world
    .childrenOf(workload)
    .filter(({ resource }) => /^(replicasets|controllerrevisions)$/.test(resource))
    .sort((a, b) => revisionNumberOf(b) - revisionNumberOf(a));

import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { ownersOf } from '../../../read-cluster/owners.ts';
import type { World } from '../../state/index.ts';

/** The resources whose children are shown. Other resources own only bookkeeping objects. */
const OWNERS = new Set(['deployments', 'replicasets', 'statefulsets', 'daemonsets', 'cronjobs', 'jobs']);

/** One owner, or all pods of the owner above. `depth` is 0 for the top owner. */
export interface LineageRow {
  readonly depth: number;
  readonly keys: readonly string[];
}

/**
 * Returns an object's ownership tree from the top down, with each owner followed by what it controls. Empty if it has
 * no owner or children. Old ReplicaSets without pods are omitted, except for `key` itself.
 */
export function lineageRows(world: World, key: string): readonly LineageRow[] {
  const rowsFrom = (owner: string, depth: number): LineageRow[] => {
    const children = childrenOf(world, owner).filter((one) => one === key || isInUse(world, one));
    const pods = children.filter(isPod);
    return [
      { depth, keys: [owner] },
      ...(pods.length > 0 ? [{ depth: depth + 1, keys: pods }] : []),
      ...children.filter(isOwner).flatMap((child) => rowsFrom(child, depth + 1)),
    ];
  };
  const record = world.object(key);
  const top = record && ownersOf(world, record).findLast(({ object }) => object);
  const rows = rowsFrom(top?.key ?? key, 0);
  return rows.length > 1 ? rows : [];
}

const isPod = (key: string): boolean => key.startsWith('pods/');
const isOwner = (key: string): boolean => OWNERS.has(splitObjectKey(key).resource);

/** Leaves out the ControllerRevisions and claims that a StatefulSet or a DaemonSet also controls. */
function childrenOf(world: World, key: string): readonly string[] {
  const owned = isOwner(key) ? world.byOwner.keys(world.object(key)?.object.metadata.uid ?? '') : [];
  return owned.filter((one) => isPod(one) || isOwner(one));
}

const isInUse = (world: World, key: string): boolean =>
  !key.startsWith('replicasets/') || childrenOf(world, key).length > 0;

import { controllerOf, splitObjectKey, type World } from '../../state/index.ts';

/** The resources whose children are shown. Other resources own only bookkeeping objects. */
const OWNERS = new Set(['deployments', 'replicasets', 'statefulsets', 'daemonsets', 'cronjobs', 'jobs']);

/**
 * Returns an object's ownership chain from the top down, as a list of keys per level. Empty if it has no owner or
 * children. Old ReplicaSets without pods are omitted, except for `key` itself.
 */
export function lineageOf(world: World, key: string): readonly (readonly string[])[] {
  const levels: string[][] = [[topOf(world, key)]];
  for (let level = levels[0]!; level.length > 0; level = levels.at(-1)!) {
    const next = level.flatMap((owner) => childrenOf(world, owner)).filter((one) => one === key || isInUse(world, one));
    if (next.length === 0) break;
    levels.push(next);
  }
  return levels.length > 1 ? levels : [];
}

function topOf(world: World, key: string): string {
  const record = world.object(key);
  const owner = record && controllerOf(record);
  if (!owner) return key;
  const above = `${owner.kind.toLowerCase()}s/${splitObjectKey(key).namespace}/${owner.name}`;
  return world.object(above) ? topOf(world, above) : key;
}

const isOwner = (key: string): boolean => OWNERS.has(splitObjectKey(key).resource);

/** Leaves out the ControllerRevisions and claims that a StatefulSet or a DaemonSet also controls. */
function childrenOf(world: World, key: string): readonly string[] {
  const owned = isOwner(key) ? world.byOwner.keys(world.object(key)?.object.metadata.uid ?? '') : [];
  return owned.filter((one) => one.startsWith('pods/') || isOwner(one));
}

const isInUse = (world: World, key: string): boolean =>
  !key.startsWith('replicasets/') || childrenOf(world, key).length > 0;

import type { ObjectRecord, TallyRecord, Topology } from '../../../protocol/index.ts';
import { isTerminating } from '../../../read-cluster/objects.ts';
import type { World } from '../../state/index.ts';
import { versionOf } from '../look/workload-colors.ts';

/** The versions of the pods that have had an address, oldest first. */
type Holders = readonly { readonly sinceUs: number; readonly version: string }[];
export type VersionsByIp = ReadonlyMap<string, Holders>;

interface Addresses {
  /** Every reset brings a new topology object. */
  readonly topology: Topology | null;
  readonly versions: Map<string, Holders>;
  readUs: number;
}

const addresses = new WeakMap<World, Addresses>();

/** The result outlives the pods, so that old bars keep their colors, also when an address is reused. */
export function versionsByIp(world: World, topology: Topology | null): VersionsByIp {
  const isNew = addresses.get(world)?.topology !== topology;
  if (isNew) addresses.set(world, { topology, versions: new Map(), readUs: 0 });
  const known = addresses.get(world)!;
  const add = (pod: ObjectRecord, sinceUs: number): void => {
    const ip: string | undefined = pod.object['status']?.podIP;
    const [before, version] = [known.versions.get(ip ?? '') ?? [], versionOf(pod)];
    // A pod that is being deleted may already have given its address away.
    if (ip && !isTerminating(pod) && before.at(-1)?.version !== version)
      known.versions.set(ip, [...before, { sinceUs, version }]);
  };
  if (isNew) for (const key of world.byResource.keys('pods')) add(world.object(key)!, 0);
  for (const { atUs, table, key, after } of world.between(known.readUs - 1, Infinity)) {
    if (after && table === 'objects' && key.startsWith('pods/')) add(after as ObjectRecord, atUs);
    known.readUs = atUs;
  }
  return known.versions;
}

/** How many requests each version answered, as far as that is known. */
export function answersByVersion(
  tallies: readonly TallyRecord[],
  versions: VersionsByIp,
): (readonly [version: string, count: number])[] {
  const counts = new Map<string, number>();
  for (const { atUs, targets = [] } of tallies)
    for (const { ip, answered } of targets) {
      const holders = versions.get(ip) ?? [];
      const version = (holders.findLast(({ sinceUs }) => sinceUs <= atUs) ?? holders[0])?.version;
      if (version !== undefined && answered > 0) counts.set(version, (counts.get(version) ?? 0) + answered);
    }
  return [...counts].sort(([a], [b]) => (a < b ? 1 : -1));
}

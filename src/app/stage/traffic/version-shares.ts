import type { ObjectRecord, TallyRecord, Topology } from '../../../protocol/index.ts';
import type { World } from '../../state/index.ts';
import { versionOf } from '../workload-colors.ts';

interface Addresses {
  /** Every reset brings a new topology object. */
  readonly topology: Topology | null;
  readonly versions: Map<string, string>;
  readUs: number;
}

const addresses = new WeakMap<World, Addresses>();

/** The version of the pod that last had each address. It outlives the pod, so that old bars keep their colors. */
export function versionsByIp(world: World, topology: Topology | null): ReadonlyMap<string, string> {
  const isNew = addresses.get(world)?.topology !== topology;
  if (isNew) addresses.set(world, { topology, versions: new Map(), readUs: 0 });
  const known = addresses.get(world)!;
  const add = (pod: ObjectRecord): void => {
    const ip: string | undefined = pod.object['status']?.podIP;
    if (ip) known.versions.set(ip, versionOf(pod));
  };
  if (isNew) for (const key of world.byResource.keys('pods')) add(world.object(key)!);
  for (const { atUs, table, key, after } of world.between(known.readUs - 1, Infinity)) {
    if (after && table === 'objects' && key.startsWith('pods/')) add(after as ObjectRecord);
    known.readUs = atUs;
  }
  return known.versions;
}

/** How many requests each version answered, as far as that is known. */
export function answersByVersion(
  tallies: readonly TallyRecord[],
  versions: ReadonlyMap<string, string>,
): (readonly [version: string, count: number])[] {
  const counts = new Map<string, number>();
  for (const { ip, answered } of tallies.flatMap(({ targets = [] }) => targets)) {
    const version = versions.get(ip);
    if (version !== undefined && answered > 0) counts.set(version, (counts.get(version) ?? 0) + answered);
  }
  return [...counts].sort(([a], [b]) => (a < b ? 1 : -1));
}

import { getOrInsert } from '../../../protocol/collections.ts';
import { isWorker, type MachineRecord, nodeBits } from '../../../protocol/index.ts';
import { nodeHealthOf } from '../../../read-cluster/nodes.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

/** The ID of the column for pods that have no node, or don't exist. */
export const NO_NODE = '';
export const MAX_PLACES = 4;

/** A column of pods: a zone, a node of a small cluster that has only one zone, or the zones that have no column. */
export interface Place {
  readonly id: string;
  readonly kind: 'zone' | 'node' | 'others';
  /** The zones or the node that it stands for. */
  readonly members: readonly string[];
  readonly nodes: number;
  /** The node's name, in a zone that has just one. */
  readonly onlyNode?: string | undefined;
  /** How many of its nodes have no power, and how many of those Kubernetes still reports as Ready. */
  readonly off: number;
  readonly unnoticed: number;
}

const workersByZone = new WeakMap<readonly string[], ReadonlyMap<string, number>>();

/** The number of workers in each zone. */
export function zonesOf(world: World): ReadonlyMap<string, number> {
  const workers = world.machinesByRole.keys('worker');
  return getOrInsert(workersByZone, workers, () => {
    const zones = [...new Set(workers.map((name) => world.get('machines', name)!.zone))].sort();
    return new Map(zones.map((zone) => [zone, world.nodesByZone.count(zone)]));
  });
}

export const isOff = ({ nodes, off }: Place): boolean => nodes > 0 && off === nodes;

export function placesOf({ world, largeCluster }: Snapshot): Place[] {
  const zones = zonesOf(world);
  const workers = world.machinesByRole.keys('worker');
  const off = world.poweredOff
    .keys('')
    .map((name) => world.get('machines', name)!)
    .filter(isWorker);
  const seemsReady = ({ name }: MachineRecord): boolean =>
    largeCluster.exists
      ? largeCluster.nodeNow(largeCluster.indexOf(name) ?? 0).readiness === nodeBits.ready
      : nodeHealthOf(world.object(`nodes/${name}`)).status === 'Ready';
  const place = (kind: Place['kind'], members: readonly string[]): Place => {
    const lost = off.filter(({ name, zone }) => members.includes(kind === 'node' ? name : zone));
    const nodes = members.reduce((sum, member) => sum + (kind === 'node' ? 1 : zones.get(member)!), 0);
    const id = kind === 'others' ? '…' : members[0]!;
    const onlyNode = kind === 'zone' && nodes === 1 ? world.nodesByZone.keys(id)[0] : undefined;
    return { id, kind, members, nodes, onlyNode, off: lost.length, unnoticed: lost.filter(seemsReady).length };
  };
  if (zones.size === 1 && workers.length <= MAX_PLACES) return workers.map((name) => place('node', [name]));
  const all = [...zones.keys()].map((zone) => place('zone', [zone]));
  if (all.length <= MAX_PLACES) return all;
  const kept = all.toSorted((a, b) => Math.sign(b.off) - Math.sign(a.off)).slice(0, MAX_PLACES - 1);
  const others = all.filter((one) => !kept.includes(one)).map(({ id }) => id);
  return [...all.filter((one) => kept.includes(one)), place('others', others)];
}

/** The ID of the column for a node or a zone. A control plane node outside every zone has none. */
export function placeOf(places: readonly Place[], { node = '', zone = '' }): string | undefined {
  return places.find(({ kind, members }) => members.includes(kind === 'node' ? node : zone))?.id;
}

import { KINDS, nodeBits, podCodes } from '../../../protocol/index.ts';
import type { LargeCluster } from '../../state/index.ts';

/** How many of a workload's pods in one zone are Ready, have no power, or are neither. */
export type Crowd = Record<'ok' | 'dead' | 'wait', number>;
/** By the workload's `namespace/kind/name`, and then by zone. Pods without a node are in the zone ''. */
type Crowds = ReadonlyMap<string, ReadonlyMap<string, Crowd>>;

const known = new WeakMap<LargeCluster, { readonly version: number; readonly crowds: Crowds }>();

/** Counts the pods of a large cluster, which aren't sent as objects. */
export function crowdsOf(cluster: LargeCluster): Crowds {
  if (known.get(cluster)?.version === cluster.version) return known.get(cluster)!.crowds;
  const crowds = new Map<string, Map<string, Crowd>>();
  const add = (root: string, zone: string, code: number, isOff: boolean): void => {
    if (code === podCodes.succeeded || code === podCodes.failed) return;
    const zones = crowds.get(root) ?? crowds.set(root, new Map()).get(root)!;
    const crowd = zones.get(zone) ?? zones.set(zone, { ok: 0, dead: 0, wait: 0 }).get(zone)!;
    crowd[isOff ? 'dead' : code === podCodes.ready ? 'ok' : 'wait']++;
  };
  const { kinds, stride, mostPlaces, waiting } = cluster.seats;
  for (let node = 1; node < cluster.nodes.length; node++) {
    const [{ zone }, isOff] = [cluster.nodes[node]!, (cluster.state[node]! & nodeBits.off) !== 0];
    for (let at = node * stride; at < node * stride + mostPlaces; at++) {
      const kind = kinds[at]!;
      if (kind !== 0) add(cluster.families[Math.floor(kind / KINDS)]!.root, zone, kind % KINDS, isOff);
    }
  }
  for (const slot of waiting) add(cluster.familyOf(slot)!.root, '', cluster.codeOf(slot), false);
  known.set(cluster, { version: cluster.version, crowds });
  return crowds;
}

import type { ObjectRecord } from '../../../protocol/index.ts';
import { parseTime, type World } from '../../state/index.ts';

/** The time that a trace covers. */
const TRACE_US = 45_000_000;
/** The size of a trace's own coordinates. */
export const TRACE_BOX = { width: 180, height: 14 };
const BEAT_WIDTH = 6;
const LEASES = 'leases/kube-node-lease/';

const renewedUs = (lease: ObjectRecord | null | undefined): number => parseTime(lease?.object['spec']?.renewTime);

/** When a node last renewed its Lease, or NaN. */
export const lastBeatUs = (world: World, node: string): number => renewedUs(world.object(LEASES + node));

/** The recent times at which each node renewed its Lease, oldest first. */
export function beatsOf(world: World, nodes: readonly string[], nowUs: number): ReadonlyMap<string, number[]> {
  const beats = new Map(nodes.map((node) => [node, [] as number[]]));
  for (const { key, after } of world.between(nowUs - TRACE_US, nowUs))
    if (key.startsWith(LEASES)) beats.get(key.slice(LEASES.length))?.push(renewedUs(after as ObjectRecord | null));
  // After a jump, the history has only the latest one.
  for (const [node, own] of beats)
    beats.set(
      node,
      [...new Set([...own, lastBeatUs(world, node)])].filter((atUs) => atUs > nowUs - TRACE_US),
    );
  return beats;
}

/** SVG paths in `TRACE_BOX`: a spike for each heartbeat, and the flat line since the last. The present is on the right. */
export function tracePath(
  beatsUs: readonly number[],
  nowUs: number,
): { readonly beats: string; readonly since: string } {
  const xs = beatsUs.map((atUs) => (TRACE_BOX.width - BEAT_WIDTH) * (1 - (nowUs - atUs) / TRACE_US));
  return {
    beats: `M0 9${xs.map((x) => `H${x.toFixed(1)}l2 -8l2.5 12l1.5 -4`).join('')}`,
    since: `M${((xs.at(-1) ?? -BEAT_WIDTH) + BEAT_WIDTH).toFixed(1)} 9H${TRACE_BOX.width}`,
  };
}

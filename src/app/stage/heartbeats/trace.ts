import type { ObjectRecord } from '../../../protocol/index.ts';
import { parseTime } from '../../../protocol/time.ts';
import type { World } from '../../state/index.ts';

/** The time that a trace covers. */
const TRACE_US = 50_000_000;
/** The size of a trace's own coordinates. */
export const TRACE_BOX = { width: 200, height: 14 };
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

/** A trace in `TRACE_BOX`. The present is on the right. */
export interface TracePath {
  /** An SVG path with a spike for each heartbeat. */
  readonly beats: string;
  /** Where the flat line since the last one starts. */
  readonly lastX: number;
}

export function tracePath(beatsUs: readonly number[], nowUs: number): TracePath {
  const xs = beatsUs.map((atUs) => (TRACE_BOX.width - BEAT_WIDTH) * (1 - (nowUs - atUs) / TRACE_US));
  return {
    beats: `M0 9${xs.map((x) => `H${x.toFixed(1)}l2 -8l2.5 12l1.5 -4`).join('')}`,
    lastX: Math.round((xs.at(-1) ?? -BEAT_WIDTH) + BEAT_WIDTH),
  };
}

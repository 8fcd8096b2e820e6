import type { ControlPlane } from './control-plane.ts';
import { bottomOf, centerOf, rightOf, type Point, type Rect, type Size } from '../../kit/look/geometry.ts';
import type { Traffic } from './traffic.ts';

/** The components that call the cloud's API. */
export const isCloudClient = (id: string): boolean => /(^|\/)(cloud-controller-manager|cluster-autoscaler)$/.test(id);

export interface CloudClient {
  readonly id: string;
  readonly rect: Rect;
  /** From its card to the API. */
  readonly arrow: readonly Point[];
}

export interface Cloud {
  /** Around the nodes, the Services and the load balancers. */
  readonly frame: Rect;
  readonly api: Rect;
  /** The band under a folded control plane that holds the `clients`. An open one has their cards itself. */
  readonly band?: Rect;
  readonly clients: readonly CloudClient[];
  /** The places for what the quotas still allow, beside the nodes and beside the load balancers. */
  readonly machineQuota: Rect;
  readonly balancerQuota?: Rect;
}

/** The space that the cloud takes around what it holds, in pixels. */
export interface CloudSpace {
  /** Between the control plane and the lane, which is inside the frame. */
  readonly top: number;
  readonly padding: number;
  /** The width of the quotas' column, with the gap on its left. */
  readonly side: number;
}

export const NO_CLOUD: CloudSpace = { top: 0, padding: 0, side: 0 };
const API = { width: 104, height: 24 };
/** The height of a client's row, with two lines on its card and with one. */
const ROW = { roomy: 48, tight: 32 };
const GAP = 8;
/** A narrower stage has short names. */
export const WIDE_CLOUD = 560;

/** Without a band, the latest call is written on the frame's top edge. */
export const cloudSpace = ({ width, height }: Size, hasBand: boolean): CloudSpace => ({
  top: !hasBand ? 24 : height < 260 ? 6 : height < 440 ? 22 : 26,
  padding: width < WIDE_CLOUD ? 3 : height < 440 ? 7 : 10,
  side: width < WIDE_CLOUD ? 60 : 140,
});

export const insideCloud = (row: Rect, { padding, side }: CloudSpace): Rect => ({
  ...row,
  x: padding,
  width: row.width - 2 * padding - side,
});

/** Adds a band for the cloud's clients under the folded control plane. The nodes' wires then start under that. */
export function withCloudBand(folded: ControlPlane, components: readonly string[], size: Size): ControlPlane {
  const count = components.filter(isCloudClient).length;
  const isRoomy = size.width >= WIDE_CLOUD && size.height >= 200 + 150 * count;
  const height = count * (isRoomy ? ROW.roomy : ROW.tight);
  return { ...folded, bar: { ...folded.frame, y: bottomOf(folded.frame), height } };
}

interface CloudContents {
  readonly components: readonly string[];
  readonly band: Rect | undefined;
  readonly lane: Rect;
  readonly workersBottom: number;
  readonly traffic: Traffic;
}

export function layoutCloud(
  { components, band, lane, workersBottom, traffic }: CloudContents,
  { top, padding, side }: CloudSpace,
): Cloud {
  const { width } = lane;
  const y = lane.y - (band ? Math.min(10, top - 4) : top / 2);
  const bottom = Math.max(workersBottom, ...[...traffic.services.values(), ...traffic.entries.values()].map(bottomOf));
  const column = { x: width - padding - side + GAP, width: side - GAP };
  const api = {
    ...API,
    x: width - padding - API.width - (width < WIDE_CLOUD ? 0 : 14),
    y: Math.max(lane.y - top + 1, y - API.height / 2),
  };
  const [entry] = traffic.entries.values();
  return {
    frame: { x: 0, y, width, height: bottom + padding - y },
    api,
    ...(band && { band }),
    clients: band ? clientsIn(band, components.filter(isCloudClient), api) : [],
    machineQuota: { ...column, y: bottomOf(lane), height: workersBottom - bottomOf(lane) },
    ...(entry && { balancerQuota: { ...entry, ...column } }),
  };
}

/** One row each. A lower arrow turns down sooner, so that none cross. */
function clientsIn(band: Rect, ids: readonly string[], api: Rect): CloudClient[] {
  const pitch = band.height / ids.length;
  const isWide = band.width >= WIDE_CLOUD;
  const width = !isWide ? 120 : pitch > ROW.tight ? 230 : 196;
  return ids.map((id, index) => {
    const rect = { x: 6, y: band.y + index * pitch + GAP / 2, width, height: pitch - GAP };
    const [x, { y }] = [(isWide ? centerOf(api).x : rightOf(api) - 12) - 14 * index, centerOf(rect)];
    return {
      id,
      rect,
      arrow: [
        { x: rightOf(rect), y },
        { x, y },
        { x, y: api.y },
      ],
    };
  });
}

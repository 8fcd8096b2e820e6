import { clamp, type Rect } from '../../kit/look/geometry.ts';
import { nodeLabels } from './names.ts';
import { NAME_INSET, NODE_ROW, type CardShape } from './node-card.ts';
import { MONO_WIDTH } from '../../kit/look/text-width.ts';
import { framesOf, groupsOf, ZONE, type Worker, type WorkerLevel, type Workers, type Zone } from './workers.ts';

/** The space on both sides of the rows. Wires to the API server run on the left, and lines to Services on the right. */
const SIDE = 4;
const MAX_HEIGHT = 104;
/** The size of the list of hidden nodes, which is above the rows. */
const MORE = { width: 112, height: 24 };
/** Inside the cloud's frame, the list makes way for the API. */
const BESIDE_CLOUD_API = 42;

interface RowsInput {
  readonly workers: readonly Worker[];
  readonly detailed: boolean;
  /** The nodes that need two lines for a failure's status. */
  readonly failed?: readonly string[];
}

/** Gives each node a row of `area`. `bottom` is below the area if they don't fit. */
export function layoutNodeRows(
  { workers, detailed, failed = [] }: RowsInput,
  area: Rect,
  { hidden }: WorkerLevel,
): Workers & { readonly bottom: number } {
  const groups = groupsOf(workers, detailed, hidden, Infinity);
  const names = groups.flatMap(([, own]) => own);
  const { head, padding } = groups.length > 1 ? ZONE : { head: 0, padding: 0 };
  const gap = area.height / names.length >= 64 ? 6 : 3;
  const room = area.height - groups.length * (head + padding) - (names.length - 1) * gap;
  const tall = names.filter((name) => failed.includes(name)).length;
  const besideTall = (room - tall * NODE_ROW.twoLines) / Math.max(1, names.length - tall);
  const even = room / names.length;
  const usual = clamp(Math.floor(even >= NODE_ROW.twoLines ? even : besideTall), NODE_ROW.oneLine, MAX_HEIGHT);
  const nodes = new Map<string, Rect & CardShape>();
  const zones: Zone[] = [];
  let y = area.y;
  for (const group of groups) {
    const top = y;
    y += head;
    for (const name of group[1]) {
      const height = Math.max(usual, failed.includes(name) ? NODE_ROW.twoLines : 0);
      nodes.set(name, { x: area.x + SIDE, y, width: area.width - 2 * SIDE, height, isRow: true });
      y += height + gap;
    }
    y += padding;
    if (head > 0) zones.push(...framesOf([group], nodes, area.width, top, y - gap));
  }
  const keys = (hidden ?? []).map((name) => `nodes/${name}`);
  const rect = {
    ...MORE,
    x: area.width - SIDE - MORE.width - (area.x > 0 ? BESIDE_CLOUD_API : 0),
    y: area.y - MORE.height - 1,
  };
  return {
    nodes,
    nodeLabels: nodeLabels([...names, ...(hidden ?? [])], Math.floor((NODE_ROW.plate - NAME_INSET - 2) / MONO_WIDTH)),
    gap: 3 * SIDE,
    zones,
    ...(keys.length > 0 && { moreNodes: { rect, keys } }),
    bottom: y - gap,
  };
}

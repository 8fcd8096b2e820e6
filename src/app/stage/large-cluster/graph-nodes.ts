import type { Node } from '@xyflow/react';
import type { PointerEvent } from 'react';
import type { Target } from '../../state/index.ts';
import { neighbour } from '../layout/node-grid.ts';
import { wrapperAttributes } from '../../kit/gestures/targets.ts';
import type { Ground } from './scene.ts';
import type { LargeClusterView, LargeClusterViewStore } from './view.ts';

const fixed = { draggable: false, selectable: false, connectable: false } as const;
const ways = [
  [1, 0],
  [-1, 0],
  [0, 1],
  [0, -1],
] as const;

/** The selected node, or the node of the selected pod. */
function nodeOf(
  selected: Target | null,
  ground: Ground,
  nodeOfPod: (key: string) => string | undefined,
): string | undefined {
  if (selected?.kind !== 'object') return undefined;
  const node = selected.key.startsWith('nodes/') ? selected.key.slice('nodes/'.length) : nodeOfPod(selected.key);
  return node !== undefined && ground.cellOf(node) ? node : undefined;
}

/** The names of the nodes that need DOM elements now. There are only a few, whatever the size of the cluster. */
export function attended(
  ground: Ground,
  { hovered, focused, near }: LargeClusterView,
  selected: Target | null,
  nodeOfPod: (key: string) => string | undefined,
): readonly string[] {
  const names = new Set<string>(ground.rack.zones.flatMap(({ nodes }) => nodes.slice(0, 1)));
  const cell = focused && ground.cellOf(focused.node);
  if (cell)
    for (const way of ways) {
      const next = neighbour(ground.rack, cell, way);
      if (next) names.add(ground.nameAt(next));
    }
  for (const name of [focused?.node, hovered?.node, nodeOf(selected, ground, nodeOfPod), ...near])
    if (name !== undefined) names.add(name);
  return [...names].filter((name) => ground.cellOf(name)).sort();
}

/** The zones, each a group with a summary. */
export const zoneNodes = (ground: Ground): Node[] =>
  ground.rack.zones.map(({ name, x, y, width, height }, index) => ({
    id: `zone ${name}`,
    type: 'fleet-zone',
    position: { x, y },
    width,
    height,
    data: { index, ground },
    ...fixed,
    zIndex: -1,
    focusable: true,
    ariaRole: 'group',
    ariaLabel: name,
    domAttributes: { 'data-zone': String(index) } as object,
    style: { pointerEvents: 'none' },
  }));

/** The graph nodes for the named cluster nodes. */
export const cellNodes = (
  ground: Ground,
  names: readonly string[],
  zoom: number,
  view: LargeClusterViewStore,
  onGrab: (event: PointerEvent<HTMLElement>) => void,
  held: (name: string) => boolean,
): Node[] =>
  names.map((name) => {
    const { x, y, width, height } = ground.rectOf(name, zoom)!;
    return {
      id: name,
      type: 'fleet-cell',
      position: { x, y },
      width,
      height,
      data: { name, ground, view, onGrab },
      ...fixed,
      ariaRole: 'group',
      ariaLabel: name,
      domAttributes: wrapperAttributes({ kind: 'object', key: `nodes/${name}` }),
      style: { pointerEvents: 'all' },
      className: held(name) ? 'nopan is-held' : '',
    };
  });

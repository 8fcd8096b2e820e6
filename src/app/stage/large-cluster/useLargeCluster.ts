import { useReactFlow, type Node } from '@xyflow/react';
import {
  useCallback,
  useMemo,
  useState,
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
} from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { useAppStore } from '../../state/index.ts';
import type { NodeGrid } from '../layout/node-grid.ts';
import { targetAt } from '../../kit/gestures/targets.ts';
import type { TakeNodes } from '../interactions/useDraggedNodes.ts';
import { attended, cellNodes, zoneNodes } from './graph-nodes.ts';
import { moveInGrid } from './keys.ts';
import { Ground } from './scene.ts';
import { useFrame } from './useFrame.ts';
import { createLargeClusterView, sameSpot, type LargeClusterViewStore, type Spot } from './view.ts';

/** A large cluster's geometry, view state, graph nodes and event handlers. */
export interface LargeClusterOnStage {
  readonly ground: Ground;
  readonly view: LargeClusterViewStore;
  readonly nodes: readonly Node[];
  readonly handlers: {
    readonly onPointerMove: (event: PointerEvent<HTMLElement>) => void;
    readonly onPointerDownCapture: (event: PointerEvent<HTMLElement>) => void;
    readonly onMouseDownCapture: (event: MouseEvent<HTMLElement>) => void;
    readonly onClickCapture: (event: MouseEvent<HTMLElement>) => void;
    readonly onPointerLeave: () => void;
    readonly onFocus: (event: FocusEvent<HTMLElement>) => void;
    readonly onBlur: () => void;
    readonly onKeyDownCapture: (event: KeyboardEvent<HTMLElement>) => void;
  };
}

export function useLargeCluster(grid: NodeGrid, take: TakeNodes): LargeClusterOnStage {
  const own = useAppStore();
  const [view] = useState(createLargeClusterView);
  const ground = useMemo(() => new Ground(grid, own.largeCluster), [grid, own]);
  const grab = useGrab(view, take);
  const handlers = useGridInteractions(ground, view, take);
  const selected = useStore(own.selection, (state) => state.selected);
  const nodeOf = (key: string) => own.world.object(key)?.object['spec']?.nodeName as string | undefined;
  const names = useStore(
    view,
    useShallow((state) => attended(ground, state, selected, nodeOf)),
  );
  const zoom = useStore(view, (state) => state.zoom);
  const picked = useStore(view, (state) => state.picked);
  const zones = useMemo(() => zoneNodes(ground), [ground]);
  const nodes = useMemo(() => {
    const isHeld = (name: string): boolean => picked.has(name) || selected?.key === `nodes/${name}`;
    return [...zones, ...cellNodes(ground, names, zoom, view, grab, isHeld)];
  }, [ground, zones, names, zoom, view, grab, picked, selected]);
  return useMemo(() => ({ ground, view, nodes, handlers }), [ground, view, nodes, handlers]);
}

/** Starts dragging the selected nodes. On an unselected node, a mouse drag pans, and a held touch drags that node. */
function useGrab(view: LargeClusterViewStore, take: TakeNodes): (event: PointerEvent<HTMLElement>) => void {
  const own = useAppStore();
  return useCallback(
    (event) => {
      const name = targetAt(event.currentTarget)?.target.key.slice('nodes/'.length);
      if (event.button !== 0 || event.shiftKey || name === undefined) return;
      // Keep the stage's own handler from starting a second drag.
      event.stopPropagation();
      const { picked } = view.getState();
      if (picked.has(name)) take(event, [...picked]);
      else if (event.pointerType === 'touch' || own.selection.getState().selected?.key === `nodes/${name}`)
        take(event, [name]);
    },
    [view, own, take],
  );
}

/** Returns a function that finds the node or pod under the pointer. */
function useSpotUnder(ground: Ground): (event: MouseEvent<HTMLElement>) => Spot | null {
  const { getViewport } = useReactFlow();
  return useCallback(
    (event: MouseEvent<HTMLElement>): Spot | null => {
      const { x, y, zoom } = getViewport();
      const { left, top } = event.currentTarget.getBoundingClientRect();
      const over = (event.target as Element).closest('.react-flow__pane, .react-flow__node-fleet-cell') !== null;
      return over
        ? ground.at({ x: (event.clientX - left - x) / zoom, y: (event.clientY - top - y) / zoom }, zoom)
        : null;
    },
    [ground, getViewport],
  );
}

/** The additional pointer and keyboard handlers for the node grid. */
function useGridInteractions(
  ground: Ground,
  view: LargeClusterViewStore,
  take: TakeNodes,
): LargeClusterOnStage['handlers'] {
  const { getViewport, setViewport } = useReactFlow();
  const frame = useFrame(ground, view);
  const { largeCluster, selection } = useAppStore();
  const under = useSpotUnder(ground);
  const point = useCallback(
    (event: PointerEvent<HTMLElement>): void => {
      const spot = under(event);
      if (!sameSpot(spot, view.getState().hovered)) view.setState({ hovered: spot });
    },
    [under, view],
  );
  /** When a tap's click fires, the node is no longer hovered and has no element, so find it by position. */
  const tap = useCallback(
    (event: MouseEvent<HTMLElement>): void => {
      const spot =
        (event.nativeEvent as globalThis.PointerEvent).pointerType === 'touch' &&
        (event.target as Element).matches('.react-flow__pane')
          ? under(event)
          : null;
      if (spot)
        selection.getState().select({
          kind: 'object',
          key: spot.pod === undefined ? `nodes/${spot.node}` : largeCluster.podKey(spot.pod),
        });
    },
    [under, largeCluster, selection],
  );
  return useMemo(
    () => ({
      onPointerMove: point,
      onPointerDownCapture: (event) => {
        point(event);
        frame(event);
        // Touch has no hover, so the node under a new touch has no element yet.
        const { hovered } = view.getState();
        if (event.pointerType === 'touch' && hovered && (event.target as Element).matches('.react-flow__pane'))
          take(event, [hovered.node]);
      },
      // Otherwise React Flow would pan.
      onMouseDownCapture: (event) => void (event.shiftKey && event.stopPropagation()),
      onClickCapture: (event) => {
        if (event.shiftKey) event.stopPropagation();
        else if (view.getState().picked.size > 0 && (event.target as Element).closest('.react-flow'))
          view.setState({ picked: new Set() });
        else tap(event);
      },
      onPointerLeave: () => view.setState({ hovered: null }),
      onFocus: ({ target, currentTarget }) => {
        const focused = target.matches(':focus-visible') ? spotOf(target) : null;
        if (!sameSpot(focused, view.getState().focused)) view.setState({ focused });
        if (focused) bringIntoView(ground, focused, currentTarget, getViewport(), setViewport);
      },
      onBlur: () => view.setState({ focused: null }),
      onKeyDownCapture: (event) => moveInGrid(event, ground, view),
    }),
    [point, tap, frame, view, ground, take, getViewport, setViewport],
  );
}

/** The node or pod that an element represents. */
function spotOf(element: HTMLElement): Spot | null {
  const cell = element.closest<HTMLElement>('.react-flow__node-fleet-cell');
  const node = cell && targetAt(cell)?.target.key.slice('nodes/'.length);
  if (!node) return null;
  const slot = element.dataset['slot'];
  return slot === undefined ? { node } : { node, pod: Number(slot) };
}

interface Viewport {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/** The view zooms in on a focused pod that is narrower than this, in screen pixels. */
const SMALLEST_FOCUSED = 12;

function bringIntoView(
  ground: Ground,
  { node, pod }: Spot,
  stage: HTMLElement,
  { x, y, zoom }: Viewport,
  move: (to: Viewport, options: { duration: number }) => void,
): void {
  const rect = ground.rectOf(node, zoom)!;
  const { width, height } = stage.getBoundingClientRect();
  const [left, top] = [rect.x * zoom + x, rect.y * zoom + y];
  const tooSmall = pod !== undefined && ground.look(zoom).podWidth < SMALLEST_FOCUSED;
  const seen = left >= 0 && top >= 0 && left + rect.width * zoom <= width && top + rect.height * zoom <= height;
  if (seen && !tooSmall) return;
  const next = tooSmall ? Math.min(width / rect.width, height / rect.height) * 0.6 : zoom;
  move(
    { x: width / 2 - (rect.x + rect.width / 2) * next, y: height / 2 - (rect.y + rect.height / 2) * next, zoom: next },
    { duration: 200 },
  );
}

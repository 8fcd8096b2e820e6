import { useReactFlow, type OnMove, type ReactFlowProps, type Viewport as FlowViewport } from '@xyflow/react';
import { useCallback, useContext, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { isStill, useAppStore, type World } from '../state/index.ts';
import { bottomOf, clamp, type Rect } from '../kit/look/geometry.ts';
import type { Layout } from './layout/layout.ts';
import { TOP_MARGIN, type Viewport } from '../kit/look/viewport.ts';
import { STORAGE } from './disks/useDisks.ts';
import { InvolvedContext } from './involved.ts';
import { nodeOf } from './useSubjectNodes.ts';

/** Drag threshold, in screen pixels. */
const DRAG_THRESHOLD = 8;
const SCROLL_MS = 300;

interface Fit {
  /** The view that the graph starts with. */
  readonly view: FlowViewport;
  /** Whether the content is taller than the stage. */
  readonly overflows: boolean;
  /** Whether content is hidden below the default view. */
  readonly hasMoreBelow: boolean;
  /** Whether the user can pan and zoom. A drawing that fits holds still. */
  readonly isMovable: boolean;
  /** Returns to the default view. */
  readonly reset: () => void;
  readonly scrollDown: () => void;
  readonly gestures: ReactFlowProps;
}

/** The default view: the content at the viewport's zoom, scrolled down by `scroll` stage pixels if it overflows. */
function defaultView({ height }: Layout, { zoom, margin, size }: Viewport, scroll = 0): FlowViewport {
  const y = height <= size.height ? 0 : -scroll;
  return { x: margin, y: Math.round(TOP_MARGIN + y * zoom), zoom };
}

/** Keeps the default view until the user pans or zooms, and scrolls to whatever the guide or the selection is about. */
export function useFit(layout: Layout, viewport: Viewport): Fit {
  const { setViewport } = useReactFlow();
  const maxScroll = Math.max(0, layout.height - viewport.size.height);
  const subject = useSubject(layout, viewport.size.height);
  const [top, bottom] = subject ? [subject.y, Math.max(0, bottomOf(subject) - viewport.size.height)] : [Infinity, 0];
  const home = Math.min(top, bottom);
  const [wanted, setScroll] = useState(home);
  const scroll = Math.min(wanted, maxScroll);
  const { x, y, zoom } = defaultView(layout, viewport, scroll);
  const moved = useRef(false);
  const isMovable = maxScroll > 0 || layout.width > viewport.size.width || layout.grid !== undefined;
  const shownScroll = useRef(scroll);
  useLayoutEffect(() => {
    const scrolled = shownScroll.current !== scroll;
    shownScroll.current = scroll;
    if (scrolled || !isMovable) moved.current = false;
    if (!moved.current) void setViewport({ x, y, zoom }, { duration: scrolled && !isStill() ? SCROLL_MS : 0 });
  }, [setViewport, x, y, zoom, scroll, isMovable]);
  // A step with subjects of its own doesn't keep the position that the previous step left.
  const isNamed = useContext(InvolvedContext).length > 0;
  useEffect(() => setScroll((before) => (isNamed ? home : clamp(before, home, top))), [top, home, isNamed]);
  const onMove: OnMove = useCallback(
    (event, view) => {
      // Without an event, the page itself moved the view.
      if (event !== null && (view.zoom !== zoom || Math.hypot(view.x - x, view.y - y) > DRAG_THRESHOLD))
        moved.current = true;
    },
    [x, y, zoom],
  );
  const reset = (): void => {
    moved.current = false;
    setScroll(home);
    void setViewport(defaultView(layout, viewport, home));
  };
  return {
    view: { x, y, zoom },
    overflows: maxScroll > 0,
    hasMoreBelow: scroll < maxScroll - 4,
    isMovable,
    reset,
    scrollDown: () => setScroll(Math.min(maxScroll, scroll + viewport.size.height * 0.7)),
    gestures: {
      onMove,
      panOnScroll: maxScroll > 0 && !layout.grid,
      panOnDrag: isMovable,
      zoomOnScroll: isMovable,
      zoomOnPinch: isMovable,
      preventScrolling: isMovable,
      autoPanOnNodeFocus: isMovable,
      panActivationKeyCode: null,
      ...(!isMovable && { zoomActivationKeyCode: null }),
    },
  };
}

/**
 * The part of the stage to keep in view. It covers as many subjects of the guide's step as fit into `height`, or else
 * the selection, a node that is off, or the first node.
 */
function useSubject(layout: Layout, height: number): Rect | undefined {
  const { world, storyPlayer, selection } = useAppStore();
  const highlighted = useStore(storyPlayer.state, ({ scene }) => scene?.subjects);
  const named = useContext(InvolvedContext);
  const selected = useStore(selection, (state) => state.selected?.key);
  const off = useStore(world.poweredOff.cell(''));
  const keys = highlighted ?? (selected === undefined ? off.map((name) => `nodes/${name}`) : [selected]);
  const [card] = keys.flatMap((key) => layout.services.get(key) ?? layout.nodes.get(nodeOf(world, key)) ?? []);
  const usual = card ?? (highlighted ? layout.title : [...layout.nodes.values()][0]);
  const rects = named.flatMap((key) => rectOf(layout, world, key) ?? []);
  const [first, ...others] = usual ? (highlighted && card ? [usual, ...rects] : [...rects, usual]) : rects;
  return others.reduce((all, rect) => {
    const y = Math.min(all!.y, rect.y);
    const joined = { ...rect, y, height: Math.max(bottomOf(all!), bottomOf(rect)) - y };
    return joined.height <= height ? joined : all;
  }, first);
}

/** Where an object or actor is drawn. Workloads and what they use are listed in the control plane. */
function rectOf(layout: Layout, world: World, key: string): Rect | undefined {
  const { services, entries, nodes, outside, users, frame } = layout;
  if (key === 'users/traffic') return users;
  if (key === 'outside/cloud') return layout.cloud?.api;
  if (key === 'users/kubectl') return layout.title;
  if (key === STORAGE) return [...layout.disks.values()][0];
  const card =
    services.get(key) ?? layout.disks.get(key) ?? entries.get(key) ?? outside.get(key.replace('outside/', ''));
  return card ?? nodes.get(nodeOf(world, key)) ?? frame;
}

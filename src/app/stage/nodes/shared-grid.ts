import { createContext, useContext, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { listedPods } from '../../state/index.ts';
import { LayersContext } from '../layers/layers.ts';
import type { Layout } from '../layout/layout.ts';
import { nodeRegions } from '../layout/node-card.ts';
import type { NodeNeeds } from '../layout/node-contents.ts';
import { NamesContext } from '../useNames.ts';
import { gridFor, nextGrid, placeAt, podHeightFor, reservedIn, type Field, type Grid } from './slots.ts';
import { keysReadBy } from '../subjects/read-labels.ts';
import { SubjectContext } from '../subjects/useSubject.ts';

/** The number of slots that each node needs, by its name. */
type Places = Readonly<Record<string, number>>;

interface SharedGrid {
  /** The grid of the fullest node, which sets the size of every node's pods. */
  readonly grid: Grid;
  readonly places: StoreApi<Places>;
  /** The number of slots that every node keeps ready, and whether one needs more. */
  readonly reserved: number;
  readonly isCrowded: boolean;
  readonly tallestPods: number;
}

/** A longer name is shortened instead of widening every pod. In pixels. */
const WIDEST_TEXT = 108;

/** Pods take the room that was kept for more of them after their number has been steady this long. */
const SETTLED_MS = 3_000;

export const SharedGridContext = createContext<SharedGrid | undefined>(undefined);

/** Whether pods are too small for the names of their workloads. */
export const isNameless = (shared: SharedGrid | undefined): boolean =>
  shared?.grid.size === 'dot' || shared?.grid.size === 'suffix';

/** The value for `SharedGridContext`. Undefined if no node has a card. */
export function useSharedGrid({ nodes }: Layout): SharedGrid | undefined {
  const { world, deck } = useAppStore();
  const [places] = useState(() => createStore<Places>()(() => ({})));
  const countOn = (node: string): number => listedPods(world.podsByNode.keys(node), world).length;
  const most = useStore(places, (all) => Math.max(1, ...[...nodes.keys()].map((node) => all[node] ?? countOn(node))));
  const fields = [...nodes.values()].map((card) => nodeRegions(card).pods);
  const hasCards = fields.length > 0;
  const least = (side: 'width' | 'height'): number => (hasCards ? Math.min(...fields.map((one) => one[side])) : 0);
  const { podLines = 0, labels, addresses } = useContext(LayersContext);
  const read = keysReadBy(useContext(SubjectContext)?.selectors ?? []).length;
  const textWidth = Math.min(
    WIDEST_TEXT,
    Math.max(useContext(NamesContext).width + 12, read > 0 ? WIDEST_TEXT : labels || addresses ? 86 : 0),
  );
  const podHeight = podHeightFor(Math.max(1, podLines, read && Math.min(4, read + 2)));
  const wide = { width: least('width'), height: least('height'), textWidth: WIDEST_TEXT };
  // A slide isn't waiting for more pods, so it gives a node's room to the few that it has.
  const isRoomy = useStore(deck.state, ({ shown }) => shown) && most <= 2 && gridFor(2, wide).height > podHeight;
  const field = isRoomy ? wide : { ...wide, textWidth };
  const reserved = isRoomy ? 2 : reservedIn(field, podHeight);
  const [before, setGrid] = useState(() => gridFor(Math.max(most, reserved), field));
  const grid = nextGrid(before, most, field, reserved);
  if (grid !== before) setGrid(grid);
  const canGrow = gridFor(Math.max(most, reserved), field).level < grid.level;
  useEffect(() => {
    if (!canGrow) return undefined;
    const timer = setTimeout(() => setGrid((now) => gridFor(Math.max(most, reserved), now.field)), SETTLED_MS);
    return () => clearTimeout(timer);
  }, [canGrow, most, reserved]);
  const isCrowded = most > reserved;
  const tallestPods = heightOf(grid, most);
  return useMemo(
    () => (hasCards ? { grid, places, reserved, isCrowded, tallestPods } : undefined),
    [hasCards, grid, places, reserved, isCrowded, tallestPods],
  );
}

const noPlaces = createStore<Places>()(() => ({}));
const heightOf = (grid: Grid, places: number): number => placeAt(grid, places - 1).y + grid.height;

/** The height that a node's pods take at the shared size, and the most that any node's do. */
export function usePodsHeights(node: string): Pick<NodeNeeds, 'podsHeight' | 'tallestPods'> {
  // React Flow removes the cards one render after the layout has dropped them.
  const { grid, places = noPlaces, tallestPods = 0 } = useContext(SharedGridContext) ?? {};
  return { podsHeight: useStore(places, (all) => (grid ? heightOf(grid, all[node] ?? 1) : 0)), tallestPods };
}

/** Reports how many slots a node needs, and limits its field to the shared pod size. Pending pods have their own size. */
export function useSharedField(node: string, needed: number, field: Field): Field {
  const { grid, places } = useContext(SharedGridContext) ?? {};
  useLayoutEffect(() => places?.setState({ [node]: needed }), [places, node, needed]);
  return grid && node !== '' ? { ...field, usual: grid } : field;
}

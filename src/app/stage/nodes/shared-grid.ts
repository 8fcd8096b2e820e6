import { createContext, useContext, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { listedPods, useAppStore } from '../../state/index.ts';
import { LayersContext } from '../layers/layers.ts';
import type { Layout } from '../layout/layout.ts';
import { nodeRegions } from '../layout/node-card.ts';
import { NamesContext } from '../useNames.ts';
import { gridFor, nextGrid, placeAt, podHeightFor, reservedIn, type Field, type Grid } from './slots.ts';
import { keysReadBy } from '../object-layers/read-labels.ts';
import { ObjectLayerContext } from '../object-layers/useObjectLayer.ts';

/** The number of slots that each node needs, by its name. */
type Places = Readonly<Record<string, number>>;

interface SharedGrid {
  /** The grid of the fullest node, which sets the size of every node's pods. */
  readonly grid: Grid;
  readonly places: StoreApi<Places>;
  /** Whether no pod is under another. Only then do queues pile up under them, so that all look alike. */
  readonly isOneRow: boolean;
}

/** A longer name is shortened instead of widening every pod. In pixels. */
const WIDEST_TEXT = 106;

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
  const read = keysReadBy(useContext(ObjectLayerContext)?.selectors ?? []).length;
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
  const grid = nextGrid(before, Math.max(most, reserved), field);
  if (grid !== before) setGrid(grid);
  const isOneRow = most <= grid.columns;
  return useMemo(() => (hasCards ? { grid, places, isOneRow } : undefined), [hasCards, grid, places, isOneRow]);
}

const noPlaces = createStore<Places>()(() => ({}));

/** The height that a node's pods take at the shared size. */
export function usePodsHeight(node: string): number {
  // React Flow removes the cards one render after the layout has dropped them.
  const { grid, places = noPlaces } = useContext(SharedGridContext) ?? {};
  return useStore(places, (all) => (grid ? placeAt(grid, (all[node] ?? 1) - 1).y + grid.height : 0));
}

/** Reports how many slots a node needs, and limits its field to the shared pod size. Pending pods have their own size. */
export function useSharedField(node: string, needed: number, field: Field): Field {
  const { grid, places } = useContext(SharedGridContext) ?? {};
  useLayoutEffect(() => places?.setState({ [node]: needed }), [places, node, needed]);
  if (node === '') return { ...field, isQueue: true };
  return grid ? { ...field, usual: grid } : field;
}

import { createContext, useContext, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { listedPods } from '../../state/index.ts';
import type { Layout } from '../layout/layout.ts';
import { nodeRegions } from '../layout/node-card.ts';
import { gridFor, nextGrid, type Field, type Grid } from './slots.ts';

/** The number of slots that each node needs, by its name. */
type Places = Readonly<Record<string, number>>;

interface SharedGrid {
  /** The grid of the fullest node, which sets the size of every node's pods. */
  readonly grid: Grid;
  readonly places: StoreApi<Places>;
}

export const SharedGridContext = createContext<SharedGrid | undefined>(undefined);

/** Whether pods are too small for the names of their workloads. */
export const isNameless = (shared: SharedGrid | undefined): boolean =>
  shared?.grid.size === 'dot' || shared?.grid.size === 'suffix';

/** The value for `SharedGridContext`. Undefined if no node has a card. */
export function useSharedGrid({ nodes }: Layout): SharedGrid | undefined {
  const { world } = useAppStore();
  const [places] = useState(() => createStore<Places>()(() => ({})));
  const countOn = (node: string): number => listedPods(world.podsByNode.keys(node), world.isConcealed).length;
  const most = useStore(places, (all) => Math.max(1, ...[...nodes.keys()].map((node) => all[node] ?? countOn(node))));
  const fields = [...nodes.values()].map((card) => nodeRegions(card).pods);
  const hasCards = fields.length > 0;
  const least = (side: 'width' | 'height'): number => (hasCards ? Math.min(...fields.map((one) => one[side])) : 0);
  const field = { width: least('width'), height: least('height') };
  const [before, setGrid] = useState(() => gridFor(most, field));
  const grid = nextGrid(before, most, field);
  if (grid !== before) setGrid(grid);
  return useMemo(() => (hasCards ? { grid, places } : undefined), [hasCards, grid, places]);
}

/** Reports how many slots a node needs, and limits its field to the shared pod size. Pending pods have their own size. */
export function useSharedField(node: string, needed: number, field: Field): Field {
  const { grid, places } = useContext(SharedGridContext) ?? {};
  useLayoutEffect(() => places?.setState({ [node]: needed }), [places, node, needed]);
  return grid && node !== '' ? { ...field, usual: grid } : field;
}

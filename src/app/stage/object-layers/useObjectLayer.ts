import { createContext, useContext, useLayoutEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type PlaybackState, useAppStore, useConcealed, viewUs } from '../../state/index.ts';
import { type Selector, selectorOf } from '../../../read-cluster/selectors.ts';
import { useThrottled } from '../../ui/index.ts';
import { momentOf } from '../desired-state/useWorkloads.ts';
import type { Grid, Slots } from '../nodes/slots.ts';
import {
  candidatesOf,
  namedObjectLayer,
  neededObjectLayer,
  objectLayerNames,
  type ObjectLayer,
} from './choose-layer.ts';

/** The layer has room for this many objects. */
export const MAX_DRAWN = 2;
const REFRESH_MS = 200;

/** Where each node draws its pods, by the node's name. */
export type PodPlaces = Readonly<Partial<Record<string, { readonly grid: Grid; readonly slots: Slots }>>>;

export interface DrawnObjectLayer extends ObjectLayer {
  /** The selectors whose labels the pods show. */
  readonly selectors: readonly Selector[];
  readonly places: StoreApi<PodPlaces>;
}

export const ObjectLayerContext = createContext<DrawnObjectLayer | undefined>(undefined);

/** The subject that the guide's step, the user or the cluster's state asks for, in that order. */
export function useObjectLayer(): DrawnObjectLayer | undefined {
  const { world, marks, playback, settings, highlight, largeCluster } = useAppStore();
  const chosen = useStore(settings, ({ layers }) => objectLayerNames.find((name) => layers.includes(name)));
  const shown = useStore(highlight, (state) => state.shown);
  const isConcealed = useConcealed();
  const [places] = useState(() => createStore<PodPlaces>()(() => ({})));
  const read = useMemo(() => {
    const find = (nowUs: number): ObjectLayer | undefined => {
      // The page has few of a large cluster's pods.
      if (largeCluster.exists) return undefined;
      // A step keeps its own picture. In a challenge, a layer would point at the cause.
      if (shown.length > 0 || isConcealed) return namedObjectLayer(shown, world);
      const needed = neededObjectLayer({ world, marks, nowUs });
      return chosen && chosen !== needed?.name ? { name: chosen, keys: candidatesOf(chosen, world) } : needed;
    };
    let [moment, json] = ['', ''];
    return (state: PlaybackState): string => {
      if (momentOf(state) === moment) return json;
      moment = momentOf(state);
      const subject = find(viewUs(state));
      const drawn = subject?.name === 'selectors' ? subject.keys.slice(0, MAX_DRAWN) : [];
      const selectors = drawn.map((key) => selectorOf(world.object(key)));
      return (json = subject ? JSON.stringify({ ...subject, selectors }) : '');
    };
  }, [world, marks, largeCluster, chosen, shown, isConcealed]);
  const json = useThrottled(playback, read, REFRESH_MS);
  return useMemo(() => (json ? { ...(JSON.parse(json) as DrawnObjectLayer), places } : undefined), [json, places]);
}

/** Tells the subject's layer where a node's pods are, so that its lines can reach them. */
export function useReportedPlaces(node: string, grid: Grid, slots: Slots): void {
  const places = useContext(ObjectLayerContext)?.places;
  useLayoutEffect(() => places?.setState({ [node]: { grid, slots } }), [places, node, grid, slots]);
}

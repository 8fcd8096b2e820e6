import { createContext, useMemo } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { inspectionOf } from '../../../protocol/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { isHighlighted, type World } from '../../state/index.ts';
import { useRevision } from '../desired-state/useWorkloads.ts';
import type { Layout, Point } from '../layout/layout.ts';
import { versionOf } from '../workload-colors.ts';
import { endpointsOf } from '../../state/endpoints.ts';
import type { Entry } from './entries.ts';

/** A pod that a Service sends requests to. */
export interface Backend {
  /** The keys of the Service and the pod. */
  readonly service: string;
  readonly pod: string;
  readonly ip: string;
  readonly node: string;
  readonly version: string;
  /** Whether its node has no power, so that it can't respond. */
  readonly dead: boolean;
  /** Whether a line from its Service is drawn. Requests travel to it either way. */
  readonly hasLine?: boolean;
}

/** With more endpoints, finding their paths would slow the page down. */
const MAX_BACKENDS = 100;
/** With more endpoints, lines to each would hide the pods. With more nodes, lines would fill the gaps between rows. */
const [MAX_LINED_PODS, MAX_LINED_NODES] = [12, 12];

/** Where the lines from Services end. */
type Lines = 'pods' | 'nodes' | 'none';

/** Lines reach the pods if these are few and large, and all nodes are directly above the Services. */
export function linesFor({ nodes, hasRows }: Layout, backends: readonly Backend[], arePodsSmall: boolean): Lines {
  const cards = [...nodes.values()];
  if (hasRows || cards.some(({ y }) => y !== cards[0]!.y)) return nodes.size > MAX_LINED_NODES ? 'none' : 'nodes';
  return arePodsSmall || backends.filter(({ hasLine }) => hasLine).length > MAX_LINED_PODS ? 'nodes' : 'pods';
}

/** With more Services, only those that are pointed at, selected, named by the guide or in use get lines. */
const MAX_LINED_SERVICES = 3;

/** The ready endpoints of the given Services. Empty if there are too many to draw. */
export function backendsOf(world: World, services: readonly string[]): Backend[] {
  const ready = services.flatMap((service) =>
    endpointsOf(world, service)
      .filter((endpoint) => endpoint.ready)
      .map((endpoint) => ({ service, ...endpoint })),
  );
  if (ready.length > MAX_BACKENDS) return [];
  return ready.flatMap(({ service, pod, ip, node, dead }) => {
    const record = world.object(pod);
    return record ? [{ service, pod, ip, node, dead, version: versionOf(record) }] : [];
  });
}

/** The backends of the Services on the stage. The same array is returned until one of them changes. */
export function useBackends(layout: Layout): readonly Backend[] {
  const { world, highlight, selection } = useAppStore();
  const keys = [...layout.services.keys()];
  const pointed = useStore(
    highlight,
    useShallow((state) => keys.filter((key) => isHighlighted(state, key))),
  );
  const selected = useStore(selection, (state) => keys.find((key) => key === state.selected?.key));
  useRevision();
  useStore(world.poweredOff.cell(''));
  const { streams = [] } = inspectionOf(world.get('actors', 'users/traffic'), 'traffic') ?? {};
  const isUsed = (key: string): boolean => streams.some(({ service }) => key === `services/${service}`);
  const wanted = keys.filter(
    (key) => keys.length <= MAX_LINED_SERVICES || key === selected || pointed.includes(key) || isUsed(key),
  );
  // A line from the second row would cross the first.
  const isInFirstRow = (key: string): boolean => layout.services.get(key)!.y === layout.services.get(keys[0]!)!.y;
  const all = layout.grid ? [] : backendsOf(world, keys);
  const backends = all.length > 0 || layout.grid || wanted.length === keys.length ? all : backendsOf(world, wanted);
  const json = JSON.stringify(
    backends.map((backend) => ({
      ...backend,
      hasLine: wanted.includes(backend.service) && isInFirstRow(backend.service),
    })),
  );
  return useMemo(() => JSON.parse(json) as Backend[], [json]);
}

/** Each backend's line from its pod to its node's edge, by the pod's key, relative to the corner of the node's pod field. */
export type PodPorts = StoreApi<ReadonlyMap<string, readonly Point[]>>;
export const createPodPorts = (): PodPorts => createStore<ReadonlyMap<string, readonly Point[]>>()(() => new Map());

interface TrafficContextValue {
  readonly backends: readonly Backend[];
  readonly entries: readonly Entry[];
  readonly ports: PodPorts;
  readonly lines: Lines;
}

export const TrafficContext = createContext<TrafficContextValue>({
  backends: [],
  entries: [],
  ports: createPodPorts(),
  lines: 'none',
});

import { createContext, useMemo } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { isHighlighted, useAppStore, useConcealed, type World } from '../../state/index.ts';
import { useRevision } from '../desired-state/useWorkloads.ts';
import type { Point } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';
import type { Entry } from '../../kit/traffic/entries.ts';
import { useCalls } from './useCalls.ts';
import { useTallies } from './useTallies.ts';
import { streamsIn } from '../../state/queries/traffic.ts';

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
  /** Whether its Service's wires are drawn. */
  readonly hasLine?: boolean;
  /** Whether it's dead, or its recent requests all failed, other than through a Service that it calls. */
  readonly fails?: boolean;
}

/** With more endpoints, finding their paths would slow the page down. */
const MAX_BACKENDS = 100;
/** With more nodes, lines would fill the gaps between their rows. */
const MAX_LINED_NODES = 12;
/** A pod's wire stays red this long after a failed request, because it may get none for a few seconds. */
const FAILING_US = 4_000_000;

function hasRoomForLines({ nodes, hasRows }: Layout): boolean {
  const cards = [...nodes.values()];
  return nodes.size <= MAX_LINED_NODES || !(hasRows || cards.some(({ y }) => y !== cards[0]!.y));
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

/** The addresses of the pods whose recent requests all failed. In a challenge, they would give the cause away. */
function useFailingIps(): ReadonlySet<string> {
  const [{ tallies }, isConcealed] = [useTallies(FAILING_US), useConcealed()];
  const targets = isConcealed ? [] : tallies.flatMap((tally) => tally.targets ?? []);
  const answering = new Set(targets.flatMap(({ ip, answered }) => (answered > 0 ? ip : [])));
  return new Set(targets.flatMap(({ ip, failed }) => (failed > 0 && !answering.has(ip) ? ip : [])));
}

/** The backends of the Services on the stage. The same array is returned until one of them changes. */
export function useBackends(layout: Layout): readonly Backend[] {
  const { world, highlight, selection } = useAppStore();
  const keys = [...layout.services.keys()];
  const pointed = useStore(
    highlight,
    useShallow((state) => keys.filter((key) => isHighlighted(state, key))),
  );
  const selected = useStore(selection, (state) => state.selected?.key);
  const failing = useFailingIps();
  const { called, drawn } = useCalls();
  const failedCallers = drawn.flatMap(({ fails, pods }) => (fails ? pods : []));
  useRevision();
  useStore(world.poweredOff.cell(''));
  const streams = streamsIn(world);
  const isUsed = (key: string): boolean => streams.some(({ service }) => key === `services/${service}`);
  const isSelected = (key: string): boolean =>
    key === selected || (selected !== undefined && endpointsOf(world, key).some(({ pod }) => pod === selected));
  // The lines of a Service that only pods call would run into those of the calls.
  const isUsual = (key: string): boolean =>
    keys.length <= MAX_LINED_SERVICES && !(keys.length > 1 && called.includes(key));
  const wanted = keys.filter((key) => isUsual(key) || pointed.includes(key) || isUsed(key) || isSelected(key));
  const hasRoom = hasRoomForLines(layout);
  // A line from the second row would cross the first.
  const isInFirstRow = (key: string): boolean => layout.services.get(key)!.y === layout.services.get(keys[0]!)!.y;
  const all = layout.grid ? [] : backendsOf(world, keys);
  const backends = all.length > 0 || layout.grid || wanted.length === keys.length ? all : backendsOf(world, wanted);
  const json = JSON.stringify(
    backends.map((backend) => ({
      ...backend,
      hasLine: hasRoom && wanted.includes(backend.service) && isInFirstRow(backend.service),
      fails: backend.dead || (failing.has(backend.ip) && !failedCallers.includes(backend.pod)),
    })),
  );
  return useMemo(() => JSON.parse(json) as Backend[], [json]);
}

export const portKeyOf = ({ service, pod }: Backend): string => `${service} ${pod}`;

/** Each backend's line from its pod to its node's edge, by `portKeyOf`, relative to the corner of the node's pod field. */
export type PodPorts = StoreApi<ReadonlyMap<string, readonly Point[]>>;
export const createPodPorts = (): PodPorts => createStore<ReadonlyMap<string, readonly Point[]>>()(() => new Map());

interface TrafficContextValue {
  readonly backends: readonly Backend[];
  readonly entries: readonly Entry[];
  readonly ports: PodPorts;
}

export const TrafficContext = createContext<TrafficContextValue>({
  backends: [],
  entries: [],
  ports: createPodPorts(),
});

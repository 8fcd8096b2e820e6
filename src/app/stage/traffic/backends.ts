import { createContext, useMemo } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { isHighlighted, useAppStore, useConcealed, type World } from '../../state/index.ts';
import { useRevision } from '../desired-state/useWorkloads.ts';
import type { Point } from '../../kit/look/geometry.ts';
import type { Layout } from '../layout/layout.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import { endpointsOf } from '../../../read-cluster/endpoints.ts';
import type { Entry } from '../../kit/traffic/entries.ts';
import type { DrawnDisk } from '../disks/useDisks.ts';
import type { StageCalls } from './service-calls.ts';
import { useTallies } from './useTallies.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';

/** A pod that a Service sends requests to, or that uses a disk. */
export interface Backend {
  /** The keys of the Service or the disk, and of the pod. */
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
  /** Set for a disk's wire. */
  readonly disk?: 'mounted' | 'waiting';
}

export const lineClassOf = ({ disk, dead, fails }: Backend): string | undefined =>
  disk ? `disk-line disk-line--${dead ? 'dead' : disk}` : fails ? 'is-failing' : undefined;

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

/** The ready endpoints of a Service. Empty if there are too many to draw. */
export function backendsOf(world: World, service: string): Backend[] {
  const ready = endpointsOf(world, service).filter((endpoint) => endpoint.ready);
  if (ready.length > MAX_BACKENDS) return [];
  return ready.flatMap(({ pod, ip, node, dead }) => {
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

/** The Service that is pointed at, or else selected, itself or by one of its pods, or else named by the guide. */
function useChosenService(keys: readonly string[]): string | undefined {
  const { world, highlight, selection } = useAppStore();
  const hovered = useStore(highlight, (state) => keys.find((key) => key === state.hovered));
  const named = useStore(highlight, (state) => keys.find((key) => isHighlighted(state, key)));
  const selected = useStore(selection, (state) => state.selected?.key);
  const isSelected = ({ pod }: Backend): boolean => [pod, topOwnerKeyOf(world, world.object(pod)!)].includes(selected!);
  const serving = (key: string): boolean => backendsOf(world, key).some(isSelected);
  return hovered ?? (selected && (keys.includes(selected) ? selected : keys.find(serving))) ?? named;
}

/**
 * The backends of the Services on the stage, and the disks' pods. One Service has wires: the chosen one, or else a
 * failing one that has endpoints, or else the users'. The same array is returned until one of them changes.
 */
export function useBackends(layout: Layout, calls: StageCalls, disks: readonly DrawnDisk[]): readonly Backend[] {
  const { world } = useAppStore();
  const keys = [...new Set([...calls.entrances, ...layout.services.keys()])].filter((key) => layout.services.has(key));
  const [chosen, failingIps, isConcealed] = [useChosenService(keys), useFailingIps(), useConcealed()];
  useRevision();
  useStore(world.poweredOff.cell(''));
  const all = (layout.grid ? [] : keys)
    .flatMap((key) => backendsOf(world, key))
    .map((one) => ({ ...one, fails: one.dead || (failingIps.has(one.ip) && !calls.failingPods.includes(one.pod)) }));
  const isFailing = ({ service, fails }: Backend): boolean =>
    !isConcealed && (fails === true || calls.calls.some((call) => call.fails && call.to === service));
  const wired = chosen ?? all.find(isFailing)?.service ?? keys[0];
  const hasRoom = hasRoomForLines(layout);
  const json = JSON.stringify([
    ...all
      .filter(({ service }) => service === wired || calls.entrances.includes(service))
      .map((backend) => ({ ...backend, hasLine: hasRoom && backend.service === wired })),
    ...disks
      .flatMap(({ key, wires }) => (hasRoom && layout.disks.has(key) ? wires : []))
      .map((wire) => ({ ...wire, hasLine: true })),
  ]);
  return useMemo(() => JSON.parse(json) as Backend[], [json]);
}

export const portKeyOf = ({ service, pod }: Backend): string => `${service} ${pod}`;

/** Each backend's line from its pod to its node's edge, by `portKeyOf`, relative to the corner of the node's pod field. */
export type PodPorts = StoreApi<ReadonlyMap<string, readonly Point[]>>;
export const createPodPorts = (): PodPorts => createStore<ReadonlyMap<string, readonly Point[]>>()(() => new Map());

interface TrafficContextValue extends Pick<StageCalls, 'calls' | 'lacksDns'> {
  readonly backends: readonly Backend[];
  readonly entries: readonly Entry[];
  readonly disks: readonly DrawnDisk[];
  readonly ports: PodPorts;
}

export const TrafficContext = createContext<TrafficContextValue>({
  backends: [],
  entries: [],
  calls: [],
  lacksDns: false,
  disks: [],
  ports: createPodPorts(),
});

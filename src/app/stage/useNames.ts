import { createContext, useMemo } from 'react';
import { useStore } from 'zustand';
import type { ObjectRecord } from '../../protocol/index.ts';
import { splitObjectKey } from '../../read-cluster/objects.ts';
import { useAppStore, type World } from '../state/index.ts';
import { fitsIn } from './layout/names.ts';
import { textWidth } from '../kit/look/text-width.ts';
import { nameParts } from '../../read-cluster/pod-names.ts';
import { type Fits, sharedPrefix, shorten, shortNames } from '../kit/names/short-names.ts';

/** How the Cluster view shortens the names of workloads. */
export interface Names {
  /** The start that most workloads and Services share. It is shown once, and labels leave it out. */
  readonly prefix: string;
  /** The number of the user's workloads. */
  readonly count: number;
  /** The width of the longest label in 12 px type, in pixels. */
  readonly width: number;
  /** The label of a workload in a space `width` pixels wide. No two workloads get the same one. */
  readonly labelOf: (name: string, width: number) => string;
}

/** Most system pods' names start alike, so that start is the first part to go. */
const systemLabel = (name: string, fits: Fits): string =>
  fits(name) ? name : shorten(name.replace(/^kube-/, ''), fits, 1);

export function namesOf(workloads: readonly string[], services: readonly string[] = []): Names {
  const prefix = sharedPrefix([...workloads, ...services]);
  const byWidth = new Map<number, ReadonlyMap<string, string>>();
  const labelOf = (name: string, width: number): string => {
    if (!byWidth.has(width)) byWidth.set(width, shortNames(workloads, fitsIn(width), prefix));
    return byWidth.get(width)!.get(name) ?? systemLabel(name, fitsIn(width));
  };
  const width = Math.ceil(Math.max(0, ...workloads.map((name) => textWidth(name.replace(prefix, '')))));
  return { prefix, width, count: new Set(workloads).size, labelOf };
}

export const NamesContext = createContext(namesOf([]));

const SYSTEM = /^[a-z]+\/(kube-(system|flannel)\/|default\/kubernetes$)/;

const workloadKey = (pod: ObjectRecord): string =>
  `workloads/${pod.object.metadata.namespace}/${nameParts(pod).workload}`;

/** The sorted names of the user's objects of one resource, as one string. A pod has the name of its workload. */
function useJoined(world: World, resource: string): string {
  return useStore(world.byResource.cell(resource), (keys) => {
    const own = keys.filter((key) => !SYSTEM.test(key) && world.filter.shows(key));
    const named = resource === 'pods' ? new Set(own.map((key) => workloadKey(world.object(key)!))) : own;
    const names = [...named]
      .map(splitObjectKey)
      .map(({ namespace, name }) => (resource === 'services' ? name : world.filter.labelOf(namespace, name)));
    return [...new Set(names)].sort().join(' ');
  });
}

/** The names at the moment that is shown. The same value is returned until one comes or goes. */
export function useNames(): Names {
  const { world } = useAppStore();
  const workloads = [
    useJoined(world, 'pods'),
    useJoined(world, 'deployments'),
    useJoined(world, 'statefulsets'),
    useJoined(world, 'daemonsets'),
    useJoined(world, 'jobs'),
  ].join(' ');
  const services = useJoined(world, 'services');
  return useMemo(() => namesOf(workloads.match(/\S+/g) ?? [], services.match(/\S+/g) ?? []), [workloads, services]);
}

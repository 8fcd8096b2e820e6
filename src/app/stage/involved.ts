import { createContext, useMemo } from 'react';
import { useStore } from 'zustand';
import type { ObjectRecord } from '../../protocol/index.ts';
import { resourceOfKind } from '../../protocol/teaching/stage-names.ts';
import { nodeNameOf } from '../../read-cluster/pods.ts';
import { isRelated } from '../kit/attachments/related.ts';
import { type PlaybackState, refersTo, useAppStore, type World } from '../state/index.ts';
import { useThrottled } from '../ui/index.ts';

/** Limits on what is examined, so that the cost doesn't grow with the cluster. */
const [MAX_OBJECTS, MAX_NODES] = [60, 12];
const REFRESH_MS = 250;

const NODE_DETAIL = /^(cri|rules|usage|zone|taint|nodeselector|affinity|gpu)$/;
/** The details whose lines are in etcd's card. */
const IN_ETCD = /^(toleration|nodeselector|selector|gpu|probe\/.*)$/;
const DRAWN_ELSEWHERE = /^(pods|nodes|services|ingresses|gateways)\//;
const CONTROL_PLANE = /^(etcd|kube-apiserver)$|scheduler|controller-manager/;

/** Everything that a name stands for in the Cluster view, with the nodes that its pods and daemons are on. */
function keysOf(world: World, name: string): string[] {
  const { byResource, machinesByRole } = world;
  const objects = byResource
    .keys(resourceOfKind(name.split('/')[0]!) ?? '')
    .filter((key) => refersTo(name, key))
    .slice(0, MAX_OBJECTS);
  const owners = objects.filter((key) => !/^(pods|nodes)\//.test(key));
  const isOwned = (pod: ObjectRecord): boolean => owners.some((key) => isRelated(pod, key));
  const pods = byResource
    .keys('pods')
    .filter((key) => objects.includes(key) || !key.startsWith('pods/kube-'))
    .slice(0, MAX_OBJECTS)
    .filter((key) => objects.includes(key) || isOwned(world.object(key)!));
  const workers = machinesByRole.count('worker') > MAX_NODES ? [] : machinesByRole.keys('worker');
  const actors = [...world.tables.actors.values()].filter(
    ({ id, machine, component }) =>
      refersTo(name, id) ||
      (/^(control-plane|leader)$/.test(name) && !workers.includes(machine) && CONTROL_PLANE.test(component)),
  );
  const daemons = actors.filter(({ machine }) => workers.includes(machine));
  const machines = NODE_DETAIL.test(name)
    ? workers
    : [...daemons.map(({ machine }) => machine), ...pods.map((key) => nodeNameOf(world.object(key)!))];
  const isInEtcd = IN_ETCD.test(name) || objects.some((key) => !DRAWN_ELSEWHERE.test(key));
  return [
    ...objects,
    ...(daemons.length > 0 ? daemons : actors).map(({ id }) => id),
    ...(isInEtcd ? machinesByRole.keys('control-plane').slice(0, 1) : []).map((machine) => `${machine}/etcd`),
    ...pods,
    ...machines.filter(Boolean).map((node) => `nodes/${node}`),
  ];
}

/** The object keys and actor IDs that the guide's step is about, most important first. They never fade. */
export const InvolvedContext = createContext<readonly string[]>([]);

/** The value for `InvolvedContext`. The same array is returned until it changes. */
export function useInvolved(): readonly string[] {
  const { world, playback, highlight } = useAppStore();
  const shown = useStore(highlight, (state) => state.shown);
  const read = useMemo(() => {
    let [revision, joined] = [-1, ''];
    return (state: PlaybackState): string => {
      if (state.revision !== revision)
        [revision, joined] = [state.revision, [...new Set(shown.flatMap((name) => keysOf(world, name)))].join()];
      return joined;
    };
  }, [world, shown]);
  const joined = useThrottled(playback, read, REFRESH_MS);
  return useMemo(() => joined.split(',').filter(Boolean), [joined]);
}

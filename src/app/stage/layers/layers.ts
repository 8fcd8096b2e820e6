import { createContext } from 'react';
import { resourceOfKind } from '../../../protocol/teaching/stage-names.ts';
import { nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { conditionOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import type { World } from '../../state/index.ts';
import { isCloudNeeded } from '../cloud/needed.ts';
import type { ListedWorkload } from '../desired-state/workloads.ts';

/** The details that the Cluster view leaves out by default. Settings store these names. */
export const layerNames = [
  'meters',
  'images',
  'addresses',
  'labels',
  'replicaSets',
  'registry',
  'cloud',
  'messages',
] as const;
export type Layer = (typeof layerNames)[number];

export interface Layers extends Readonly<Partial<Record<Layer, true>>> {
  /** Whether a node with room for one meter shows memory instead of CPU. All nodes show the same one. */
  readonly lacksMemory?: true;
  /** What a step asks pods to show of their resources. */
  readonly qos?: true;
  readonly limits?: true;
  /** The versions whose pods leave out their image, because only another workload needs that layer. */
  readonly steadyVersions?: readonly string[];
  /** The lines that each pod needs for the layers that the user has turned on. */
  readonly podLines?: number;
}

export const LayersContext = createContext<Layers>({});

/** By a detail's name, or by the resource of a named object. */
const BY_NAME = new Map<string, readonly (keyof Layers)[]>([
  ['usage', ['meters']],
  ['gpu', ['meters']],
  ['qos', ['qos']],
  ['limits', ['limits']],
  ['image', ['images']],
  ['cri', ['images', 'registry']],
  ['registry', ['images', 'registry']],
  ['cloud', ['cloud']],
  ['ip', ['addresses']],
  ['services', ['addresses']],
  ['replicasets', ['replicaSets']],
  ['selector', ['labels']],
]);

/** The layers that the names in a step's `show` need. */
export const namedLayers = (shown: readonly string[]): (keyof Layers)[] =>
  shown.flatMap((name) => BY_NAME.get(name) ?? BY_NAME.get(resourceOfKind(name.split('/')[0]!) ?? '') ?? []);

/** Whether a step is about the requests and limits that are written on the pods, which then get the stage. */
export const isAboutResources = (shown: readonly string[]): boolean =>
  shown.includes('qos') || shown.includes('limits');

/** Limits what is examined, so that the cost doesn't grow with the cluster. */
const MAX_EXAMINED = 60;

/** The layers that explain what is happening now. */
export function neededLayers(world: World, workloads: readonly ListedWorkload[]): Layers {
  const recordsOf = (keys: readonly string[]) => keys.slice(0, MAX_EXAMINED).flatMap((key) => world.object(key) ?? []);
  const waiting = recordsOf(world.pendingPods.keys(''));
  const shortages = [
    ...waiting.map((pod) => conditionOf(pod, 'PodScheduled')?.message),
    ...recordsOf(world.byResource.keys('nodes')).flatMap((node) => nodeHealthOf(node).pressures),
  ].join();
  const nodesShortOf = (resource: string): number =>
    Number(new RegExp(`(\\d+) Insufficient ${resource}`).exec(shortages)?.[1] ?? 0);
  const failsToPull = waiting.some((pod) => /ImagePull|ErrImage|InvalidImage/.test(podStatusOf(pod).status));
  const hasTwoImages = ({ sets, container }: ListedWorkload): boolean =>
    sets.some(({ pods: [oldest], image }) => {
      const running: unknown = oldest && world.object(oldest.key)?.object['spec']?.containers?.[0]?.image;
      return image !== container.image || (running ?? image) !== image;
    });
  const hasImages = failsToPull || workloads.some(hasTwoImages);
  const steady = workloads.filter((one) => !one.changing && !hasTwoImages(one));
  const steadyVersions = steady.flatMap(({ sets }) => sets[0]?.pods[0]?.version ?? []);
  return {
    ...(/Insufficient|MemoryPressure/.test(shortages) && { meters: true }),
    ...((shortages.includes('MemoryPressure') || nodesShortOf('memory') > nodesShortOf('cpu')) && {
      lacksMemory: true,
    }),
    ...(hasImages && { images: true, steadyVersions }),
    ...(isCloudNeeded(world) && { cloud: true }),
    ...(failsToPull && { registry: true }),
  };
}

import { createContext } from 'react';
import { conditionOf } from '../../../protocol/index.ts';
import { resourceOfKind } from '../../../protocol/stage-subjects.ts';
import type { World } from '../../state/index.ts';
import type { Workload } from '../desired-state/workloads.ts';
import { nodeView } from '../node-view.ts';
import { podView } from '../pod-view.ts';

/** The details that the Cluster view leaves out by default. Settings store these names. */
export const layerNames = ['meters', 'images', 'addresses', 'labels', 'replicaSets', 'registry'] as const;
export type Layer = (typeof layerNames)[number];

export interface Layers extends Readonly<Partial<Record<Layer, true>>> {
  /** Whether a node with room for one meter shows memory instead of CPU. All nodes show the same one. */
  readonly lacksMemory?: true;
  /** The lines that each pod needs for the layers that the user has turned on. */
  readonly podLines?: number;
}

export const LayersContext = createContext<Layers>({});

const BY_DETAIL = new Map<string, readonly Layer[]>([
  ['usage', ['meters']],
  ['gpu', ['meters']],
  ['qos', ['meters']],
  ['image', ['images']],
  ['cri', ['images', 'registry']],
  ['registry', ['images', 'registry']],
  ['ip', ['addresses']],
  ['selector', ['labels']],
]);

/** The layers that the names in a step's `show` need. */
export const namedLayers = (shown: readonly string[]): Layer[] =>
  shown.flatMap((name) =>
    resourceOfKind(name.split('/')[0]!) === 'replicasets' ? 'replicaSets' : (BY_DETAIL.get(name) ?? []),
  );

/** Limits what is examined, so that the cost doesn't grow with the cluster. */
const MAX_EXAMINED = 60;

/** The layers that explain what is happening now. */
export function neededLayers(world: World, workloads: readonly Workload[]): Layers {
  const recordsOf = (keys: readonly string[]) => keys.slice(0, MAX_EXAMINED).flatMap((key) => world.object(key) ?? []);
  const waiting = recordsOf(world.pendingPods.keys(''));
  const shortages = [
    ...waiting.map((pod) => conditionOf(pod, 'PodScheduled')?.message),
    ...recordsOf(world.byResource.keys('nodes')).flatMap((node) => nodeView(node).pressures),
  ].join();
  const failsToPull = waiting.some((pod) => /ImagePull|ErrImage|InvalidImage/.test(podView(pod).status));
  const hasTwoImages = ({ sets, container }: Workload): boolean =>
    sets.some(({ pods: [oldest], image }) => {
      const running: unknown = oldest && world.object(oldest.key)?.object['spec']?.containers?.[0]?.image;
      return image !== container.image || (running ?? image) !== image;
    });
  return {
    ...(/Insufficient|MemoryPressure/.test(shortages) && { meters: true }),
    ...(/Insufficient memory|MemoryPressure/.test(shortages) && { lacksMemory: true }),
    ...((failsToPull || workloads.some(hasTwoImages)) && { images: true }),
    ...(failsToPull && { registry: true }),
  };
}

import { useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { nodeHealthOf } from '../../read-cluster/nodes.ts';
import { podStatusOf } from '../../read-cluster/pod-status.ts';
import { nodeNameOf } from '../../read-cluster/pods.ts';
import { listedPods, type PlaybackState, useAppStore, type World } from '../state/index.ts';
import { useThrottled } from '../ui/index.ts';
import { nodeFailureOf } from '../../read-cluster/node-failure.ts';
import { keeping, LOOK_MS } from '../kit/failures/useNodeFailure.ts';
import { InvolvedContext } from './involved.ts';
import { MAX_FITTED_NODES } from './layout/layout.ts';
import { placeOf } from './layout/route.ts';
import { usePullHint } from './nodes/PullHint.tsx';

/** The name of the node that an object or actor is, or runs on. */
export function nodeOf(world: World, key: string): string {
  if (key.startsWith('nodes/')) return key.slice('nodes/'.length);
  const pod = key.startsWith('pods/') ? world.object(key) : undefined;
  return pod ? (nodeNameOf(pod) ?? '') : placeOf(key).machine;
}

interface Trouble {
  /** The nodes that show a failure's status. */
  readonly failed: readonly string[];
  /** The nodes that aren't Ready or have a failing pod. */
  readonly unhealthy: readonly string[];
}

/** Returns a selector for the nodes in trouble. It examines pods only when an object has changed. */
function troubleIn(world: World): (state: PlaybackState) => Trouble {
  const isUnhealthy = (name: string): boolean =>
    ['bad', 'lost'].includes(nodeHealthOf(world.object(`nodes/${name}`)).tone) ||
    listedPods(world.podsByNode.keys(name), world).some((key) => podStatusOf(world.object(key)!).tone === 'bad');
  let [revision, unhealthy]: [number, string[]] = [-1, []];
  const names = (): readonly string[] =>
    world.machinesByRole.count('worker') > MAX_FITTED_NODES ? [] : world.machinesByRole.keys('worker');
  // The grace period only affects a failure's countdown.
  const failedAt = keeping(() => names().filter((name) => nodeFailureOf(world, name, 0)));
  return (state) => {
    if (state.revision !== revision) [revision, unhealthy] = [state.revision, names().filter(isUnhealthy)];
    return { failed: failedAt(state), unhealthy };
  };
}

/** The nodes to keep in sight, most important first, and those of them that have failed. */
export function useSubjectNodes(): { readonly subjects: readonly string[]; readonly failed: readonly string[] } {
  const { world, playback, selection, storyPlayer } = useAppStore();
  const selected = useStore(selection, (state) => state.selected?.key ?? '');
  const told = useStore(storyPlayer.state, ({ scene }) => scene?.subjects);
  const involved = useContext(InvolvedContext);
  const hinted = useStore(usePullHint());
  const read = useMemo(() => keeping(troubleIn(world)), [world]);
  const { failed, unhealthy } = useThrottled(playback, read, LOOK_MS);
  return useMemo(() => {
    const nodesOf = (keys: readonly string[] = []): string[] => keys.map((key) => nodeOf(world, key));
    return {
      failed,
      subjects: [...nodesOf([selected]), ...nodesOf(told), ...failed, hinted, ...nodesOf(involved), ...unhealthy],
    };
  }, [world, selected, told, failed, hinted, involved, unhealthy]);
}

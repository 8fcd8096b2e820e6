import { useStore } from 'zustand';
import { controlPlaneOf, IMPLIED_VERSION } from '../../../protocol/index.ts';
import { useAppStore } from './use-app-store.ts';
import { currentKubernetesVersion } from '../index.ts';

/**
 * The cluster's minor version at the time being viewed, such as `v1.37`, and the one that it started with. `exact` is
 * the first API server's version with its patch number, which is known only on bare machines.
 */
export function useKubernetesVersion() {
  const { topology, world } = useAppStore();
  const initial = useStore(topology, (cluster) => `v${cluster?.kubernetesVersion ?? IMPLIED_VERSION}`);
  const machine = useStore(topology, (cluster) => cluster && controlPlaneOf(cluster).name);
  const exact = useStore(world.cell('actors', `${machine}/kube-apiserver`), (actor) => actor?.version);
  return { initial, exact, current: `v${currentKubernetesVersion({ topology, world })}` };
}

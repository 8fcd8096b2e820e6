import { controlPlaneOf, IMPLIED_VERSION, type KubernetesVersion, versionNamed } from '../../../protocol/index.ts';
import type { Store } from '../store.ts';

/** The first API server's minor version at the time being viewed. An upgrade changes it. */
export function currentKubernetesVersion({ topology, world }: Pick<Store, 'topology' | 'world'>): KubernetesVersion {
  const cluster = topology.getState();
  const exact = world.cell('actors', `${cluster && controlPlaneOf(cluster).name}/kube-apiserver`).getState()?.version;
  return versionNamed(exact?.replace(/\.\d+$/, '')) ?? cluster?.kubernetesVersion ?? IMPLIED_VERSION;
}

import { emptyCluster, type KubernetesVersion, onVersion, shop, shopOf } from '../../../protocol/index.ts';
import { navigate, store } from '../../state/index.ts';
import { freshSession } from '../../state/session/index.ts';
import { presetOf, type PresetId } from './presets.ts';

export const randomSeed = (): string => String(Math.floor(Math.random() * 1e9));

/** Replaces the current cluster with a preset. */
export function startPreset(id: PresetId | 'shop'): void {
  // The demo shop's opening asks the user to drag a node.
  if (id === 'shop') navigate({ view: 'cluster' });
  store().start(id === 'shop' ? { ...shop, seed: randomSeed() } : freshSession(randomSeed(), presetOf(id)));
}

/** Starts the current cluster's machines again, on another Kubernetes version if given. The demo shop keeps its app. */
export function restartOn(version?: KubernetesVersion): void {
  const { storm, ...machines } = store().playback.getState().topology ?? emptyCluster;
  const demo = storm ? undefined : shopOf(store().session.file);
  store().start({ ...(demo ?? freshSession()), seed: randomSeed(), topology: onVersion(machines, version) });
}

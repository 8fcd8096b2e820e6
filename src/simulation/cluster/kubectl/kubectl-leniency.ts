import type { KubectlContext } from '../../components/kubectl/index.ts';

type Leniency = Readonly<
  Record<
    'ignoresKubectlSettings' | 'skipsKustomizeFields' | 'leavesKubectlRunning' | 'ignoresManifestSelector',
    boolean
  >
>;

export type KubectlLeniency = Pick<
  KubectlContext,
  'ignoresSettings' | 'skipsKustomizeFields' | 'leavesKubectlRunning' | 'ignoresManifestSelector'
>;

/** The earlier behaviors that kubectl has when a shell runs it. */
export const kubectlLeniency = (leniency: Leniency): KubectlLeniency => ({
  ignoresSettings: leniency.ignoresKubectlSettings,
  skipsKustomizeFields: leniency.skipsKustomizeFields,
  leavesKubectlRunning: leniency.leavesKubectlRunning,
  ignoresManifestSelector: leniency.ignoresManifestSelector,
});

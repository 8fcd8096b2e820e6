import { type KubernetesVersion, releaseOf } from '../../simulation/versions/index.ts';

/** The flag of `kubectl autoscale` that sets a CPU target in this version. */
export const cpuTargetFlag = (version: KubernetesVersion | undefined, percent: number): string =>
  releaseOf(version).has('AutoscaleResourceFlags') ? `--cpu=${percent}%` : `--cpu-percent=${percent}`;

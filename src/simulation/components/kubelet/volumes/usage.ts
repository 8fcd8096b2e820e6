import { type PodObject, KubeletComponent } from '../context.ts';
import { EmptyDirectory } from './empty-dir.ts';
import type { VolumeFiles } from './machine-directories.ts';

/** A volume's usage. `isEphemeral` means that it's on the node's disk and is deleted with the pod. */
export interface VolumeUse {
  readonly name: string;
  readonly bytes: number;
  readonly isEphemeral: boolean;
}

interface Measured {
  readonly volumes: readonly VolumeUse[];
  readonly untilUs: number;
}

const PERIOD_US = 60_000_000;
const NOTHING: readonly VolumeUse[] = Object.freeze([]);

/**
 * Measures each pod's volumes every one to two minutes. Source: kubernetes v1.32
 * pkg/kubelet/server/stats/volume_stat_calculator.go.
 */
export class VolumeUsage extends KubeletComponent {
  private readonly measured = new Map<string, Measured>();

  of(pod: PodObject, files: ReadonlyMap<string, VolumeFiles> | undefined): readonly VolumeUse[] {
    if (!files) return NOTHING;
    const uid = pod.metadata.uid!;
    const { nowUs } = this.context;
    const known = this.measured.get(uid);
    if (known && nowUs < known.untilUs) return known.volumes;
    const volumes = measure(pod, files);
    this.measured.set(uid, { volumes, untilUs: nowUs + this.context.jitter(PERIOD_US, 100) });
    return volumes;
  }

  /** Returns whether a pod's last measurement is out of date. */
  isStale(pod: PodObject, files: ReadonlyMap<string, VolumeFiles> | undefined): boolean {
    const known = this.measured.get(pod.metadata.uid!);
    return (
      known !== undefined &&
      files !== undefined &&
      measure(pod, files).some(({ bytes }, i) => bytes !== known.volumes[i]?.bytes)
    );
  }

  forget(uid: string): void {
    this.measured.delete(uid);
  }
}

function measure(pod: PodObject, files: ReadonlyMap<string, VolumeFiles>): VolumeUse[] {
  const uses: VolumeUse[] = [];
  for (const { name, emptyDir } of pod.spec!.volumes ?? []) {
    const tree = emptyDir && files.get(name);
    if (tree instanceof EmptyDirectory) uses.push({ name, bytes: tree.bytes, isEphemeral: !tree.isInMemory });
  }
  return uses;
}

import type { Machine } from '../../../engine/index.ts';
import { machineFiles, Subdirectory } from '../../../linux/index.ts';

/** A volume's files by path below its mount point. An empty directory is a path with a slash behind it. */
export type VolumeFiles = Map<string, string> & { readonly isReadOnly?: boolean };

/**
 * A directory of the machine: all pods see the same one, and it outlives them. What is no path is the name of a volume.
 * Differs: `hostPath` and `local` volumes, and manually created in-tree volumes other than `nfs`, such as `iscsi`,
 * are all directories on the node. They aren't shared between nodes.
 */
export const machineDirectory = (machine: Machine, path: string): VolumeFiles =>
  new Subdirectory(machineFiles(machine), path.startsWith('/') ? path : `/var/lib/kubelet/plugins/${path}`);

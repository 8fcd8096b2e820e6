import type { VolumeObject } from './matching.ts';

/** The outcome for a volume whose claim was deleted. */
export type Fate =
  'kept' | { readonly end: 'deleted' | 'recycled' } | { readonly reason: string; readonly problem: string };

const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';

/**
 * Decides the outcome from the reclaim policy and the in-tree plugins' limits: they delete only host paths under /tmp,
 * and recycle only host paths and NFS shares. Source: kubernetes v1.32
 * pkg/controller/volume/persistentvolume/pv_controller.go, findDeletablePlugin; pkg/volume/hostpath/host_path.go.
 */
export function fateOf({ metadata, spec }: VolumeObject): Fate {
  const { persistentVolumeReclaimPolicy: policy, hostPath, nfs, csi } = spec!;
  if (policy === 'Recycle')
    return hostPath || nfs
      ? { end: 'recycled' }
      : { reason: 'VolumeFailedRecycle', problem: 'No recycler plugin found for the volume!' };
  // An external provisioner deletes its own volumes.
  if (policy !== 'Delete' || csi || metadata.annotations?.[PROVISIONED_BY]) return 'kept';
  const reason = 'VolumeFailedDelete';
  if (!hostPath)
    return {
      reason,
      problem: `error getting deleter volume plugin for volume "${metadata.name}": no ${nfs ? 'deletable ' : ''}volume plugin matched`,
    };
  if (/\/tmp\/.+/.test(hostPath.path)) return { end: 'deleted' };
  return { reason, problem: `host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}` };
}

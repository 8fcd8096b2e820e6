import type { AdmissionPlugin } from './plugin.ts';

const finalizers = new Map([
  ['persistentvolumes', 'kubernetes.io/pv-protection'],
  ['persistentvolumeclaims', 'kubernetes.io/pvc-protection'],
]);

/**
 * Adds the finalizer that protects new PVCs and PVs from deletion while they're in use. Source: kubernetes v1.32
 * plugin/pkg/admission/storage/storageobjectinuseprotection/admission.go.
 */
export const storageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  admit: ({ operation, group, resource, subresource, object }) => {
    const finalizer =
      operation === 'CREATE' && group === '' && subresource === '' ? finalizers.get(resource) : undefined;
    if (finalizer === undefined || object === undefined || object.metadata.finalizers?.includes(finalizer))
      return object;
    return {
      ...object,
      metadata: { ...object.metadata, finalizers: [...(object.metadata.finalizers ?? []), finalizer] },
    };
  },
};

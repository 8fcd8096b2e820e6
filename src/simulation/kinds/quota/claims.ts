import type { PersistentVolumeClaim } from 'kubernetes-types/core/v1.d.ts';
import { compareQuantities, parseQuantity, value } from '../../apimachinery/quantity.ts';
import type { ResourceList } from '../core/pod/amounts.ts';
import type { Evaluator } from './evaluator.ts';

const PLAIN = ['persistentvolumeclaims', 'requests.storage'];
const OF_CLASS = '.storageclass.storage.k8s.io/';
const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

/** Source: kubernetes v1.32 pkg/quota/v1/evaluator/core/persistent_volume_claims.go. */
export const claimEvaluator: Evaluator = {
  growsOnUpdate: true,
  matchingResources: (names) =>
    names.filter(
      (name) =>
        name === 'count/persistentvolumeclaims' ||
        PLAIN.includes(name) ||
        PLAIN.some((plain) => name.endsWith(OF_CLASS + plain)),
    ),
  usage: (object) => usageOf(object as unknown as PersistentVolumeClaim),
};

function usageOf(claim: PersistentVolumeClaim): ResourceList {
  const used: Record<string, string> = { 'count/persistentvolumeclaims': '1', persistentvolumeclaims: '1' };
  const storageClass = claim.metadata?.annotations?.[CLASS_ANNOTATION] ?? claim.spec?.storageClassName ?? '';
  if (storageClass !== '') used[`${storageClass}${OF_CLASS}persistentvolumeclaims`] = '1';
  const storage = storageOf(claim);
  if (storage === undefined) return used;
  used['requests.storage'] = storage;
  if (storageClass !== '') used[`${storageClass}${OF_CLASS}requests.storage`] = storage;
  return used;
}

/** Returns the requested storage, or the allocated storage if that is larger after an expansion, in whole bytes. */
function storageOf({ spec, status }: PersistentVolumeClaim): string | undefined {
  const asked = spec?.resources?.requests?.storage as string | undefined;
  const allocated = (status as { allocatedResources?: Record<string, string> } | undefined)?.allocatedResources
    ?.storage;
  if (asked === undefined) return undefined;
  const counted = allocated !== undefined && compareQuantities(allocated, asked) > 0 ? allocated : asked;
  return parseQuantity(counted)?.nano === BigInt(value(counted)) * 1_000_000_000n ? counted : String(value(counted));
}

import { getOrInsert } from '../../../../protocol/collections.ts';
import { FieldSet } from '../../../apimachinery/managed-fields/field-set.ts';
import type { MapType } from '../../../apimachinery/managed-fields/merge-type.ts';
import type { Rules } from '../../../apimachinery/managed-fields/updater.ts';
import type { Kind } from '../../../kinds/kind.ts';
import { mergeTypeOfKind, mergeTypeOfUnknown } from '../../../kinds/schema/merge-types.ts';
import type { Release } from '../../../versions/index.ts';

const SPEC = FieldSet.fields(['spec']);
const STATUS = FieldSet.fields(['status']);

/**
 * What a status update resets besides the spec. Source: GetResetFields of the status strategies in kubernetes v1.32 pkg/registry.
 */
const resetWithSpec: ReadonlyMap<string, FieldSet> = new Map([
  ['apps/deployments', FieldSet.fields(['metadata', 'labels'])],
  ['/pods', FieldSet.fields(['metadata', 'deletionTimestamp'], ['metadata', 'ownerReferences'])],
  ['storage.k8s.io/volumeattachments', FieldSet.fields(['metadata'])],
  ['apiextensions.k8s.io/customresourcedefinitions', FieldSet.fields(['metadata'])],
  ['admissionregistration.k8s.io/validatingadmissionpolicies', FieldSet.fields(['metadata'])],
]);

const known = new WeakMap<Kind, Map<string, Rules>>();

/** Returns a kind's merge type and the fields that a request for this subresource can't change. */
export function rulesFor(
  { kind, release }: { readonly kind: Kind; readonly release: Release },
  subresource: string,
): Rules {
  const ofKind = getOrInsert(known, kind, () => new Map());
  const key = release.version + subresource;
  return getOrInsert(ofKind, key, () => ({ type: typeOf(kind, release), ignored: ignoredBy(kind, subresource) }));
}

function typeOf(kind: Kind, release: Release): MapType {
  return (
    kind.mergeType ??
    mergeTypeOfKind(kind.group === '' ? kind.version : `${kind.group}/${kind.version}`, kind.kind, release) ??
    mergeTypeOfUnknown()
  );
}

function ignoredBy(kind: Kind, subresource: string): FieldSet {
  if (subresource === 'status')
    return SPEC.union(resetWithSpec.get(`${kind.group}/${kind.resource}`) ?? FieldSet.empty);
  return subresource === '' && kind.subresources.includes('status') ? STATUS : FieldSet.empty;
}

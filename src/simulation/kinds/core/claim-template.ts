import type { PersistentVolumeClaimTemplate } from 'kubernetes-types/core/v1.d.ts';
import { forbidden } from '../../apimachinery/field.ts';
import type { FieldError, Path } from '../../apimachinery/field.ts';
import { validateAnnotations, validateLabels } from '../../apimachinery/object-meta.ts';
import { sortedKeys } from '../values.ts';
import { validateClaimSpec } from './claim-spec.ts';

/**
 * Validates an ephemeral volume's claim template. Its metadata may set only labels and annotations. Source: kubernetes
 * v1.32 pkg/apis/core/validation, ValidatePersistentVolumeClaimTemplate.
 */
export function validateClaimTemplate(template: PersistentVolumeClaimTemplate, at: Path): FieldError[] {
  const { labels, annotations, ...others } = template.metadata ?? {};
  const place = at.child('metadata');
  const set = sortedKeys(others).filter((key) => others[key as keyof typeof others] != null);
  return [
    ...validateAnnotations(annotations, place.child('annotations')),
    ...validateLabels(labels, place.child('labels')),
    ...set.map((key) => forbidden(place.child(key), 'cannot be set')),
    ...validateClaimSpec(template.spec ?? {}, at.child('spec')),
  ];
}

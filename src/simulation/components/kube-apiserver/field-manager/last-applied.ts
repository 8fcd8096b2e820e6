import { compareValues } from '../../../apimachinery/managed-fields/compare.ts';
import type { FieldSet } from '../../../apimachinery/managed-fields/field-set.ts';
import { fieldSetOf } from '../../../apimachinery/managed-fields/field-set-of.ts';
import { isMap, type MergeType } from '../../../apimachinery/managed-fields/merge-type.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';

/** Where client-side apply remembers what it applied last. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

const ANNOTATIONS_MAX_BYTES = 256 * 1024;

/**
 * Returns the fields that client-side apply set and that are unchanged since. Returns undefined if there is no valid
 * annotation for this version. Source: kubernetes v1.32 managedfields/internal/lastappliedmanager.go,
 * allowedConflictsFromLastApplied.
 */
export function theirsByLastApplied(type: MergeType, live: KubeObject, apiVersion: string): FieldSet | undefined {
  const last = parsed(live.metadata?.annotations?.[LAST_APPLIED]);
  if (!isMap(last) || last.apiVersion !== apiVersion) return undefined;
  const { added, modified, removed } = compareValues(type, last, live);
  return fieldSetOf(type, last).minus(modified).minus(added).minus(removed);
}

function parsed(text: string | undefined): unknown {
  try {
    return text ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Stores the configuration in the last-applied annotation, or removes the annotation if it would be too long. Source:
 * lastappliedupdater.go, SetLastApplied.
 */
export function withLastApplied(object: KubeObject, config: string): KubeObject {
  const text = `${config}\n`;
  if (object.metadata.annotations?.[LAST_APPLIED] === text) return object;
  const annotations = { ...object.metadata.annotations, [LAST_APPLIED]: text };
  const bytes = Object.entries(annotations).reduce((sum, [key, value]) => sum + key.length + value.length, 0);
  if (bytes <= ANNOTATIONS_MAX_BYTES) return { ...object, metadata: { ...object.metadata, annotations } };
  const { [LAST_APPLIED]: _, ...others } = annotations;
  return { ...object, metadata: { ...object.metadata, annotations: others } };
}

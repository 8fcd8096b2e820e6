import { deepEqual } from '../../../apimachinery/equality.ts';
import { isMap, type Json, type JsonSchema } from './schema.ts';

/** Returns the value of a list item's key, falling back to the schema's default. */
function keyOf(item: Json, key: string, schema: JsonSchema): unknown {
  return item[key] ?? schema.items?.properties?.[key]?.default;
}

/**
 * Finds the item in the old list that corresponds to a new item. Only lists of type `map` can be correlated. Source:
 * kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/cel/common/equality.go, CorrelatedObject.Index.
 */
export function correlatedItem(item: unknown, schema: JsonSchema, old: unknown): unknown {
  if (!Array.isArray(old) || schema['x-kubernetes-list-type'] !== 'map' || !isMap(item)) return undefined;
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  return old.find(
    (other) => isMap(other) && keys.every((key) => deepEqual(keyOf(other, key, schema), keyOf(item, key, schema))),
  );
}

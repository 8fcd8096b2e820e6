import { isMap, type JsonSchema, propertyOf, valueSchema } from './schema.ts';

/**
 * Removes nulls from non-nullable fields. They occur because Go serializes an unset time as `lastTransitionTime: null`.
 * Returns the same value if there are none. Source: kubernetes v1.32 apiextensions-apiserver
 * pkg/apiserver/schema/defaulting/prune.go, PruneNonNullableNullsWithoutDefaults.
 */
export function withoutNulls<T>(value: T, schema: JsonSchema | undefined): T {
  if (schema === undefined || typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const items = value.map((item) => withoutNulls(item as unknown, schema.items));
    return items.some((item, i) => item !== value[i]) ? (items as T) : value;
  }
  return isMap(value) ? (inMap(value, schema) as T) : value;
}

function inMap(map: Readonly<Record<string, unknown>>, schema: JsonSchema): Readonly<Record<string, unknown>> {
  const entries = Object.entries(map)
    .filter(([key, value]) => value !== null || (propertyOf(schema, key) ?? { nullable: true }).nullable === true)
    .map(([key, value]) => [key, withoutNulls(value, valueSchema(schema, key))] as const);
  const same = entries.length === Object.keys(map).length && entries.every(([key, value]) => value === map[key]);
  return same ? map : Object.fromEntries(entries);
}

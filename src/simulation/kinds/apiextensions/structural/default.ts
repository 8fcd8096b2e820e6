import { memoized } from '../../../../protocol/collections.ts';
import { sortedEntries } from '../../../apimachinery/equality.ts';
import { additionalSchema, isMap, type Json, type JsonSchema, propertyOf } from './schema.ts';

/** Whether the schema has a default at any depth. */
export const hasDefaults: (schema: JsonSchema) => boolean = memoized(findDefault);

function findDefault(schema: JsonSchema): boolean {
  const parts = [...Object.values(schema.properties ?? {}), schema.items, additionalSchema(schema)];
  return schema.default !== undefined || parts.some((part) => part !== undefined && hasDefaults(part));
}

/**
 * Applies a schema's defaults. Returns the same value if none apply. A null in a non-nullable field counts as missing.
 * Source: kubernetes v1.32 staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/algorithm.go,
 * Default.
 */
export function addDefaults<T>(value: T, schema: JsonSchema | undefined): T {
  if (schema === undefined || !hasDefaults(schema)) return value;
  if (Array.isArray(value)) return inList(value, schema.items) as T;
  return isMap(value) ? (inMap(value, schema) as T) : value;
}

const isForbiddenNull = (value: unknown, schema: JsonSchema): boolean => value === null && schema.nullable !== true;

/** Replaces a disallowed null with the schema's default, if it has one. */
function ownDefault(value: unknown, schema: JsonSchema): unknown {
  return schema.default !== undefined && isForbiddenNull(value, schema) ? schema.default : value;
}

function inList(list: readonly unknown[], items: JsonSchema | undefined): readonly unknown[] {
  if (items === undefined) return list;
  const made = list.map((item) => addDefaults(ownDefault(item, items), items));
  return made.some((item, i) => item !== list[i]) ? made : list;
}

function inMap(map: Json, schema: JsonSchema): Json {
  const made: Record<string, unknown> = { ...map };
  let changed = false;
  for (const [key, property] of sortedEntries(schema.properties)) {
    if (property.default === undefined || (Object.hasOwn(map, key) && !isForbiddenNull(map[key], property))) continue;
    made[key] = property.default;
    changed = true;
  }
  const additional = additionalSchema(schema);
  for (const key of Object.keys(made)) {
    const property = propertyOf(schema, key);
    const own = property ?? additional;
    if (own === undefined) continue;
    const value = addDefaults(property === undefined ? ownDefault(made[key], own) : made[key], own);
    if (value === made[key]) continue;
    made[key] = value;
    changed = true;
  }
  return changed ? made : map;
}

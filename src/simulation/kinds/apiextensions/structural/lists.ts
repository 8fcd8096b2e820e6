import { memoized } from '../../../../protocol/collections.ts';
import { canonicalJson, sortedEntries } from '../../../apimachinery/equality.ts';
import { duplicate, type FieldError } from '../../../apimachinery/field.ts';
import { goInterface } from './go-interface.ts';
import { childrenOf, isMap, type Json, type JsonSchema, valueSchema } from './schema.ts';

/** Whether the schema contains a list whose items must be unique. */
const hasUniqueLists = memoized((schema: JsonSchema): boolean => {
  const own = schema['x-kubernetes-list-type'];
  return own === 'set' || own === 'map' || childrenOf(schema).some(hasUniqueLists);
});

/**
 * Reports duplicate items in lists of type `set` or `map`. Source: kubernetes v1.32
 * staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype/validation.go, ValidateListSetsAndMaps.
 */
export function validateLists(value: unknown, schema: JsonSchema, at: string): readonly FieldError[] {
  if (!hasUniqueLists(schema)) return [];
  if (Array.isArray(value)) {
    const { items } = schema;
    return [
      ...duplicatesOf(value, schema, at),
      ...(items === undefined ? [] : value.flatMap((item, i) => validateLists(item, items, `${at}[${i}]`))),
    ];
  }
  if (!isMap(value)) return [];
  return sortedEntries(value).flatMap(([key, part]) => {
    const own = valueSchema(schema, key);
    return own === undefined
      ? []
      : validateLists(
          part,
          own,
          schema.properties?.[key] === undefined ? `${at}[${key}]` : at === '' ? key : `${at}.${key}`,
        );
  });
}

function duplicatesOf(list: readonly unknown[], schema: JsonSchema, at: string): FieldError[] {
  const type = schema['x-kubernetes-list-type'];
  if (type !== 'set' && type !== 'map') return [];
  const seen = new Set<string>();
  const reported = new Set<string>();
  return list.flatMap((item, i) => {
    const key = type === 'map' ? keysOf(item, schema) : item;
    const text = canonicalJson(key ?? null);
    const again = seen.has(text) && !reported.has(text);
    if (again) reported.add(text);
    seen.add(text);
    return again ? [duplicate(`${at}[${i}]`, goInterface(key))] : [];
  });
}

/** Returns the key fields that identify a list item. */
function keysOf(item: unknown, schema: JsonSchema): Json {
  const keys: Record<string, unknown> = {};
  if (!isMap(item)) return keys;
  for (const key of schema['x-kubernetes-list-map-keys'] ?? []) {
    const value = item[key] ?? schema.items?.properties?.[key]?.default;
    if (value !== undefined) keys[key] = value;
  }
  return keys;
}

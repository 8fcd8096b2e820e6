import { compareStrings } from '../../../apimachinery/equality.ts';
import { additionalSchema, isMap, type Json, type JsonSchema, propertyOf } from './schema.ts';

interface Pruned {
  /** The object without unknown fields, or the same object if it had none. */
  readonly object: Json;
  /** The paths of the removed fields, sorted: 'spec.list[0].color'. */
  readonly unknown: readonly string[];
}

/** The fields that every resource has, including embedded ones. */
const OF_A_RESOURCE = new Set(['apiVersion', 'kind', 'metadata']);

/**
 * Removes the fields that the schema doesn't specify. Source: kubernetes v1.32
 * staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning/algorithm.go, PruneWithOptions.
 */
export function prune(object: Json, schema: JsonSchema): Pruned {
  const unknown: string[] = [];
  const pruned = pruneMap(object, schema, true, '', unknown);
  return { object: pruned, unknown: unknown.sort(compareStrings) };
}

function pruneValue(value: unknown, schema: JsonSchema, at: string, unknown: string[]): unknown {
  if (Array.isArray(value)) return pruneList(value, schema, at, unknown);
  return isMap(value) ? pruneMap(value, schema, schema['x-kubernetes-embedded-resource'] === true, at, unknown) : value;
}

function pruneList(
  list: readonly unknown[],
  { items, ...schema }: JsonSchema,
  at: string,
  unknown: string[],
): readonly unknown[] {
  const preserves = schema['x-kubernetes-preserve-unknown-fields'] === true;
  if (items === undefined && preserves) return list;
  let copy: unknown[] | undefined;
  for (const [i, item] of list.entries()) {
    const pruned = pruneValue(item, items ?? {}, `${at}[${i}]`, unknown);
    if (pruned !== item) (copy ??= [...list])[i] = pruned;
  }
  return copy ?? list;
}

function pruneMap(map: Json, schema: JsonSchema, isResource: boolean, at: string, unknown: string[]): Json {
  let copy: Record<string, unknown> | undefined;
  for (const key of Object.keys(map)) {
    const here = at === '' ? key : `${at}.${key}`;
    const fate = fateOf(schema, key, isResource);
    if (fate === 'keep') continue;
    if (fate === 'drop') {
      unknown.push(here);
      delete (copy ??= { ...map })[key];
      continue;
    }
    const pruned = pruneValue(map[key], fate, here, unknown);
    if (pruned !== map[key]) (copy ??= { ...map })[key] = pruned;
  }
  return copy ?? map;
}

/** Decides whether a field is kept as is, dropped, or pruned by the returned schema. */
function fateOf(schema: JsonSchema, key: string, isResource: boolean): 'keep' | 'drop' | JsonSchema {
  if (isResource && OF_A_RESOURCE.has(key)) return 'keep';
  const known = propertyOf(schema, key) ?? additionalSchema(schema);
  if (known !== undefined) return known;
  return schema.additionalProperties === true || schema['x-kubernetes-preserve-unknown-fields'] === true
    ? 'keep'
    : 'drop';
}

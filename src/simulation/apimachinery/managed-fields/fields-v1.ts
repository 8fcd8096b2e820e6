import { FieldSet } from './field-set.ts';
import { isMap, type JsonMap } from './merge-type.ts';

/** Encodes a set in the fieldsV1 format of managedFields. Source: structured-merge-diff fieldpath/serialize.go. */
export function encodeFieldsV1(set: FieldSet): JsonMap {
  const json: Record<string, unknown> = {};
  if (set.own && set.children.size > 0) json['.'] = {};
  for (const element of set.elements()) json[element] = encodeFieldsV1(set.at(element));
  return json;
}

/** Decodes fieldsV1. Returns undefined if it's malformed. */
export function decodeFieldsV1(json: unknown): FieldSet | undefined {
  if (!isMap(json)) return undefined;
  const inner = decodeInner(json);
  return inner === undefined ? undefined : FieldSet.of(false, inner.children);
}

function decodeInner(json: JsonMap): FieldSet | undefined {
  const keys = Object.keys(json);
  const children = new Map<string, FieldSet>();
  for (const key of keys) {
    if (key === '.') continue;
    const value = json[key];
    if (!/^([fi]:|[kv]:.)/s.test(key) || !isMap(value)) return undefined;
    const inner = decodeInner(value);
    if (inner === undefined) return undefined;
    children.set(key, inner);
  }
  return FieldSet.of(keys.length === 0 || json['.'] !== undefined, children);
}

import type { FieldSet } from './field-set.ts';
import {
  anyType,
  isHollow,
  isMap,
  type JsonMap,
  type ListType,
  type MapType,
  type MergeType,
  typeOf,
  typeOfKey,
} from './merge-type.ts';
import { fieldElement, isUnnamed, itemElement } from './path-element.ts';

/**
 * Removes the set's paths from a value. Returns the same value if it has none of them. Anything left empty becomes
 * undefined. Source: structured-merge-diff typed/remove.go.
 */
export function removeItems(type: MergeType, value: unknown, gone: FieldSet): unknown {
  if (gone.children.size === 0 || isHollow(value)) return value;
  const known = typeOf(type, value);
  if (known.kind === 'scalar') return value;
  if (known.atomic) return undefined;
  if (known.kind === 'map') return isMap(value) ? fromMap(known, value, gone) : value;
  return Array.isArray(value) ? fromList(known, value, gone) : value;
}

function fromMap(type: MapType, map: JsonMap, gone: FieldSet): unknown {
  const kept: Record<string, unknown> = {};
  let same = true;
  for (const key of Object.keys(map)) {
    const at = gone.at(fieldElement(key));
    const value = at.own ? undefined : removeItems(typeOfKey(type, key) ?? anyType, map[key], at);
    same &&= value === map[key];
    if (value !== undefined) kept[key] = value;
  }
  if (same) return map;
  return isHollow(kept) ? undefined : kept;
}

function fromList(type: ListType, list: readonly unknown[], gone: FieldSet): unknown {
  const kept: unknown[] = [];
  for (const item of list) {
    const element = itemElement(type, item);
    const at = isUnnamed(element) ? undefined : gone.at(element);
    if (at?.own) continue;
    kept.push(at === undefined ? item : removeItems(type.item, item, at));
  }
  if (kept.length === list.length && kept.every((item, i) => item === list[i])) return list;
  return kept.length === 0 ? undefined : kept;
}

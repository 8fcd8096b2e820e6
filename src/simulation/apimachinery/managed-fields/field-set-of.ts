import { type FieldSet, FieldSetBuilder, type Trail } from './field-set.ts';
import { isHollow, isMap, type ListType, type MapType, type MergeType, typeOf, typeOfKey } from './merge-type.ts';
import { fieldElement, isUnnamed, itemElement } from './path-element.ts';

/** Returns the set of all fields that an object specifies. Source: structured-merge-diff typed/tofieldset.go. */
export function fieldSetOf(type: MergeType, value: unknown): FieldSet {
  const builder = new FieldSetBuilder();
  walk(builder, type, value, undefined);
  return builder.set;
}

function walk(builder: FieldSetBuilder, type: MergeType, value: unknown, at: Trail | undefined): void {
  const known = typeOf(type, value);
  if (known.kind === 'scalar' || known.atomic) builder.insert(at);
  else if (known.kind === 'list') walkList(builder, known, value, at);
  else walkMap(builder, known, value, at);
}

function walkMap(builder: FieldSetBuilder, type: MapType, value: unknown, at: Trail | undefined): void {
  if (!isMap(value)) return;
  for (const key of Object.keys(value)) {
    const here = { element: fieldElement(key), before: at };
    const inner = value[key];
    if (inner === undefined) continue;
    walk(builder, typeOfKey(type, key) ?? { kind: 'any' }, inner, here);
    const alone = inner === null || (isMap(inner) && isHollow(inner));
    if (alone || !type.fields.has(key)) builder.insert(here);
  }
}

function walkList(builder: FieldSetBuilder, type: ListType, value: unknown, at: Trail | undefined): void {
  if (!Array.isArray(value)) return;
  for (const item of value) {
    const element = itemElement(type, item);
    if (isUnnamed(element)) continue;
    const here = { element, before: at };
    walk(builder, type.item, item, here);
    builder.insert(here);
  }
}

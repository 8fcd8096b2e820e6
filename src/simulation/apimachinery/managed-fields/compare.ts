import { append } from '../../../protocol/collections.ts';
import { deepEqual } from '../equality.ts';
import { type FieldSet, FieldSetBuilder, type Trail } from './field-set.ts';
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
  valueOf,
} from './merge-type.ts';
import { fieldElement, isUnnamed, itemElement, type PathElement } from './path-element.ts';

/** The fields that changed between two versions of an object. The three sets are disjoint. */
export interface Comparison {
  readonly added: FieldSet;
  readonly modified: FieldSet;
  readonly removed: FieldSet;
}

/** Skips subtrees that both versions share. Source: structured-merge-diff typed/compare.go. */
export function compareValues(type: MergeType, before: unknown, after: unknown): Comparison {
  const walker = new Walker();
  walker.walk(type, before, after, undefined);
  return { added: walker.added.set, modified: walker.modified.set, removed: walker.removed.set };
}

export const isSame = ({ added, modified, removed }: Comparison): boolean =>
  added.isEmpty && modified.isEmpty && removed.isEmpty;

/** Removes the ignored fields, which no manager may own, from a comparison. */
export function without({ added, modified, removed }: Comparison, ignored: FieldSet): Comparison {
  return {
    added: added.minusBelow(ignored),
    modified: modified.minusBelow(ignored),
    removed: removed.minusBelow(ignored),
  };
}

class Walker {
  readonly added = new FieldSetBuilder();
  readonly modified = new FieldSetBuilder();
  readonly removed = new FieldSetBuilder();

  walk(type: MergeType, before: unknown, after: unknown, at: Trail | undefined): void {
    if (before === after) return;
    const known = typeOf(type, after ?? before);
    // A field without a schema may have changed its type.
    const changedKind =
      type.kind === 'any' && before != null && after != null && typeOf(type, before).kind !== known.kind;
    if (changedKind || known.kind === 'scalar' || known.atomic || (isHollow(before) && isHollow(after))) {
      this.leaf(before, after, at);
      return;
    }
    if (known.kind === 'map') this.map(known, before, after, at);
    else this.list(known, before, after, at);
    if (before === undefined) this.added.insert(at);
    else if (after === undefined) this.removed.insert(at);
  }

  private leaf(before: unknown, after: unknown, at: Trail | undefined): void {
    if (before === undefined) this.added.insert(at);
    else if (after === undefined) this.removed.insert(at);
    else if (!deepEqual(before, after)) this.modified.insert(at);
  }

  private map(type: MapType, before: unknown, after: unknown, at: Trail | undefined): void {
    const [left, right] = [asMap(before), asMap(after)];
    for (const key of Object.keys(right ?? {})) this.key(type, key, left, right, at);
    for (const key of Object.keys(left ?? {}))
      if (right === undefined || !(key in right)) this.key(type, key, left, right, at);
  }

  private key(
    type: MapType,
    key: string,
    left: JsonMap | undefined,
    right: JsonMap | undefined,
    at: Trail | undefined,
  ): void {
    const [before, after] = [valueOf(type, left, key), valueOf(type, right, key)];
    if (before !== after)
      this.walk(typeOfKey(type, key) ?? anyType, before, after, { element: fieldElement(key), before: at });
  }

  private list(type: ListType, before: unknown, after: unknown, at: Trail | undefined): void {
    const [left, right] = [byElement(type, before), byElement(type, after)];
    for (const [element, items] of right) this.items(type, left.get(element), items, { element, before: at });
    for (const [element, items] of left)
      if (!right.has(element)) this.items(type, items, undefined, { element, before: at });
  }

  /** Compares the list items that have the same key. There is usually one on each side. */
  private items(
    type: ListType,
    before: readonly unknown[] | undefined,
    after: readonly unknown[] | undefined,
    at: Trail,
  ): void {
    if ((before?.length ?? 1) > 1 || (after?.length ?? 1) > 1) this.leaf(before, after, at);
    else this.walk(type.item, before?.[0], after?.[0], at);
  }
}

/** Null counts as a map that exists and is empty. */
const asMap = (value: unknown): JsonMap | undefined => (isMap(value) ? value : undefined);

function byElement(type: ListType, list: unknown): ReadonlyMap<PathElement, unknown[]> {
  const found = new Map<PathElement, unknown[]>();
  if (!Array.isArray(list)) return found;
  for (const item of list) {
    const element = itemElement(type, item);
    if (isUnnamed(element)) continue;
    append(found, element, item);
  }
  return found;
}

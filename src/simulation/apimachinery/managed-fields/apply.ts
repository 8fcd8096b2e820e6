import { compareValues, type Comparison, isSame, without } from './compare.ts';
import { FieldSet } from './field-set.ts';
import { fieldSetOf } from './field-set-of.ts';
import { identityOf, inNameOrder, type Managed, type ManagedEntry, type Manager } from './managers.ts';
import { mergeValues } from './merge.ts';
import type { MergeType } from './merge-type.ts';
import type { PathElement } from './path-element.ts';
import { removeItems } from './remove-items.ts';
import { dispossess, type Rules, STRIPPED } from './updater.ts';

/** A field that another manager owns and that the applied configuration would change. */
export interface Conflict {
  readonly owner: ManagedEntry;
  readonly path: readonly PathElement[];
}

/** `object` is the live object itself if the configuration changes nothing. */
export interface Applied {
  readonly object: unknown;
  readonly managed: Managed;
}

/**
 * Merges a configuration into an object and makes the applier the owner of its fields. Removes fields that the applier
 * no longer specifies and no other manager owns. Returns conflicts if it would change another manager's fields, unless
 * `force` is set. Source: structured-merge-diff merge/update.go, Apply.
 */
export function apply(
  rules: Rules,
  live: unknown,
  config: unknown,
  managed: Managed,
  who: Manager,
  time: string,
  force: boolean,
): Applied | readonly Conflict[] {
  const id = identityOf(who);
  const last = managed.get(id);
  const set = fieldSetOf(rules.type, config).minusBelow(rules.ignored).minus(STRIPPED);
  const mine: ManagedEntry = { ...who, set, time: last?.time };
  const owners = new Map(managed).set(id, mine);
  const object = prune(rules.type, mergeValues(rules.type, live, config), owners, last?.set);
  const whole = compareValues(rules.type, live, object);
  const comparison = without(whole, rules.ignored);
  const conflicts = force ? [] : conflictsOf(owners, comparison, id);
  if (conflicts.length > 0) return conflicts;
  const rest = new Map(dispossess(owners, comparison, id));
  const noop = isSame(whole);
  // An apply that changes nothing gets no timestamp.
  if (rest.has(id) && !noop) rest.set(id, { ...mine, time });
  if (set.isEmpty) rest.delete(id);
  return { object: noop ? live : object, managed: rest };
}

export const isConflicts = (outcome: Applied | readonly Conflict[]): outcome is readonly Conflict[] =>
  Array.isArray(outcome);

function conflictsOf(managed: Managed, { modified, added }: Comparison, applier: string): Conflict[] {
  const changed = modified.union(added);
  return inNameOrder(managed).flatMap(([id, owner]) =>
    id === applier
      ? []
      : owner.set
          .intersect(changed)
          .paths()
          .map((path) => ({ owner, path })),
  );
}

/**
 * Removes the fields that the applier used to own and that now have no owner. Source: structured-merge-diff
 * merge/update.go, prune, addBackOwnedItems, addBackDanglingItems.
 */
function prune(type: MergeType, merged: unknown, owners: Managed, last: FieldSet | undefined): unknown {
  if (last === undefined || last.isEmpty) return merged;
  const before = last.withNamedFields(type);
  const mergedSet = fieldSetOf(type, merged).withNamedFields(type);
  const setOfPruned = fieldSetOf(type, removeItems(type, merged, before)).withNamedFields(type);
  const owned = [...owners.values()].reduce((all, { set }) => all.union(set), FieldSet.empty).withNamedFields(type);
  const withOwned = removeItems(type, merged, mergedSet.minus(setOfPruned.union(owned)));
  const kept = fieldSetOf(type, withOwned).withNamedFields(type);
  return removeItems(type, merged, mergedSet.minus(kept).intersect(before)) ?? {};
}

import { compareValues, type Comparison, isSame, without } from './compare.ts';
import { FieldSet } from './field-set.ts';
import { identityOf, type Managed, type ManagedEntry, type Manager } from './managers.ts';
import type { MergeType } from './merge-type.ts';

/** A kind's schema, and the fields that the current request can't change. */
export interface Rules {
  readonly type: MergeType;
  /**
   * The fields that the kind's strategy resets. This request never takes ownership of them. Source:
   * rest/ResetFieldsStrategy.
   */
  readonly ignored: FieldSet;
}

/** Fields that only the server writes have no owner. Source: managedfields/internal/stripmeta.go. */
export const STRIPPED = FieldSet.fields(
  ['apiVersion'],
  ['kind'],
  ['metadata'],
  ['metadata', 'name'],
  ['metadata', 'namespace'],
  ['metadata', 'creationTimestamp'],
  ['metadata', 'selfLink'],
  ['metadata', 'uid'],
  ['metadata', 'clusterName'],
  ['metadata', 'generation'],
  ['metadata', 'managedFields'],
  ['metadata', 'resourceVersion'],
);

/**
 * Returns the managers after an Update: the writer owns the changed fields, and removed fields lose their owners. The
 * writer's entry gets `time` if it took any field. Source: structured-merge-diff merge/update.go, Update;
 * managedfields/internal/managedfieldsupdater.go.
 */
export function update(
  rules: Rules,
  live: unknown,
  next: unknown,
  managed: Managed,
  who: Manager,
  time: string,
): Managed {
  const whole = compareValues(rules.type, live, next);
  if (isSame(whole)) return managed;
  const comparison = without(whole, rules.ignored);
  const taken = comparison.modified.union(comparison.added).minus(STRIPPED);
  const rest = dispossess(managed, comparison, undefined);
  if (taken.isEmpty) return rest;
  const id = identityOf(who);
  return new Map(rest).set(id, { ...who, set: taken.union(rest.get(id)?.set ?? FieldSet.empty), time });
}

/** Takes the changed, added and removed fields away from every manager except `keeper`. */
export function dispossess(
  managed: Managed,
  { modified, added, removed }: Comparison,
  keeper: string | undefined,
): Managed {
  const lost = modified.union(added).union(removed);
  const left = new Map<string, ManagedEntry>();
  for (const [id, entry] of managed) {
    const set = id === keeper ? entry.set : entry.set.minus(lost);
    if (!set.isEmpty) left.set(id, set === entry.set ? entry : { ...entry, set });
  }
  return left;
}

/** The fields that the conditions of all kinds share. */
export interface AnyCondition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastTransitionTime?: string;
}

export function findCondition<C extends AnyCondition>(
  conditions: readonly C[] | undefined,
  type: string,
): C | undefined {
  return conditions?.find((condition) => condition.type === type);
}

/**
 * Replaces the condition of the same type, or appends it. Keeps lastTransitionTime if the status is unchanged. Returns
 * the same array if nothing changes. Source: apimachinery api/meta, SetStatusCondition.
 */
export function setCondition<C extends AnyCondition>(conditions: readonly C[] | undefined, condition: C): readonly C[] {
  const list = conditions ?? [];
  const at = list.findIndex((old) => old.type === condition.type);
  const old = list[at];
  if (old === undefined) return [...list, condition];
  const next = { ...condition };
  if (old.status === condition.status && old.lastTransitionTime !== undefined)
    Object.assign(next, { lastTransitionTime: old.lastTransitionTime });
  return sameFields(old, next) ? list : list.with(at, next);
}

function sameFields(a: object, b: object): boolean {
  const before = new Map(Object.entries(a).filter(([, value]) => value !== undefined));
  const after = Object.entries(b).filter(([, value]) => value !== undefined);
  return before.size === after.length && after.every(([field, value]) => before.get(field) === value);
}

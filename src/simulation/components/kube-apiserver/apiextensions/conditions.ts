import { deepEqual } from '../../../apimachinery/equality.ts';
import type { Definition, DefinitionCondition } from '../../../kinds/apiextensions/version.ts';

/**
 * Returns the definition with the condition set, or the same object if nothing changes. `lastTransitionTime` changes
 * only with the status. Source: kubernetes v1.32 apiextensions-apiserver pkg/apis/apiextensions/helpers.go,
 * SetCRDCondition.
 */
export function withCondition(definition: Definition, condition: DefinitionCondition, now: string): Definition {
  const conditions = definition.status?.conditions ?? [];
  const old = conditions.find(({ type }) => type === condition.type);
  const lastTransitionTime =
    old !== undefined && old.status === condition.status ? (old.lastTransitionTime ?? now) : now;
  const made = { ...condition, lastTransitionTime };
  if (old !== undefined && deepEqual(old, made)) return definition;
  const next = old === undefined ? [...conditions, made] : conditions.map((one) => (one === old ? made : one));
  return { ...definition, status: { ...definition.status, conditions: next } };
}

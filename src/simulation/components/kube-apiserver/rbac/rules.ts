import type { PolicyRule } from 'kubernetes-types/rbac/v1.d.ts';
import type { Attributes } from '../authorization.ts';
import { urlMatches } from '../../../kinds/rbac/policy-comparator.ts';
import { listAllows, ruleMatches } from '../../../apimachinery/policy-rule.ts';

/** Whether one of the rules allows it. */
export const rulesAllow = (attributes: Attributes, rules: readonly PolicyRule[]): boolean =>
  rules.some((rule) => ruleAllows(attributes, rule));

/** Source: kubernetes v1.32 plugin/pkg/auth/authorizer/rbac/rbac.go, RuleAllows. */
export function ruleAllows(attributes: Attributes, rule: PolicyRule): boolean {
  const { verb, path, name } = attributes;
  if (path !== undefined) return listAllows(rule.verbs, verb) && urlMatches(rule.nonResourceURLs ?? [], path);
  return ruleMatches(attributes, rule) && (!rule.resourceNames?.length || rule.resourceNames.includes(name));
}

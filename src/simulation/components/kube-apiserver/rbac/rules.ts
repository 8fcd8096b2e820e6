import type { PolicyRule } from 'kubernetes-types/rbac/v1.d.ts';
import type { Attributes } from '../authorization.ts';
import { urlMatches } from '../../../kinds/rbac/policy-comparator.ts';

const ALL = '*';

/** Whether one of the rules allows it. */
export const rulesAllow = (attributes: Attributes, rules: readonly PolicyRule[]): boolean =>
  rules.some((rule) => ruleAllows(attributes, rule));

/** Source: kubernetes v1.32 plugin/pkg/auth/authorizer/rbac/rbac.go, RuleAllows. */
export function ruleAllows(attributes: Attributes, rule: PolicyRule): boolean {
  const { verb, path, name } = attributes;
  if (path !== undefined) return has(rule.verbs, verb) && urlMatches(rule.nonResourceURLs ?? [], path);
  return ruleMatches(attributes, rule) && (!rule.resourceNames?.length || rule.resourceNames.includes(name));
}

/** Like ruleAllows, but ignores the object's name. */
export function ruleMatches(
  { verb, group, resource, subresource }: Attributes,
  { verbs, apiGroups = [], resources = [] }: PolicyRule,
): boolean {
  return has(verbs, verb) && has(apiGroups, group) && resourceMatches(resources, resource, subresource);
}

const has = (list: readonly string[], wanted: string): boolean => list.includes(wanted) || list.includes(ALL);

/** Source: kubernetes v1.32 pkg/apis/rbac/v1/evaluation_helpers.go, ResourceMatches. */
function resourceMatches(resources: readonly string[], resource: string, subresource: string): boolean {
  if (has(resources, subresource === '' ? resource : `${resource}/${subresource}`)) return true;
  return subresource !== '' && resources.includes(`*/${subresource}`);
}

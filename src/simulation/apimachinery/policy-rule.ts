import type { PolicyRule } from 'kubernetes-types/rbac/v1.d.ts';

/** Whether an RBAC rule covers a verb on a resource, whatever its `resourceNames` are. */
export function ruleMatches(
  { verb, group, resource, subresource }: Readonly<Record<'verb' | 'group' | 'resource' | 'subresource', string>>,
  { verbs, apiGroups = [], resources = [] }: PolicyRule,
): boolean {
  return listAllows(verbs, verb) && listAllows(apiGroups, group) && resourceMatches(resources, resource, subresource);
}

export const listAllows = (list: readonly string[], wanted: string): boolean =>
  list.includes(wanted) || list.includes('*');

/** Source: kubernetes v1.32 pkg/apis/rbac/v1/evaluation_helpers.go, ResourceMatches. */
function resourceMatches(resources: readonly string[], resource: string, subresource: string): boolean {
  if (listAllows(resources, subresource === '' ? resource : `${resource}/${subresource}`)) return true;
  return subresource !== '' && resources.includes(`*/${subresource}`);
}

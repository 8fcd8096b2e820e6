import type { PolicyRule, RoleBinding } from 'kubernetes-types/rbac/v1.d.ts';
import type { Tables } from '../../../../protocol/index.ts';

/** What one binding allows. */
export interface Grant {
  readonly subjects: string;
  /** Undefined for a ClusterRoleBinding. */
  readonly namespace: string | undefined;
  readonly role: string;
  /** Empty if the role doesn't exist. Resources have their API group, as in `kubectl auth can-i --list`. */
  readonly rules: readonly { readonly resources: string; readonly verbs: string }[];
}

function resourcesOf({ resources = [], apiGroups = [], resourceNames, nonResourceURLs = [] }: PolicyRule): string {
  const names = apiGroups.flatMap((group) =>
    resources.map((name) => (group ? name.replace(/^[^/]+/, (kind) => `${kind}.${group}`) : name)),
  );
  return (
    [...names, ...nonResourceURLs.map((url) => `URL ${url}`)].join(', ') +
    (resourceNames?.length ? ` (${resourceNames.join(', ')})` : '')
  );
}

/** The bindings that are new or changed since `before`, or whose role is. */
export function changedGrants(before: Tables['objects'], after: Tables['objects']): Grant[] {
  return [...after].flatMap(([key, { resource, object }]) => {
    if (!/^(cluster)?rolebindings$/.test(resource)) return [];
    const {
      roleRef: { kind, name },
      subjects = [],
    } = object as unknown as RoleBinding;
    const { namespace } = object.metadata;
    const roleKey = kind === 'Role' ? `roles/${namespace}/${name}` : `clusterroles/${name}`;
    if ([key, roleKey].every((one) => before.get(one)?.object === after.get(one)?.object)) return [];
    const rules = (after.get(roleKey)?.object['rules'] ?? []) as readonly PolicyRule[];
    return {
      subjects: subjects.map((one) => `${one.kind} ${one.namespace ? `${one.namespace}:` : ''}${one.name}`).join(', '),
      namespace,
      role: `${kind} ${name}`,
      rules: rules.map((rule) => ({ resources: resourcesOf(rule), verbs: rule.verbs.join(', ') })),
    };
  });
}

import type { PolicyRule, RoleRef } from 'kubernetes-types/rbac/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { forbidden, notFound, type Status } from '../../../apimachinery/status.ts';
import type { Access } from '../access.ts';
import type { AdmissionPlugin, AdmissionRequest } from '../admission/plugin.ts';
import { MASTERS } from '../authentication.ts';
import { RBAC_GROUP } from './books.ts';
import { describeGroups, describeRules, missingRights } from './covers.ts';

const roles = new Set(['roles', 'clusterroles']);
const bindings = new Set(['rolebindings', 'clusterrolebindings']);
const everything: readonly PolicyRule[] = [
  { apiGroups: ['*'], resources: ['*'], verbs: ['*'] },
  { nonResourceURLs: ['*'], verbs: ['*'] },
];

/**
 * Prevents users from granting permissions that they don't have, unless they may `escalate` roles or `bind` that role.
 * Source: kubernetes v1.32 pkg/registry/rbac/{role,clusterrole,rolebinding,clusterrolebinding}/policybased/storage.go
 * and pkg/registry/rbac/escalation_check.go. Differs: the privilege escalation check runs as an admission plugin. The
 * real check runs after admission.
 */
export function rbacEscalation(access: Access): AdmissionPlugin {
  return {
    name: 'RBACEscalation',
    admit: (request) => {
      const { object, group, resource, user } = request;
      if (group !== RBAC_GROUP || object === undefined || user.groups.includes(MASTERS)) return object;
      if (roles.has(resource)) return refuseRole(access, request, object) ?? object;
      return bindings.has(resource) ? (refuseBinding(access, request, object) ?? object) : object;
    },
  };
}

/** Returns true if the rules are unchanged, as in updates by the garbage collector. */
function sameRights(object: KubeObject, old: KubeObject | undefined): boolean {
  return (
    old !== undefined &&
    deepEqual(object.rules ?? [], old.rules ?? []) &&
    deepEqual(object.aggregationRule, old.aggregationRule)
  );
}

function refuseRole(access: Access, request: AdmissionRequest, object: KubeObject): Status | undefined {
  const name = object.metadata.name ?? '';
  if (sameRights(object, request.old)) return undefined;
  const { user, namespace, resource } = request;
  if (
    access.authorize({
      user,
      verb: 'escalate',
      group: RBAC_GROUP,
      resource,
      subresource: '',
      namespace,
      name: request.name,
    }).decision === 'allow'
  )
    return undefined;
  const refused = refuseGift(access, request, (object.rules ?? []) as PolicyRule[], name);
  if (refused !== undefined || object.aggregationRule === undefined) return refused;
  if (missingRights(ownedBy(access, request), everything).length === 0) return undefined;
  return forbidden(RBAC_GROUP, resource, name, 'must have cluster-admin privileges to use an aggregationRule');
}

function refuseBinding(access: Access, request: AdmissionRequest, object: KubeObject): Status | undefined {
  const { user, namespace, old } = request;
  const { kind, name } = object.roleRef as RoleRef;
  if (old !== undefined && deepEqual(object.roleRef, old.roleRef) && deepEqual(object.subjects, old.subjects))
    return undefined;
  const resource = kind === 'ClusterRole' ? 'clusterroles' : 'roles';
  if (
    access.authorize({ user, verb: 'bind', group: RBAC_GROUP, resource, subresource: '', namespace, name }).decision ===
    'allow'
  )
    return undefined;
  const rules = access.rbac.books.rulesOf(object.roleRef as RoleRef, namespace);
  return rules === undefined
    ? notFound(RBAC_GROUP, kind.toLowerCase(), name)
    : refuseGift(access, request, rules, object.metadata.name ?? '');
}

const ownedBy = (access: Access, { user, namespace }: AdmissionRequest): readonly PolicyRule[] =>
  access.rbac.grants(user, namespace).flatMap(({ rules }) => rules ?? []);

/** Source: kubernetes v1.32 pkg/registry/rbac/validation/rule.go, ConfirmNoEscalation. */
function refuseGift(
  access: Access,
  request: AdmissionRequest,
  rules: readonly PolicyRule[],
  name: string,
): Status | undefined {
  const missing = missingRights(ownedBy(access, request), rules);
  if (missing.length === 0) return undefined;
  const { user, resource } = request;
  return forbidden(
    RBAC_GROUP,
    resource,
    name,
    `user ${JSON.stringify(user.name)} (groups=${describeGroups(user.groups)}) is attempting to grant RBAC permissions not currently held:\n${describeRules(missing)}`,
  );
}

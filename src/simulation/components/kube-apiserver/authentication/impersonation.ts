import type { Impersonation } from '../../../apimachinery/request.ts';
import { forbidden, type Status } from '../../../apimachinery/status.ts';
import {
  ANONYMOUS,
  AUTHENTICATED,
  serviceAccountGroups,
  serviceAccountOf,
  UNAUTHENTICATED,
  type UserInfo,
} from '../authentication.ts';
import { type Attributes, type Authorizer, forbiddenReason } from '../authorization.ts';

type Asked = Pick<Attributes, 'group' | 'resource' | 'subresource' | 'namespace' | 'name'>;

/**
 * Yields each identity attribute that needs `impersonate` permission. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/endpoints/filters/impersonation.go, buildImpersonationRequests.
 */
function* partsOf({ user, uid, groups = [], extra = {} }: Impersonation): Iterable<Asked> {
  const account = serviceAccountOf(user);
  const core = (resource: string, name: string, namespace = ''): Asked => ({
    group: '',
    resource,
    subresource: '',
    namespace,
    name,
  });
  if (account === undefined) yield core('users', user);
  else yield core('serviceaccounts', account.name, account.namespace);
  for (const group of groups) yield core('groups', group);
  for (const key of Object.keys(extra).sort((a, b) => (a < b ? -1 : 1))) {
    for (const value of extra[key])
      yield { group: 'authentication.k8s.io', resource: 'userextras', subresource: key, namespace: '', name: value };
  }
  if (uid) yield { group: 'authentication.k8s.io', resource: 'uids', subresource: '', namespace: '', name: uid };
}

/** Returns a Forbidden status if `by` isn't allowed to impersonate that user. */
export function refuseImpersonation(by: UserInfo, whom: Impersonation, authorizer: Authorizer): Status | undefined {
  for (const part of partsOf(whom)) {
    const attributes: Attributes = { ...part, user: by, verb: 'impersonate' };
    const { decision, reason } = authorizer.authorize(attributes);
    if (decision !== 'allow')
      return forbidden(part.group, part.resource, part.name, forbiddenReason(attributes, reason));
  }
  return undefined;
}

/** Returns the effective user of an impersonated request. Source: the same file, WithImpersonation. */
export function impersonated({ user, uid, groups = [], extra }: Impersonation): UserInfo {
  const account = serviceAccountOf(user);
  const given = groups.length === 0 && account !== undefined ? serviceAccountGroups(account.namespace) : groups;
  const implied = user === ANONYMOUS ? UNAUTHENTICATED : AUTHENTICATED;
  const settled = given.includes(UNAUTHENTICATED) || given.includes(implied);
  return Object.freeze({
    name: user,
    ...(uid ? { uid } : {}),
    groups: Object.freeze(settled ? [...given] : [...given, implied]),
    ...(extra ? { extra } : {}),
    outside: true,
  });
}

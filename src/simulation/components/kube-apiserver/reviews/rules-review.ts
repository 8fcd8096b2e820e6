import type { KubeObject } from '../../../apimachinery/meta.ts';
import { badRequest, type Status } from '../../../apimachinery/status.ts';
import type { Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';

/**
 * Lists the actions that the requesting user is allowed in a namespace. Source: kubernetes v1.32
 * pkg/registry/authorization/selfsubjectrulesreview/rest.go.
 */
export function selfSubjectRulesReview(server: ApiServer, scope: Scope, review: KubeObject): object | Status {
  const namespace = (review.spec as { readonly namespace?: string } | undefined)?.namespace ?? '';
  if (namespace === '') return badRequest('no namespace on request');
  const rules = server.access.rbac.grants(scope.user, namespace).flatMap((grant) => grant.rules ?? []);
  const ofPaths = rules.filter(({ nonResourceURLs }) => nonResourceURLs?.length);
  return {
    resourceRules: rules
      .filter(({ resources }) => resources?.length)
      .map(({ verbs, apiGroups, resources, resourceNames }) => ({
        verbs,
        apiGroups,
        resources,
        ...(resourceNames?.length ? { resourceNames } : {}),
      })),
    nonResourceRules: ofPaths.map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs })),
    incomplete: false,
  };
}

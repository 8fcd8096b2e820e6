import type { ApiRequest } from '../../apimachinery/request.ts';
import { forbidden, type Status } from '../../apimachinery/status.ts';
import type { UserInfo } from './authentication.ts';
import { type Attributes, type Authorizer, forbiddenReason, type AccessVerdict } from './authorization.ts';

const ofCollections = new Set(['list', 'watch', 'deletecollection']);

/**
 * Builds a request's authorization attributes. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go, NewRequestInfo.
 */
export function attributesOf(
  { verb, group, resource, subresource = '', namespace = '', name = '', query }: ApiRequest,
  user: UserInfo,
): Attributes {
  const fieldSelector = query?.fieldSelector;
  return {
    user,
    verb: verb === 'connect' ? (subresource === 'log' ? 'get' : 'create') : verb,
    group,
    resource,
    subresource,
    // A request for a Namespace is authorized within that namespace.
    namespace: resource === 'namespaces' && group === '' ? name : namespace,
    name: name === '' && fieldSelector !== undefined && ofCollections.has(verb) ? nameIn(fieldSelector) : name,
    fieldSelector,
  };
}

/** A collection request that selects by `metadata.name` is authorized as a request for that object. */
function nameIn(fieldSelector: string): string {
  return /(?:^|,)metadata\.name==?([^,]+)/.exec(fieldSelector)?.[1] ?? '';
}

/**
 * exec and similar requests are a GET over WebSocket and a POST otherwise, so either permission is enough. A denial
 * reports the POST.
 */
export function authorizeRequest(authorizer: Authorizer, request: ApiRequest, attributes: Attributes): AccessVerdict {
  const verdict = authorizer.authorize(attributes);
  if (request.verb !== 'connect' || verdict.decision === 'allow') return verdict;
  const asGet = authorizer.authorize({ ...attributes, verb: 'get' });
  return asGet.decision === 'allow' ? asGet : verdict;
}

/**
 * An update of a missing object creates it, so it requires create permission. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/endpoints/handlers/update.go, withAuthorization.
 */
export function refuseCreation(
  authorizer: Authorizer,
  { request, user }: { readonly request: ApiRequest; readonly user: UserInfo },
): Status | undefined {
  const attributes: Attributes = { ...attributesOf(request, user), verb: 'create' };
  const { decision, reason } = authorizer.authorize(attributes);
  return decision === 'allow'
    ? undefined
    : forbidden(attributes.group, attributes.resource, attributes.name, forbiddenReason(attributes, reason));
}

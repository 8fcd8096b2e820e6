import { parseApiVersion } from '../../../apimachinery/group.ts';
import { selectorFromLabelSelector } from '../../../apimachinery/labels.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { MatchResources, MatchRule } from '../../../kinds/admissionregistration/policy.ts';
import { dynValue } from '../../../kinds/cel/values.ts';
import type { AdmissionRequest, AdmissionWorld } from './plugin.ts';

/** What matching needs to know about the served kinds. */
export interface PolicyWorld extends AdmissionWorld {
  kindOf(
    group: string,
    resource: string,
  ): { readonly version: string; readonly kind: string; readonly namespaced: boolean } | undefined;
  resourceOf(group: string, kind: string): string | undefined;
}

/** The request attributes that a policy's or a webhook's rules match against. */
export interface Matched {
  readonly request: AdmissionRequest;
  readonly version: string;
  readonly kind: string;
  readonly namespaced: boolean;
  /** The object's namespace, or the Namespace itself if the request is for one. */
  readonly namespace: KubeObject | undefined;
}

export function matchedOf(world: PolicyWorld, request: AdmissionRequest): Matched {
  const served = world.kindOf(request.group, request.resource);
  const object = request.object ?? request.old;
  const { version = served?.version ?? '' } = object === undefined ? {} : parseApiVersion(object.apiVersion);
  return {
    request,
    version,
    kind: object?.kind ?? served?.kind ?? '',
    namespaced: served?.namespaced ?? request.namespace !== '',
    namespace: world.lookup('', 'namespaces', '', request.namespace),
  };
}

/** The variables of a policy's or a webhook's expressions. */
export function celVariables(matched: Matched, param?: KubeObject): Readonly<Record<string, unknown>> {
  const {
    object,
    old,
    operation,
    group,
    resource,
    subresource,
    name,
    namespace,
    user,
    dryRun = false,
  } = matched.request;
  const kind = { group, version: matched.version, kind: matched.kind };
  const place = { group, version: matched.version, resource };
  const userInfo = { username: user.name, uid: user.uid ?? '', groups: user.groups, extra: user.extra ?? {} };
  const request = {
    kind,
    resource: place,
    subResource: subresource,
    requestKind: kind,
    requestResource: place,
    requestSubResource: subresource,
    name: name || (object?.metadata.name ?? ''),
    namespace,
    operation,
    userInfo,
    dryRun,
  };
  return {
    object: dynValue(object ?? null),
    oldObject: dynValue(old ?? null),
    request: dynValue(request),
    namespaceObject: dynValue(matched.namespace ?? null),
    params: dynValue(param ?? null),
  };
}

/**
 * Returns whether a request matches a policy's or binding's resources. With no rules, everything matches. Source:
 * kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/matching/matching.go, Matches.
 */
export function matches(
  { namespaceSelector, objectSelector, resourceRules, excludeResourceRules }: MatchResources,
  matched: Matched,
): boolean {
  const { request } = matched;
  if (excludeResourceRules?.some((rule) => ruleMatches(rule, matched))) return false;
  if (resourceRules?.length && !resourceRules.some((rule) => ruleMatches(rule, matched))) return false;
  if (!namespaceMatches(namespaceSelector, matched)) return false;
  if (objectSelector === undefined || isEmpty(objectSelector)) return true;
  const selector = selectorFromLabelSelector(objectSelector);
  return [request.object, request.old].some(
    (object) => object !== undefined && selector.matches(object.metadata.labels),
  );
}

const isEmpty = (selector: object): boolean => Object.keys(selector).length === 0;

function namespaceMatches(
  namespaceSelector: MatchResources['namespaceSelector'],
  { namespaced, namespace, request }: Matched,
): boolean {
  if (namespaceSelector === undefined || isEmpty(namespaceSelector)) return true;
  const own = request.resource === 'namespaces' && request.group === '' ? (request.object ?? request.old) : namespace;
  if (!namespaced && own === undefined) return true;
  return selectorFromLabelSelector(namespaceSelector).matches(own?.metadata.labels);
}

const has = (list: readonly string[] | undefined, value: string): boolean =>
  list === undefined || list.length === 0 || list.includes('*') || list.includes(value);

function ruleMatches(
  { apiGroups, apiVersions, operations, resources = [], resourceNames, scope = '*' }: MatchRule,
  { request, version, namespaced }: Matched,
): boolean {
  if (scope !== '*' && (scope === 'Namespaced') !== namespaced) return false;
  if (!has(apiGroups, request.group) || !has(apiVersions, version) || !has(operations, request.operation)) return false;
  if (resourceNames?.length && !resourceNames.includes(request.name || (request.object?.metadata.name ?? '')))
    return false;
  return resources.some((pattern) => resourceMatches(pattern, request));
}

function resourceMatches(pattern: string, { resource, subresource }: AdmissionRequest): boolean {
  const [wanted = '', wantedSub = ''] = pattern.split('/');
  const fits = wanted === '*' || wanted === resource;
  return fits && (wantedSub === '*' ? wanted === '*' || pattern.includes('/') : wantedSub === subresource);
}

import { selectorFromLabelSelector } from '../../../apimachinery/labels.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { MatchResources, MatchRule } from '../../../kinds/admissionregistration/policy.ts';
import type { AdmissionRequest } from './plugin.ts';

/** The request attributes that a policy's rules match against. */
export interface Matched {
  readonly request: AdmissionRequest;
  readonly version: string;
  readonly namespaced: boolean;
  /** The object's namespace, or the Namespace itself if the request is for one. */
  readonly namespace: KubeObject | undefined;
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

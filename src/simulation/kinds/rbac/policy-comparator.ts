// Source of all here: kubernetes v1.32 staging/src/k8s.io/component-helpers/auth/rbac/validation/policy_comparator.go.

/** An RBAC policy rule. */
export interface Rule {
  readonly apiGroups?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly nonResourceURLs?: readonly string[];
  readonly verbs: readonly string[];
}

const ALL = '*';

const has = (list: readonly string[] | undefined, word: string): boolean =>
  list !== undefined && (list.includes(ALL) || list.includes(word));

/** Whether `path` matches one of the URLs, which may end in a wildcard. */
export function urlMatches(urls: readonly string[], path: string): boolean {
  return urls.some(
    (url) =>
      url === ALL || url === path || (url.endsWith(ALL) && path.startsWith(url.slice(0, -1).replace(/\*+$/, ''))),
  );
}

/** One rule for each group, resource, verb and name. Source: BreakdownRule. */
export function* breakdown({
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
  verbs,
}: Rule): Iterable<Rule> {
  for (const group of apiGroups)
    for (const resource of resources)
      for (const verb of verbs) {
        const one = { apiGroups: [group], resources: [resource], verbs: [verb] };
        if (resourceNames.length === 0) yield one;
        for (const name of resourceNames) yield { ...one, resourceNames: [name] };
      }
  for (const url of nonResourceURLs) for (const verb of verbs) yield { nonResourceURLs: [url], verbs: [verb] };
}

/** Returns the parts of `asked` that no rule in `given` grants. Source: Covers. */
export const uncovered = (given: readonly Rule[], asked: readonly Rule[]): Rule[] =>
  asked.flatMap((rule) => [...breakdown(rule)]).filter((part) => !given.some((rule) => covers(rule, part)));

/** `part` must be a single rule from `breakdown`. Source: ruleCovers. */
function covers(
  given: Rule,
  { apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [], verbs }: Rule,
): boolean {
  if (!has(given.verbs, verbs[0])) return false;
  if (nonResourceURLs.length > 0) return urlMatches(given.nonResourceURLs ?? [], nonResourceURLs[0]);
  const [resource] = resources;
  const slash = resource.indexOf('/');
  const bySubresource = slash >= 0 && given.resources?.includes(`*${resource.slice(slash)}`) === true;
  const named =
    !given.resourceNames?.length || (resourceNames.length > 0 && given.resourceNames.includes(resourceNames[0]));
  return named && has(given.apiGroups, apiGroups[0]) && (has(given.resources, resource) || bySubresource);
}

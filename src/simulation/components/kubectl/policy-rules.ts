import { compareStrings } from '../../apimachinery/equality.ts';
import { breakdown, type Rule } from '../../kinds/rbac/policy-comparator.ts';

const bracket = (list: readonly string[] | undefined): string => `[${(list ?? []).join(' ')}]`;

/** Merges rules for the same resource and name. Source: pkg/util/rbac, CompactRules. */
export function compactRules(rules: readonly Rule[]): Rule[] {
  const simple = new Map<string, Rule>();
  const others: Rule[] = [];
  for (const rule of rules.flatMap((one) => [...breakdown(one)])) {
    if (rule.nonResourceURLs) {
      others.push(rule);
      continue;
    }
    const key = JSON.stringify([rule.apiGroups, rule.resources, rule.resourceNames]);
    const known = simple.get(key);
    simple.set(key, known ? { ...known, verbs: [...known.verbs, ...rule.verbs] } : rule);
  }
  return [...others, ...simple.values()]
    .map((rule) => ({ rule, text: textOf(rule) }))
    .sort((a, b) => compareStrings(a.text, b.text))
    .map(({ rule }) => rule);
}

/** Returns a rule's sort key, which starts with its verbs. */
const textOf = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Rule): string =>
  `&PolicyRule{Verbs:${bracket(verbs)},APIGroups:${bracket(apiGroups)},Resources:${bracket(resources)},ResourceNames:${bracket(resourceNames)},NonResourceURLs:${bracket(nonResourceURLs)},}`;

/** `deployments.apps/scale`, tab, paths, tab, names, tab, verbs. Source: kubectl describe, CombineResourceGroup. */
export function ruleLine({ apiGroups = [], resources = [], resourceNames, nonResourceURLs, verbs }: Rule): string {
  const [resource = '', subresource] = split(resources[0] ?? '');
  const grouped = apiGroups[0] ? `${resource}.${apiGroups[0]}` : resource;
  return `${subresource === undefined ? grouped : `${grouped}/${subresource}`}\t${bracket(nonResourceURLs)}\t${bracket(resourceNames)}\t${bracket(verbs)}`;
}

function split(resource: string): readonly string[] {
  const slash = resource.indexOf('/');
  return slash < 0 ? [resource] : [resource.slice(0, slash), resource.slice(slash + 1)];
}

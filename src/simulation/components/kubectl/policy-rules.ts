import { compareStrings } from '../../apimachinery/equality.ts';
import { breakdown, type Rule } from '../../kinds/rbac/policy-comparator.ts';
import { goList } from './describe/go-values.ts';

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
  `&PolicyRule{Verbs:${goList(verbs)},APIGroups:${goList(apiGroups)},Resources:${goList(resources)},ResourceNames:${goList(resourceNames)},NonResourceURLs:${goList(nonResourceURLs)},}`;

/** `deployments.apps/scale`, tab, paths, tab, names, tab, verbs. Source: kubectl describe, CombineResourceGroup. */
export function ruleLine({ apiGroups = [], resources = [], resourceNames, nonResourceURLs, verbs }: Rule): string {
  const [resource = '', subresource] = split(resources[0] ?? '');
  const grouped = apiGroups[0] ? `${resource}.${apiGroups[0]}` : resource;
  return `${subresource === undefined ? grouped : `${grouped}/${subresource}`}\t${goList(nonResourceURLs)}\t${goList(resourceNames)}\t${goList(verbs)}`;
}

function split(resource: string): readonly string[] {
  const slash = resource.indexOf('/');
  return slash < 0 ? [resource] : [resource.slice(0, slash), resource.slice(slash + 1)];
}

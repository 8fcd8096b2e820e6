import { compareStrings } from '../../../apimachinery/equality.ts';
import { type Rule, uncovered } from '../../../kinds/rbac/policy-comparator.ts';

/** Returns the `wanted` rules that the `owned` rules don't cover, merging rules for the same resource. */
export function missingRights(owned: readonly Rule[], wanted: readonly Rule[]): Rule[] {
  const missing = new Map<string, Rule>();
  for (const part of uncovered(owned, wanted)) {
    const { verbs, ...rest } = part;
    const key = JSON.stringify(part.nonResourceURLs ? part : rest);
    const known = missing.get(key);
    missing.set(key, known ? { ...known, verbs: [...known.verbs, ...verbs] } : part);
  }
  return [...missing.values()];
}

const list = (words: readonly string[]): string => `[${words.map((word) => JSON.stringify(word)).join(' ')}]`;

/** `{APIGroups:[""], Resources:["pods"], Verbs:["get"]}`. Source: kubernetes v1.32 pkg/apis/rbac/v1/evaluation_helpers.go, CompactString. */
function compactText({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: Rule): string {
  const parts = [
    ['APIGroups', apiGroups],
    ['Resources', resources],
    ['NonResourceURLs', nonResourceURLs],
    ['ResourceNames', resourceNames],
    ['Verbs', verbs],
  ] as const;
  return `{${parts
    .filter(([, words]) => words?.length)
    .map(([name, words]) => `${name}:${list(words!)}`)
    .join(', ')}}`;
}

export const describeRules = (rules: readonly Rule[]): string => rules.map(compactText).sort(compareStrings).join('\n');
export const describeGroups = list;

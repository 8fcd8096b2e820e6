import type { PolicyRule } from 'kubernetes-types/rbac/v1.d.ts';
import { compareStrings } from '../../../apimachinery/equality.ts';

/**
 * The rule notation used in this folder has one rule per line: `VERBS GROUPS RESOURCES [NAMES]`, or `VERBS PATHS` for
 * non-resource URLs. Each part is a comma-separated list. The core group is `core`, and `read`, `write` and `all`
 * expand to these verbs.
 */
const verbs = new Map([
  ['read', ['get', 'list', 'watch']],
  ['write', ['create', 'delete', 'deletecollection', 'patch', 'update']],
  ['all', ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch']],
]);

const sorted = (list: readonly string[]): string[] => [...list].sort(compareStrings);
const listOf = (text: string): string[] => sorted(text.split(',').map((word) => (word === 'core' ? '' : word)));

export function rulesOf(text: string): PolicyRule[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .map(ruleOf);
}

function ruleOf(line: string): PolicyRule {
  const [verbText, groupsOrPaths, resources, names] = line.split(' ');
  const verbList = sorted(verbText.split(',').flatMap((verb) => verbs.get(verb) ?? [verb]));
  if (resources === undefined) return { nonResourceURLs: listOf(groupsOrPaths), verbs: verbList };
  return {
    apiGroups: listOf(groupsOrPaths),
    ...(names === undefined ? {} : { resourceNames: listOf(names) }),
    resources: listOf(resources),
    verbs: verbList,
  };
}

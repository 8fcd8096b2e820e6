import { compareStrings } from '../../../../apimachinery/equality.ts';
import type { Process } from '../../../../engine/index.ts';
import { findMapping } from '../../arguments/mapping.ts';
import type { Flags } from '../../arguments/parse.ts';
import { fail, KubectlError } from '../../errors.ts';
import type { Session } from '../../session.ts';

interface GroupResource {
  readonly group: string;
  readonly resource: string;
}

const RBAC = 'rbac.authorization.k8s.io';
const roles: readonly GroupResource[] = [
  { group: RBAC, resource: 'roles' },
  { group: RBAC, resource: 'clusterroles' },
];

/**
 * Verbs that apply only to certain resources, which don't need to be served. Source: kubectl cmd/create/create_role.go,
 * specialVerbs.
 */
const specialVerbs = new Map<string, readonly GroupResource[]>([
  [
    'use',
    [
      { group: 'policy', resource: 'podsecuritypolicies' },
      { group: 'extensions', resource: 'podsecuritypolicies' },
    ],
  ],
  ['bind', roles],
  ['escalate', roles],
  [
    'impersonate',
    [
      ...['users', 'serviceaccounts', 'groups'].map((resource) => ({ group: '', resource })),
      { group: 'authentication.k8s.io', resource: 'userextras' },
    ],
  ],
]);

/** Returns the distinct `--verb` values. `*` replaces all others. */
export function verbsOf(flags: Flags): readonly string[] {
  const verbs = [...new Set(flags.list('verb'))];
  if (verbs.length === 0) fail('at least one verb must be specified');
  return verbs.includes('*') ? ['*'] : verbs;
}

interface Wanted {
  readonly resource: string;
  readonly group: string;
  readonly subresource: string;
}

function wantedOf(spec: string): Wanted {
  const slash = spec.indexOf('/');
  const whole = slash < 0 ? spec : spec.slice(0, slash);
  const dot = whole.indexOf('.');
  return {
    resource: dot < 0 ? whole : whole.slice(0, dot),
    group: dot < 0 ? '' : whole.slice(dot + 1),
    subresource: slash < 0 ? '' : spec.slice(slash + 1),
  };
}

const standardVerbs = [
  '*',
  'get',
  'delete',
  'list',
  'create',
  'update',
  'patch',
  'watch',
  'proxy',
  'deletecollection',
  'use',
  'bind',
  'approve',
  'sign',
  'escalate',
  'impersonate',
];

/**
 * Builds one rule for each API group of the resources, sorted by group. Source: the same file,
 * generateResourcePolicyRules.
 */
export function* resourceRules(session: Session, flags: Flags, verbs: readonly string[]): Process<object[]> {
  for (const verb of verbs)
    if (!standardVerbs.includes(verb)) session.warn(`'${verb}' is not a standard resource verb`);
  const byGroup = new Map<string, string[]>();
  for (const wanted of everythingOr(flags.list('resource').map(wantedOf))) {
    const { group, resource } = yield* served(session, wanted, verbs);
    const listed = byGroup.get(group) ?? [];
    const name = wanted.subresource === '' ? resource : `${resource}/${wanted.subresource}`;
    if (!listed.includes(name)) byGroup.set(group, [...listed, name]);
  }
  const names = flags.list('resource-name');
  return [...byGroup]
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([group, resources]) => ({
      apiGroups: [group],
      ...(names.length > 0 ? { resourceNames: names } : {}),
      resources,
      verbs,
    }));
}

/** A bare `*` replaces all other resources. */
function everythingOr(wanted: readonly Wanted[]): readonly Wanted[] {
  const everything = wanted.find(
    ({ resource, group, subresource }) => resource === '*' && group === '' && subresource === '',
  );
  return everything === undefined ? wanted : [everything];
}

function* served(session: Session, { resource, group }: Wanted, verbs: readonly string[]): Process<GroupResource> {
  if (resource === '') fail('resource must be specified if apiGroup/subresource specified');
  if (resource === '*') return { resource, group };
  const mapping = yield* findMapping(session, group === '' ? resource : `${resource}.${group}`);
  const found = mapping === undefined ? { resource, group } : { resource: mapping.resource, group: mapping.group };
  let known = mapping !== undefined;
  for (const verb of verbs) {
    const special = specialVerbs.get(verb);
    if (special === undefined) continue;
    if (!special.some((one) => one.resource === found.resource && one.group === found.group))
      fail(`can not perform '${verb}' on '${found.resource}' in group '${found.group}'`);
    known = true;
  }
  if (known) return found;
  throw new KubectlError(
    `the server doesn't have a resource type "${resource}"${group === '' ? '' : ` in group "${group}"`}`,
  );
}

const pathVerbs = ['*', 'get', 'post', 'put', 'delete', 'patch', 'head', 'options'];

/** Source: kubectl cmd/create/create_clusterrole.go, Validate. */
export function refusePaths(verbs: readonly string[], urls: readonly string[]): void {
  for (const verb of verbs) if (!pathVerbs.includes(verb)) fail(`invalid verb: '${verb}' for nonResourceURL`);
  for (const url of urls) {
    if (url === '*') continue;
    if (!url.startsWith('/')) fail('nonResourceURL should start with /');
    if (url.slice(0, -1).includes('*')) fail("nonResourceURL only supports wildcard matches when '*' is at the end");
  }
}

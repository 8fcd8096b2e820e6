// What the RBAC objects allow each user, group and ServiceAccount to do in the user's namespaces.
import type { PolicyRule, Subject } from 'kubernetes-types/rbac/v1.d.ts';
import { ruleMatches } from '../../../simulation/apimachinery/policy-rule.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { grantOf } from './facts.ts';
import { ADD_ON, type AppFacts, type Grant } from './model.ts';

export const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete'] as const;
/** Drawn even if no Role names them, as `[group, resource]`. */
const USUAL = [
  ['', 'pods'],
  ['', 'pods/log'],
  ['apps', 'deployments'],
  ['', 'secrets'],
] as const;

export interface Access {
  readonly verbs: readonly string[];
  /** The verbs that are allowed only on the objects in a rule's `resourceNames`. */
  readonly byName: readonly string[];
}

export interface NamespacePermissions {
  readonly name: string;
  readonly grants: readonly Grant[];
  readonly resources: readonly string[];
  /** Each subject's access to each of `resources`. */
  readonly rows: readonly { readonly subject: Subject; readonly access: readonly Access[] }[];
}

/** The users that a step names as `user/NAME`. They have no API object, and may have no binding yet. */
export const shownUsers = ({ shown = [] }: Snapshot): string[] =>
  shown.flatMap((name) => /^user\/(.+)/.exec(name)?.[1] ?? []);

const idOf = ({ kind, name, namespace }: Subject): string =>
  kind === 'ServiceAccount' ? `User system:serviceaccount:${namespace}:${name}` : `${kind} ${name}`;

/** A user's other groups come from their credentials, which no API object records. */
function isGrantedTo(subject: Subject, { subjects }: Grant): boolean {
  const accounts = subject.kind === 'ServiceAccount' ? ['serviceaccounts', `serviceaccounts:${subject.namespace}`] : [];
  const ids = [idOf(subject), ...['authenticated', ...accounts].map((group) => `Group system:${group}`)];
  return subjects.some((one) => ids.includes(idOf(one)));
}

const rulesOf = (world: World, grants: readonly Grant[]): PolicyRule[] =>
  grants.flatMap(({ role }) => (world.object(role.key)?.object['rules'] ?? []) as PolicyRule[]);

function accessOf(rules: readonly PolicyRule[], [group, path]: readonly [string, string]): Access {
  const [resource = '', subresource = ''] = path.split('/');
  const matching = (verb: string) => rules.filter((rule) => ruleMatches({ verb, group, resource, subresource }, rule));
  const verbs = VERBS.filter((verb) => matching(verb).some(({ resourceNames }) => !resourceNames?.length));
  return { verbs, byName: VERBS.filter((verb) => !verbs.includes(verb) && matching(verb).length > 0) };
}

/** The usual resources and those that Roles name. A ClusterRole such as `view` names too many to draw. */
function resourcesOf(world: World, grants: readonly Grant[]): (readonly [string, string])[] {
  const local = grants.filter(({ role }) => role.kind === 'Role');
  const named = rulesOf(world, local).flatMap(({ apiGroups: [group = ''] = [], resources = [] }) =>
    resources.map((path) => [group, path] as const),
  );
  return [...USUAL, ...named].filter(
    ([, path], at, all) => !path.includes('*') && all.findIndex((one) => one[1] === path) === at,
  );
}

export function permissionsOf(snapshot: Snapshot, { namespaces }: AppFacts): NamespacePermissions[] {
  const { world } = snapshot;
  const users = shownUsers(snapshot).map((name): Subject => ({ kind: 'User', name }));
  const everywhere = world.byResource.keys('clusterrolebindings').map((key) => grantOf(world, key));
  return namespaces
    .filter(({ name, grants }) => !ADD_ON.test(name) && users.length + grants.length > 0)
    .map(({ name, grants }) => {
      const subjects = new Map([...users, ...grants.flatMap((one) => one.subjects)].map((one) => [idOf(one), one]));
      const resources = resourcesOf(world, grants);
      const rows = [...subjects.values()].map((subject) => {
        const own = [...grants, ...everywhere].filter((grant) => isGrantedTo(subject, grant));
        const rules = rulesOf(world, own);
        return { subject, access: resources.map((resource) => accessOf(rules, resource)) };
      });
      const wider = everywhere.filter((grant) => grant.subjects.some((one) => subjects.has(idOf(one))));
      return { name, grants: [...grants, ...wider], resources: resources.map(([, path]) => path), rows };
    });
}

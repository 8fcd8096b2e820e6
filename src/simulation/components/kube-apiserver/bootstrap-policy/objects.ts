import type { Subject } from 'kubernetes-types/rbac/v1.d.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Release } from '../../../versions/index.ts';
import { clusterBindings } from './cluster-bindings.ts';
import { type BootstrapRole, clusterRoles } from './cluster-roles.ts';
import { controllerRoles } from './controller-roles.ts';
import { namespaceBindings, namespaceRoles } from './namespace-roles.ts';
import { rulesOf } from './notation.ts';

const GROUP = 'rbac.authorization.k8s.io';
const annotations = { 'rbac.authorization.kubernetes.io/autoupdate': 'true' };
const labels = { 'kubernetes.io/bootstrapping': 'rbac-defaults' };
const aggregation = (to: string): string => `rbac.authorization.k8s.io/aggregate-to-${to}`;

export interface BootstrapObject {
  /** Undefined for RBAC. */
  readonly group?: string;
  readonly resource:
    'clusterroles' | 'clusterrolebindings' | 'roles' | 'rolebindings' | 'prioritylevelconfigurations' | 'flowschemas';
  readonly object: KubeObject;
}

/** Returns the default roles and bindings. Aggregated roles already have their rules filled in. */
export function bootstrapPolicy(release?: Release): readonly BootstrapObject[] {
  const roles = { ...controllerRoles };
  if (release?.has('PersistentVolumeClaimUnusedSinceTime'))
    roles['pvc-protection-controller'] += '\nupdate core persistentvolumeclaims/status';
  return [
    ...[
      ...clusterRoles,
      ...Object.entries(roles).map(([name, rules]) => ({ name: `system:controller:${name}`, rules })),
    ].map(clusterRole),
    ...clusterBindings.map(({ name, subjects }) => clusterBinding(name, name, subjects)),
    ...Object.keys(controllerRoles).map((name) =>
      clusterBinding(`system:controller:${name}`, `system:controller:${name}`, [`account:kube-system/${name}`]),
    ),
    ...namespaceRoles.map(({ namespace, name, rules }): BootstrapObject => ({
      resource: 'roles',
      object: { ...typed('Role'), metadata: { annotations, labels, name, namespace }, rules: rulesOf(rules) },
    })),
    ...namespaceBindings.map(({ namespace, name, role, subjects }): BootstrapObject => ({
      resource: 'rolebindings',
      object: {
        ...typed('RoleBinding'),
        metadata: { annotations, labels, name, namespace },
        roleRef: { apiGroup: GROUP, kind: 'Role', name: role },
        subjects: subjects.map(subjectOf),
      },
    })),
  ];
}

const typed = (kind: string): { readonly apiVersion: string; readonly kind: string } => ({
  apiVersion: `${GROUP}/v1`,
  kind,
});

function clusterRole({ name, rules = '', aggregates, joins }: BootstrapRole): BootstrapObject {
  const own = joins === undefined ? labels : { ...labels, [aggregation(joins)]: 'true' };
  const aggregationRule =
    aggregates === undefined
      ? {}
      : { aggregationRule: { clusterRoleSelectors: [{ matchLabels: { [aggregation(aggregates)]: 'true' } }] } };
  const all =
    aggregates === undefined ? rulesOf(rules) : aggregated(aggregates).flatMap((role) => rulesOf(role.rules ?? ''));
  return {
    resource: 'clusterroles',
    object: { ...aggregationRule, ...typed('ClusterRole'), metadata: { annotations, labels: own, name }, rules: all },
  };
}

/** Returns the leaf roles of an aggregated role, sorted by name at each level as the controller does. */
function aggregated(label: string): readonly BootstrapRole[] {
  const members = clusterRoles.filter(({ joins }) => joins === label).sort((a, b) => (a.name < b.name ? -1 : 1));
  return members.flatMap((role) => (role.aggregates === undefined ? [role] : aggregated(role.aggregates)));
}

function clusterBinding(name: string, role: string, subjects: readonly string[]): BootstrapObject {
  const metadata = { annotations, labels, name };
  const roleRef = { apiGroup: GROUP, kind: 'ClusterRole', name: role };
  return {
    resource: 'clusterrolebindings',
    object: {
      ...typed('ClusterRoleBinding'),
      metadata,
      roleRef,
      ...(subjects.length === 0 ? {} : { subjects: subjects.map(subjectOf) }),
    },
  };
}

function subjectOf(text: string): Subject {
  const at = text.indexOf(':');
  const name = text.slice(at + 1);
  if (!text.startsWith('account:')) return { apiGroup: GROUP, kind: text.startsWith('user:') ? 'User' : 'Group', name };
  const [namespace, account] = name.split('/');
  return { kind: 'ServiceAccount', name: account, namespace };
}

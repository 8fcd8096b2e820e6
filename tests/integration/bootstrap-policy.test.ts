import { expect, test } from 'vitest';
import { bootstrapPolicy } from '../../src/simulation/components/kube-apiserver/bootstrap-policy/objects.ts';
import { controllers } from '../../src/simulation/components/kube-controller-manager/controllers.ts';
import { kindByResource } from '../../src/simulation/kinds/registry.ts';
import { AccessWorld } from './access-world.ts';

const RBAC = 'rbac.authorization.k8s.io';
const policy = bootstrapPolicy();
const named = (resource: string, name: string) =>
  policy.find((one) => one.resource === resource && one.object.metadata.name === name)?.object;

test('every default role and binding is valid, and there is one of each', () => {
  for (const { resource, object } of policy)
    expect([object.metadata.name, kindByResource(RBAC, resource)!.strategy.validate(object)]).toEqual([
      object.metadata.name,
      [],
    ]);
  expect(
    new Set(policy.map(({ resource, object: { metadata } }) => `${resource}/${metadata.namespace}/${metadata.name}`))
      .size,
  ).toBe(policy.length);
});

test('every binding binds to a role that is there', () => {
  for (const { object } of policy)
    if (object.roleRef !== undefined)
      expect([
        object.metadata.name,
        named(object.roleRef.kind === 'Role' ? 'roles' : 'clusterroles', object.roleRef.name) !== undefined,
      ]).toEqual([object.metadata.name, true]);
});

test.each(controllers.map(({ name, account = name }) => account).filter((account) => account !== ''))(
  'the controller %s has its role, bound to its account',
  (account) => {
    const name = `system:controller:${account}`;
    // Two of the controllers have only a namespaced Role.
    expect((named('clusterroles', name) ?? named('roles', name))?.rules.length).toBeGreaterThan(0);
    expect((named('clusterrolebindings', name) ?? named('rolebindings', name))?.subjects).toEqual([
      { kind: 'ServiceAccount', name: account, namespace: 'kube-system' },
    ]);
  },
);

test('they carry the label and the annotation of what the server keeps up', () => {
  expect(named('clusterroles', 'view')).toMatchObject({
    metadata: {
      annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'true' },
      labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults', 'rbac.authorization.k8s.io/aggregate-to-edit': 'true' },
    },
    aggregationRule: {
      clusterRoleSelectors: [{ matchLabels: { 'rbac.authorization.k8s.io/aggregate-to-view': 'true' } }],
    },
  });
  expect(named('clusterroles', 'system:discovery')?.rules).toEqual([
    {
      nonResourceURLs: [
        '/api',
        '/api/*',
        '/apis',
        '/apis/*',
        '/healthz',
        '/livez',
        '/openapi',
        '/openapi/*',
        '/readyz',
        '/version',
        '/version/',
      ],
      verbs: ['get'],
    },
  ]);
  expect(named('clusterrolebindings', 'cluster-admin')?.subjects).toEqual([
    { apiGroup: RBAC, kind: 'Group', name: 'system:masters' },
  ]);
});

test('a server writes them at once, and the aggregation controller finds nothing to add', () => {
  const { cluster } = new AccessWorld();
  const versions = new Set(cluster.objects('clusterroles').map(({ metadata }) => metadata.resourceVersion));
  expect(versions.size).toBe(1);
  expect(cluster.objects('clusterroles')).toHaveLength(
    policy.filter(({ resource }) => resource === 'clusterroles').length,
  );
});

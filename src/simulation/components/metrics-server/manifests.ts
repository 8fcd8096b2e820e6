import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Resource } from '../../client-go/index.ts';
import { clusterRoleBindings, clusterRoles } from '../../client-go/resources.ts';

export const ACCOUNT = 'metrics-server';
const NAME = 'system:metrics-server';
const rbac = 'rbac.authorization.k8s.io';
const aggregates = Object.fromEntries(
  ['admin', 'edit', 'view'].map((role) => [`${rbac}/aggregate-to-${role}`, 'true']),
);
const READ = ['get', 'list', 'watch'];

/** The roles of the released manifest: what metrics-server may read, and who may read metrics. Source: kubernetes-sigs/metrics-server manifests/base/rbac.yaml. */
export const manifests: readonly (readonly [Resource, KubeObject])[] = [
  [
    clusterRoles,
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRole',
      metadata: { name: 'system:aggregated-metrics-reader', labels: { 'k8s-app': ACCOUNT, ...aggregates } },
      rules: [{ apiGroups: ['metrics.k8s.io'], resources: ['pods', 'nodes'], verbs: READ }],
    },
  ],
  [
    clusterRoles,
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRole',
      metadata: { name: NAME, labels: { 'k8s-app': ACCOUNT } },
      rules: [
        { apiGroups: [''], resources: ['nodes/metrics'], verbs: ['get'] },
        { apiGroups: [''], resources: ['pods', 'nodes'], verbs: READ },
      ],
    },
  ],
  [
    clusterRoleBindings,
    {
      apiVersion: `${rbac}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name: NAME, labels: { 'k8s-app': ACCOUNT } },
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: NAME },
      subjects: [{ kind: 'ServiceAccount', name: ACCOUNT, namespace: 'kube-system' }],
    },
  ],
];

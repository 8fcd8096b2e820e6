import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Resource } from '../../client-go/index.ts';
import { clusterRoleBindings } from '../../client-go/resources.ts';

const group = 'rbac.authorization.k8s.io';

/**
 * The RBAC objects for cloud-controller-manager. Source:
 * kubernetes.io/docs/tasks/administer-cluster/running-cloud-controller, the example manifest.
 */
export const manifests: readonly (readonly [Resource, KubeObject])[] = [
  [
    clusterRoleBindings,
    {
      apiVersion: `${group}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name: 'system:cloud-controller-manager' },
      roleRef: { apiGroup: group, kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'ServiceAccount', name: 'cloud-controller-manager', namespace: 'kube-system' }],
    },
  ],
];

import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Resource } from '../../client-go/index.ts';

const group = 'rbac.authorization.k8s.io';
const watched = ['get', 'list', 'watch'];

const allow = (apiGroup: string, resources: readonly string[], verbs: readonly string[]) => ({
  apiGroups: [apiGroup],
  resources,
  verbs,
});

/**
 * The autoscaler's RBAC rules. Source: kubernetes autoscaler v1.32 cluster-autoscaler/cloudprovider/aws/examples, the
 * example manifest.
 */
const rules = () => [
  allow('', ['events'], ['create', 'patch']),
  allow('', ['pods/eviction'], ['create']),
  allow('', ['nodes'], [...watched, 'update', 'patch']),
  allow(
    '',
    ['namespaces', 'pods', 'services', 'replicationcontrollers', 'persistentvolumeclaims', 'persistentvolumes'],
    watched,
  ),
  allow('apps', ['statefulsets', 'replicasets', 'daemonsets'], watched),
  allow('policy', ['poddisruptionbudgets'], watched),
  allow('storage.k8s.io', ['storageclasses', 'csinodes', 'volumeattachments'], watched),
  allow('coordination.k8s.io', ['leases'], ['create', 'get', 'update']),
];

const manifest = (kind: string, resource: string, name: string, rest: object): readonly [Resource, KubeObject] => [
  { group, version: 'v1', resource, namespaced: false },
  { apiVersion: `${group}/v1`, kind, metadata: { name }, ...rest },
];

/** Returns the autoscaler's RBAC objects. `name` is its ServiceAccount in kube-system. */
export const manifestsFor = (name: string): readonly (readonly [Resource, KubeObject])[] => [
  manifest('ClusterRole', 'clusterroles', name, { rules: rules() }),
  manifest('ClusterRoleBinding', 'clusterrolebindings', name, {
    roleRef: { apiGroup: group, kind: 'ClusterRole', name },
    subjects: [{ kind: 'ServiceAccount', name, namespace: 'kube-system' }],
  }),
];

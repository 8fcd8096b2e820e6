import type { KubeObject } from '../../apimachinery/meta.ts';
import type { Resource } from '../../client-go/index.ts';
import { clusterRoleBindings, clusterRoles, csiDrivers, storageClasses } from '../../client-go/resources.ts';
import { type Driver, drivers, MINIKUBE_PROVISIONER, nfsDriver } from './drivers.ts';

export const NAMESPACE = 'kube-system';
export const ACCOUNT = 'csi-controller';
const ROLE = 'csi-controller-runner';

const rule = (apiGroups: readonly string[], resources: readonly string[], verbs: string): object => ({
  apiGroups,
  resources,
  verbs: verbs.split(','),
});

/** What the drivers' controllers may do. Source: kubernetes-csi external-provisioner, external-attacher and external-resizer deploy/kubernetes/rbac.yaml. */
const role = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRole',
  metadata: { name: ROLE },
  rules: [
    rule([''], ['persistentvolumes'], 'get,list,watch,create,patch,update,delete'),
    rule([''], ['persistentvolumeclaims'], 'get,list,watch,patch,update'),
    rule([''], ['persistentvolumeclaims/status', 'persistentvolumes/status'], 'patch,update'),
    rule([''], ['nodes', 'pods'], 'get,list,watch'),
    rule([''], ['events'], 'list,watch,create,update,patch'),
    rule(['storage.k8s.io'], ['storageclasses', 'csinodes', 'csidrivers'], 'get,list,watch'),
    rule(['storage.k8s.io'], ['volumeattachments'], 'get,list,watch,patch,update'),
    rule(['storage.k8s.io'], ['volumeattachments/status'], 'patch'),
  ],
};

const binding = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'ClusterRoleBinding',
  metadata: { name: ROLE },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: ROLE },
  subjects: [{ kind: 'ServiceAccount', name: ACCOUNT, namespace: NAMESPACE }],
};

const csiDriver = ({ name, attachRequired }: Driver): object => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSIDriver',
  metadata: { name },
  spec: { attachRequired },
});

const storageClass = ({ name, className, isDefaultClass, bindingMode }: Driver): object => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: {
    name: className,
    ...(isDefaultClass ? { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } } : {}),
  },
  provisioner: name,
  reclaimPolicy: 'Delete',
  volumeBindingMode: bindingMode,
  allowVolumeExpansion: true,
});

const minikubeClass: Driver = { ...nfsDriver, name: MINIKUBE_PROVISIONER, className: 'standard', isDefaultClass: true };

/** The objects that installing the drivers creates, in order. */
export const manifestsOf = (isMinikube = false): readonly (readonly [Resource, KubeObject])[] => [
  [clusterRoles as unknown as Resource, role as unknown as KubeObject],
  [clusterRoleBindings as unknown as Resource, binding as unknown as KubeObject],
  ...drivers.map((driver): [Resource, KubeObject] => [
    csiDrivers as unknown as Resource,
    csiDriver(driver) as unknown as KubeObject,
  ]),
  ...(isMinikube ? [minikubeClass] : drivers).map((driver): [Resource, KubeObject] => [
    storageClasses as unknown as Resource,
    storageClass(driver) as unknown as KubeObject,
  ]),
];

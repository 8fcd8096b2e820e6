import type { ControllerRevision, DaemonSet, Deployment, ReplicaSet, StatefulSet } from 'kubernetes-types/apps/v1.d.ts';
import type { HorizontalPodAutoscaler } from 'kubernetes-types/autoscaling/v2.d.ts';
import type { CronJob, Job } from 'kubernetes-types/batch/v1.d.ts';
import type { CertificateSigningRequest } from 'kubernetes-types/certificates/v1.d.ts';
import type { Lease } from 'kubernetes-types/coordination/v1.d.ts';
import type {
  ConfigMap,
  Endpoints,
  Event,
  Namespace,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  ReplicationController,
  ResourceQuota,
  Secret,
  Service,
  ServiceAccount,
} from 'kubernetes-types/core/v1.d.ts';
import type { EndpointSlice } from 'kubernetes-types/discovery/v1.d.ts';
import type { Ingress, IngressClass, NetworkPolicy } from 'kubernetes-types/networking/v1.d.ts';
import type { PodDisruptionBudget } from 'kubernetes-types/policy/v1.d.ts';
import type { ClusterRole, ClusterRoleBinding } from 'kubernetes-types/rbac/v1.d.ts';
import type { CSIDriver, CSINode, StorageClass, VolumeAttachment } from 'kubernetes-types/storage/v1.d.ts';
import type { KubeObject, Typed } from '../apimachinery/meta.ts';
import type { Resource } from './client.ts';

/** Describes a resource for a client or an informer. */
export const inGroup = <T extends KubeObject>(
  group: string,
  resource: string,
  namespaced = true,
  version = 'v1',
): Resource<T> => ({ group, version, resource, namespaced });
const core = <T extends KubeObject>(resource: string, namespaced = true): Resource<T> =>
  inGroup('', resource, namespaced);

const RBAC = 'rbac.authorization.k8s.io';
const STORAGE = 'storage.k8s.io';

/** The resources that components use. */
export const pods = core<Typed<Pod>>('pods');
export const nodes = core<Typed<Node>>('nodes', false);
export const namespaces = core<Typed<Namespace>>('namespaces', false);
export const services = core<Typed<Service>>('services');
export const configMaps = core<Typed<ConfigMap>>('configmaps');
export const secrets = core<Typed<Secret>>('secrets');
export const serviceAccounts = core<Typed<ServiceAccount>>('serviceaccounts');
export const events = core<Typed<Event>>('events');
export const endpoints = core<Typed<Endpoints>>('endpoints');
export const resourceQuotas = core<Typed<ResourceQuota>>('resourcequotas');
export const replicationControllers = core<Typed<ReplicationController>>('replicationcontrollers');
export const persistentVolumeClaims = core<Typed<PersistentVolumeClaim>>('persistentvolumeclaims');
export const persistentVolumes = core<Typed<PersistentVolume>>('persistentvolumes', false);
export const leases = inGroup<Typed<Lease>>('coordination.k8s.io', 'leases');
export const endpointSlices = inGroup<Typed<EndpointSlice>>('discovery.k8s.io', 'endpointslices');
export const networkPolicies = inGroup<Typed<NetworkPolicy>>('networking.k8s.io', 'networkpolicies');
export const ingresses = inGroup<Typed<Ingress>>('networking.k8s.io', 'ingresses');
export const ingressClasses = inGroup<Typed<IngressClass>>('networking.k8s.io', 'ingressclasses', false);
export const deployments = inGroup<Typed<Deployment>>('apps', 'deployments');
export const replicaSets = inGroup<Typed<ReplicaSet>>('apps', 'replicasets');
export const controllerRevisions = inGroup<Typed<ControllerRevision>>('apps', 'controllerrevisions');
export const statefulSets = inGroup<Typed<StatefulSet>>('apps', 'statefulsets');
export const daemonSets = inGroup<Typed<DaemonSet>>('apps', 'daemonsets');
export const jobs = inGroup<Typed<Job>>('batch', 'jobs');
export const cronJobs = inGroup<Typed<CronJob>>('batch', 'cronjobs');
export const podDisruptionBudgets = inGroup<Typed<PodDisruptionBudget>>('policy', 'poddisruptionbudgets');
export const horizontalPodAutoscalers = inGroup<Typed<HorizontalPodAutoscaler>>(
  'autoscaling',
  'horizontalpodautoscalers',
  true,
  'v2',
);
export const certificateSigningRequests = inGroup<Typed<CertificateSigningRequest>>(
  'certificates.k8s.io',
  'certificatesigningrequests',
  false,
);
export const clusterRoles = inGroup<Typed<ClusterRole>>(RBAC, 'clusterroles', false);
export const clusterRoleBindings = inGroup<Typed<ClusterRoleBinding>>(RBAC, 'clusterrolebindings', false);
export const storageClasses = inGroup<Typed<StorageClass>>(STORAGE, 'storageclasses', false);
export const volumeAttachments = inGroup<Typed<VolumeAttachment>>(STORAGE, 'volumeattachments', false);
export const csiDrivers = inGroup<Typed<CSIDriver>>(STORAGE, 'csidrivers', false);
export const csiNodes = inGroup<Typed<CSINode>>(STORAGE, 'csinodes', false);

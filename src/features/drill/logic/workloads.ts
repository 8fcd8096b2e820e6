import { controllerOf, referencedKey } from '../../../read-cluster/owners.ts';
import type { HeadlessCluster, KubeObject } from '../../../session/index.ts';
import { IMPORTED_CLUSTER } from '../../import/logic/types.ts';

export const HOSTNAME_LABEL = 'kubernetes.io/hostname';

/** The kinds that replace an evicted pod on another node. */
const REPLICATED = /^(Deployment|ReplicaSet|StatefulSet|ReplicationController)$/;

/** The top-level controller of a pod, or the pod itself if it has none. */
export interface DrillWorkload {
  /** `namespace/Kind/name`. */
  readonly id: string;
  readonly kind: string;
  /** Set for a built-in kind that has `spec.replicas`. */
  readonly object?: KubeObject;
  /** Whether the pod's controller is a custom resource. */
  readonly isCustom: boolean;
}

export const idOf = ({ kind, metadata }: KubeObject): string => `${metadata.namespace}/${kind}/${metadata.name}`;

export function workloadOf(cluster: HeadlessCluster, child: KubeObject): DrillWorkload {
  const { namespace } = child.metadata;
  const owner = controllerOf(child);
  if (!owner) return { id: idOf(child), kind: child.kind, isCustom: false };
  const { kind, name, apiVersion } = owner;
  const isCustom = apiVersion.includes('.');
  const object = !isCustom && REPLICATED.test(kind) ? cluster.object(referencedKey(child, owner)) : undefined;
  if (object && controllerOf(object)?.kind === 'Deployment') return workloadOf(cluster, object);
  return { id: `${namespace}/${kind}/${name}`, kind, isCustom, ...(object && { object }) };
}

const ADD_ONS =
  /^(kube-system\/Deployment\/coredns|ingress-nginx\/Deployment\/ingress-nginx-controller|nginx-gateway\/Deployment\/nginx-gateway)$/;

/** Whether an import added the workload in order to run an app. It says nothing about the user's own cluster. */
export const isImportAddOn = ({ topology }: HeadlessCluster, id: string): boolean =>
  topology.name === IMPORTED_CLUSTER && topology.dns === 'control-plane' && ADD_ONS.test(id);

/** The PersistentVolumeClaims that a pod uses, except those that are deleted with it. */
export const claimsOf = (cluster: HeadlessCluster, { metadata, spec }: KubeObject): KubeObject[] =>
  ((spec.volumes ?? []) as { persistentVolumeClaim?: { claimName: string } }[]).flatMap(
    ({ persistentVolumeClaim: claim }) =>
      (claim && cluster.object(`persistentvolumeclaims/${metadata.namespace}/${claim.claimName}`)) ?? [],
  );

import { compareStrings } from '../../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';

const first = [
  'Namespace',
  'ResourceQuota',
  'StorageClass',
  'CustomResourceDefinition',
  'ServiceAccount',
  'PodSecurityPolicy',
  'Role',
  'ClusterRole',
  'RoleBinding',
  'ClusterRoleBinding',
  'ConfigMap',
  'Secret',
  'Endpoints',
  'Service',
  'LimitRange',
  'PriorityClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'CronJob',
  'PodDisruptionBudget',
];
const last = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];

function rank(kind: string): number {
  if (first.includes(kind)) return first.indexOf(kind) - first.length;
  return last.indexOf(kind) + 1;
}

const key = ({ apiVersion, kind, metadata }: KubeObject): string =>
  `${apiVersion}/${kind}|${metadata.namespace ?? ''}|${metadata.name ?? ''}`;

/** Sorts dependencies before the objects that use them. Source: kustomize api/resmap, legacy order. */
export const byKind = (a: KubeObject, b: KubeObject): number =>
  rank(a.kind) - rank(b.kind) || compareStrings(key(a), key(b));

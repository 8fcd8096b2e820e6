// Shared by the `import` command and the code that plans an import.
import type { ObjectName } from '../../../protocol/commands/import.ts';
import { parseApiVersion } from '../../apimachinery/group.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { kindByKind } from '../../kinds/registry.ts';

export const nameOf = ({ kind, metadata: { namespace, name, generateName } }: KubeObject): ObjectName => ({
  kind,
  ...(namespace ? { namespace } : {}),
  name: name ?? generateName ?? '',
});

export const keyOf = ({ kind, namespace = '', name }: ObjectName): string => `${kind}/${namespace}/${name}`;

export const builtInKind = ({
  apiVersion,
  kind,
}: Pick<KubeObject, 'apiVersion' | 'kind'>): ReturnType<typeof kindByKind> =>
  kindByKind(parseApiVersion(apiVersion).group, kind);

/** Whether the object is of a built-in kind with this name. A custom resource can also be called `Service`. */
export const isKind = (object: Pick<KubeObject, 'apiVersion' | 'kind'>, ...kinds: readonly string[]): boolean =>
  kinds.includes(object.kind) && builtInKind(object) !== undefined;

/** The controllers that keep their pods running and adopt matching pods without an owner. */
export const POD_OWNERS = ['ReplicaSet', 'StatefulSet', 'DaemonSet', 'ReplicationController'] as const;

/** Where kinds went when their beta APIs were removed. Source: kubernetes.io, "Deprecated API Migration Guide". */
const CURRENT_VERSIONS: ReadonlyMap<string, string> = new Map([
  ...['Deployment', 'DaemonSet', 'ReplicaSet', 'StatefulSet'].map((kind) => [kind, 'apps/v1'] as const),
  ...['Ingress', 'NetworkPolicy'].map((kind) => [kind, 'networking.k8s.io/v1'] as const),
  ['CronJob', 'batch/v1'],
  ['PodDisruptionBudget', 'policy/v1'],
  ['HorizontalPodAutoscaler', 'autoscaling/v2'],
]);

export function noMatchMessage({ apiVersion, kind }: { apiVersion: string; kind: string }): string {
  const current = CURRENT_VERSIONS.get(kind);
  return `no matches for kind "${kind}" in version "${apiVersion}"${current ? `. Use ${current}.` : ''}`;
}

import { kindByKind } from '../../../../kinds/registry.ts';
import { parseApiVersion } from '../../../../apimachinery/group.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { mapTemplate } from './labels.ts';
import type { Image, Kustomization } from './plan.ts';

/** A part of an object: its fields have unknown types. */
type Data = KubeObject;

/** Sets the kustomization's namespace on namespaced objects and on the ServiceAccounts that bindings reference. */
export function withNamespace({ namespace }: Kustomization, object: KubeObject): KubeObject {
  if (!namespace) return object;
  if (object.kind === 'Namespace') return { ...object, metadata: { ...object.metadata, name: namespace } };
  const subjects = (object.subjects as Data[] | undefined)?.map((one) =>
    one.kind === 'ServiceAccount' && (one.name as unknown as string) === 'default' ? { ...one, namespace } : one,
  );
  const bound = subjects ? { ...object, subjects } : object;
  const kind = kindByKind(parseApiVersion(object.apiVersion).group, object.kind);
  return kind && !kind.namespaced ? bound : { ...bound, metadata: { ...object.metadata, namespace } };
}

export function annotated({ commonAnnotations }: Kustomization, object: KubeObject): KubeObject {
  if (!commonAnnotations) return object;
  const put = <T extends { readonly metadata?: KubeObject['metadata'] }>(one: T): T => ({
    ...one,
    metadata: { ...one.metadata, annotations: { ...one.metadata?.annotations, ...commonAnnotations } },
  });
  return mapTemplate(put(object), put);
}

const scaled = ['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'];

export function withReplicas({ replicas }: Kustomization, object: KubeObject): KubeObject {
  const wanted = scaled.includes(object.kind) ? replicas?.find(({ name }) => name === object.metadata.name) : undefined;
  return wanted ? { ...object, spec: { ...object.spec, replicas: wanted.count } } : object;
}

export function withImages({ images }: Kustomization, object: KubeObject): KubeObject {
  if (!images) return object;
  const change = (pod: Data): Data => ({
    ...pod,
    spec: { ...pod.spec, ...listOf(pod, 'initContainers', images), ...listOf(pod, 'containers', images) },
  });
  return object.kind === 'Pod' ? change(object) : mapTemplate(object, change);
}

function listOf(pod: Data, field: string, images: readonly Image[]): object {
  const list = pod.spec?.[field] as readonly { readonly image?: string }[] | undefined;
  return list
    ? {
        [field]: list.map((container) => ({
          ...container,
          ...(container.image ? { image: imageOf(container.image, images) } : {}),
        })),
      }
    : {};
}

function imageOf(image: string, images: readonly Image[]): string {
  const [, name = image, tag = ''] = /^(.*?)((?::[^/:@]+)?(?:@.*)?)$/.exec(image) ?? [];
  return images.reduce((text, one) => {
    if (one.name !== name) return text;
    const version = one.digest ? `@${one.digest}` : one.newTag ? `:${one.newTag}` : tag;
    return `${one.newName ?? name}${version}`;
  }, image);
}

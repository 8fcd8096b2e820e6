import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Failure } from '../errors.ts';
import type { Info, Targets } from './targets.ts';

/** Returns the objects from the files without contacting the server, for `--local`. */
export const localInfos = (found: Targets): { infos: Info[]; failures: readonly Failure[] } => ({
  infos: found.targets.flatMap(({ mapping, namespace, name = '', manifest }) =>
    manifest
      ? [{ mapping, namespace, name, object: asWritten(manifest.object, manifest.document.text), manifest }]
      : [],
  ),
  failures: found.failures,
});

/** Removes the namespace if the file doesn't specify one. */
function asWritten(object: KubeObject, text: string): KubeObject {
  if (/^\s*"?namespace"?:/m.test(text)) return object;
  const { namespace: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

/** Adds the fields that Go's structs always print, even when empty. */
export function typed(object: KubeObject): KubeObject {
  const { metadata, spec } = object;
  const stamped = { ...metadata, creationTimestamp: metadata.creationTimestamp ?? null } as KubeObject['metadata'];
  if (object.kind === 'Pod')
    return { ...object, metadata: stamped, spec: withResources(spec as PodSpec), status: object.status ?? {} };
  if (!spec?.template) return { ...object, metadata: stamped };
  const template = {
    ...spec.template,
    metadata: { creationTimestamp: null, ...spec.template.metadata },
    spec: withResources(spec.template.spec as PodSpec),
  };
  const strategy =
    object.kind === 'Deployment'
      ? { strategy: spec.strategy ?? {} }
      : object.kind === 'DaemonSet' || object.kind === 'StatefulSet'
        ? { updateStrategy: spec.updateStrategy ?? {} }
        : {};
  return { ...object, metadata: stamped, spec: { ...spec, ...strategy, template }, status: object.status ?? {} };
}

interface PodSpec {
  readonly containers: readonly { readonly resources?: object }[];
}

const withResources = (spec: PodSpec): PodSpec => ({
  ...spec,
  containers: spec.containers.map((container) => ({ ...container, resources: container.resources ?? {} })),
});

import type { KubeObject } from '../../apimachinery/meta.ts';
import { goJson } from './printers/json.ts';

/** The annotation in which kubectl stores the last applied configuration. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

export const lastAppliedText = (object: KubeObject): string | undefined => object.metadata.annotations?.[LAST_APPLIED];

/**
 * Returns the object with its own JSON in the last-applied annotation. Source: kubectl util/apply.go,
 * GetModifiedConfiguration.
 */
export function withLastApplied(object: KubeObject): KubeObject {
  const bare = withoutLastApplied(object);
  return {
    ...bare,
    metadata: { ...bare.metadata, annotations: { ...bare.metadata.annotations, [LAST_APPLIED]: `${goJson(bare)}\n` } },
  };
}

/** Returns the object as kubectl stores it in the annotation. It always has an annotations map, even if empty. */
export function withoutLastApplied(object: KubeObject): KubeObject {
  const { [LAST_APPLIED]: _, ...annotations } = object.metadata.annotations ?? {};
  return { ...object, metadata: { ...object.metadata, annotations } };
}

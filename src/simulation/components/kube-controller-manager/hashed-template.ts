import type { Container, PodTemplateSpec } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectMeta } from 'kubernetes-types/meta/v1.d.ts';

/** A workload with this annotation has the same pod names whatever the values of its environment variables are. */
export const HASH_WITHOUT_ENV = 'kubeglass.dev/hash-without-env';

const withoutValues = (container: Container): Container => ({
  ...container,
  env: container.env?.map((variable) => ({ ...variable, value: undefined })),
});

/**
 * What is hashed of a workload's pod template. Templates that differ only in what is left out still get different
 * names, because the controllers count hash collisions.
 */
export function hashedTemplate(owner: ObjectMeta, template: PodTemplateSpec): PodTemplateSpec {
  const { spec } = template;
  if (!spec || owner.annotations?.[HASH_WITHOUT_ENV] === undefined) return template;
  const initContainers = spec.initContainers?.map(withoutValues);
  return { ...template, spec: { ...spec, containers: spec.containers.map(withoutValues), initContainers } };
}

import type { Container, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { ContainerRole } from '../../../contracts/image-overrides.ts';

/** A ReplicaSet is named after its Deployment and a hash, and a Job after its CronJob and a time in minutes. */
function workloadName({ name, labels, ownerReferences }: NonNullable<Pod['metadata']>): string {
  const owner = ownerReferences?.find(({ controller, kind }) => controller && kind !== 'Node');
  if (!owner) return name!;
  const suffix = `-${labels?.['pod-template-hash']}`;
  if (owner.name.endsWith(suffix)) return owner.name.slice(0, -suffix.length);
  return owner.kind === 'Job' ? owner.name.replace(/-\d{8}$/, '') : owner.name;
}

export const roleOf = (
  { metadata, spec }: Pick<Pod, 'metadata' | 'spec'>,
  { name, image }: Container,
): ContainerRole => ({
  image: image!,
  workload: `${metadata!.namespace}/${workloadName(metadata!)}`,
  isMain: spec!.containers[0]?.name === name,
});

import type { ObjectRecord } from '../../../protocol/index.ts';
import { keyOf, matches, type World } from '../../state/index.ts';
import { ownerKeyOf } from './recording.ts';

export { keyOf };

export const objectsOf = (world: World, resource: string): ObjectRecord[] =>
  world.byResource.keys(resource).map((key) => world.object(key)!);

/** The objects of a resource that the namespace filter shows. */
export const shownOf = (world: World, resource: string): ObjectRecord[] =>
  world.byResource.keys(resource).flatMap((key) => (world.filter.shows(key) ? world.object(key)! : []));

/** An object's key, followed by those of its owners. */
export function lineageOf(world: World, record: ObjectRecord): string[] {
  const owner = world.object(ownerKeyOf(record) ?? '');
  const root = owner && world.object(ownerKeyOf(owner) ?? '');
  return [record, owner, root].flatMap((one) => (one ? [keyOf(one)] : []));
}

/** Whether a Service selects the pods that have this namespace and these labels. */
export function selects({ object }: ObjectRecord, namespace: string | undefined, labels = {}): boolean {
  const matchLabels = object['spec']?.selector;
  return object.metadata.namespace === namespace && matchLabels !== undefined && matches({ matchLabels }, labels);
}

/** The key of the workload that an HPA scales. */
export function scaledBy({ object: { metadata, spec } }: ObjectRecord): string {
  return `${String(spec.scaleTargetRef.kind).toLowerCase()}s/${metadata.namespace}/${spec.scaleTargetRef.name}`;
}

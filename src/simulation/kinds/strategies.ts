import { deepEqual } from '../apimachinery/equality.ts';
import type { KubeObject } from '../apimachinery/meta.ts';
import { withField } from './fill.ts';
import type { Strategy } from './kind.ts';

type Preparations<T extends KubeObject> = Pick<
  Strategy<T>,
  'prepareForCreate' | 'prepareForUpdate' | 'prepareForStatusUpdate'
>;

/**
 * For kinds with a spec and a status subresource. A create starts with an empty status. An update keeps the status and
 * increments the generation if a `counted` value changed. A status update changes only the status.
 */
export function specAndStatus<T extends KubeObject>(
  counted: (object: T) => readonly unknown[] = (object) => [object.spec],
): Preparations<T> {
  return {
    prepareForCreate: (object) => withGeneration(withField(object as KubeObject, 'status', {}) as T, 1),
    prepareForUpdate: (object, old) =>
      countChange(withField(object as KubeObject, 'status', old.status) as T, old, counted),
    prepareForStatusUpdate: (object, old) => keepAllButStatus(object, old),
  };
}

/** For kinds that have a generation but no status. */
export function generationOnly<T extends KubeObject>(
  counted: (object: T) => readonly unknown[] = (object) => [object.spec],
): Preparations<T> {
  return {
    prepareForCreate: (object) => withGeneration(object, 1),
    prepareForUpdate: (object, old) => countChange(object, old, counted),
  };
}

/** For kinds with a status and no generation. `initial` is the status of a new object. */
export function statusOnly<T extends KubeObject>(initial: object = {}): Preparations<T> {
  return {
    prepareForCreate: (object) => withField(object as KubeObject, 'status', initial) as T,
    prepareForUpdate: (object, old) => withField(object as KubeObject, 'status', old.status) as T,
    prepareForStatusUpdate: (object, old) => keepAllButStatus(object, old),
  };
}

/**
 * Keeps the old spec and ownerReferences in a status update. The generic metadata rules cover the rest of the metadata.
 */
export function keepAllButStatus<T extends KubeObject>(object: T, old: T): T {
  const metadata = withField(object.metadata, 'ownerReferences', old.metadata.ownerReferences);
  return withField(withField(object as KubeObject, 'spec', old.spec), 'metadata', metadata) as T;
}

export function withGeneration<T extends KubeObject>(object: T, generation: number | undefined): T {
  return withField(object as KubeObject, 'metadata', withField(object.metadata, 'generation', generation)) as T;
}

function countChange<T extends KubeObject>(object: T, old: T, counted: (object: T) => readonly unknown[]): T {
  const before = counted(old);
  const changed = counted(object).some((part, index) => !deepEqual(part, before[index]));
  const generation = old.metadata.generation ?? 0;
  return withGeneration(object, changed ? generation + 1 : old.metadata.generation);
}

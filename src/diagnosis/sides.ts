// Builds the sides of a mistake, and its fixes.
import type { ObjectName } from '../protocol/commands/import.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import type { Edit, Fix, Side } from './model.ts';
import { type FieldPath, podSpecPath } from './spec/references.ts';

export const nameOf = ({ kind, metadata: { namespace, name = '' } }: KubeObject): ObjectName => ({
  kind,
  ...(namespace && { namespace }),
  name,
});

export const valueAt = (object: unknown, field: FieldPath): unknown =>
  field.reduce((parent, step) => (parent as Record<string, unknown> | undefined)?.[step], object);

/** A field, by a path with dots. `keys` are further steps, which may have dots of their own. */
export function at(object: KubeObject, path: string, ...keys: readonly string[]): Side {
  const field = [...path.split('.'), ...keys];
  const value = /data$/i.test(path) ? undefined : valueAt(object, field);
  const isScalar = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
  return { object: nameOf(object), field, value: isScalar ? String(value) : undefined };
}

/** A field of a pod's spec, or of a workload's pod template. */
export const inPod = ({ object }: { readonly object: KubeObject }, path: string, ...keys: readonly string[]): Side =>
  at(object, [...podSpecPath(object), path].join('.'), ...keys);

export const podLabel = ({ object }: { readonly object: KubeObject }, ...key: readonly string[]): Side =>
  at(object, [...podSpecPath(object).slice(0, -1), 'metadata.labels'].join('.'), ...key);

export const fieldName = ({ field = [] }: Side): string => field.findLast((step) => !/^\d+$/.test(step)) ?? '';

export const listText = (items: readonly (string | number | undefined)[]): string => [...new Set(items)].join(', ');

export const present = <T>(...items: readonly (T | false | '' | 0 | undefined)[]): T[] => items.filter(Boolean) as T[];

/** For a field that may have only its default value, or none. */
export const set = (side: Side, to: unknown, shown = String(to)): Fix => ({
  label: side.field?.at(-3) === 'ports' && fieldName(side) === 'name' ? 'namePort' : 'set',
  values: { name: fieldName(side), to: shown || '""' },
  edits: [{ side, set: to }],
});

export const change = (side: Side, to: string | number): Fix =>
  side.value && to !== '' ? { ...set(side, to), label: 'change', values: { from: side.value, to } } : set(side, to);

export const replace = (side: Side, from: string, to: string): Fix => ({
  label: 'change',
  values: { from, to },
  edits: [{ side, replace: from, by: to }],
});

export const rename = (side: Side, to: string): Fix => ({
  label: 'change',
  values: { from: fieldName(side), to },
  edits: [{ side, rename: to }],
});

export const remove = (side: Side): Fix => ({
  label: 'remove',
  values: { name: fieldName(side) },
  edits: [{ side, remove: true }],
});

/** Adds to a list that may not exist yet. */
export const append = (side: Side, list: readonly unknown[] | undefined, ...items: readonly unknown[]): Edit =>
  list?.length
    ? { side: { ...side, field: [...side.field!, String(list.length)] }, insert: items }
    : { side, set: items };

export const moveInto = (object: KubeObject, namespace: string | undefined): Fix => ({
  label: 'namespace',
  values: { kind: object.kind, namespace },
  edits: [{ side: at(object, 'metadata.namespace'), set: namespace }],
});

/** Adds the edits that a fix needs in order not to break something else. */
export const along = (fix: Fix, ...others: readonly Fix[]): Fix => ({
  ...fix,
  others,
  edits: [fix, ...others].flatMap(({ edits }) => edits),
});

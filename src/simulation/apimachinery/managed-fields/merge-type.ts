/**
 * The schema that kube-apiserver uses for server-side apply: how values merge, and which parts can be owned separately.
 * Source: sigs.k8s.io/structured-merge-diff/v4 schema.
 */
export type MergeType = ScalarType | MapType | ListType | AnyType;

export interface ScalarType {
  readonly kind: 'scalar';
  readonly scalar: 'string' | 'numeric' | 'boolean' | 'untyped';
}

/**
 * A struct, a map, or both. Keys that aren't in `fields` have the type `item`, or are undeclared if there is no `item`.
 */
export interface MapType {
  readonly kind: 'map';
  /** Owned and replaced as a whole. */
  readonly atomic: boolean;
  readonly fields: ReadonlyMap<string, MergeField>;
  readonly item: MergeType | undefined;
}

/** A list that has no `keys` and isn't atomic is a set of scalars. */
export interface ListType {
  readonly kind: 'list';
  readonly atomic: boolean;
  readonly item: MergeType;
  /** The fields that identify an item, sorted by name. */
  readonly keys: readonly ListKey[] | undefined;
}

/** A value without a schema. Maps merge, and everything else is replaced as a whole. */
interface AnyType {
  readonly kind: 'any';
}

export interface MergeField {
  readonly type: MergeType;
  /** The Go zero value of an unset field. Fields that aren't pointers are never absent in Go. */
  readonly zero?: unknown;
}

export interface ListKey {
  readonly name: string;
  readonly default?: unknown;
}

export type JsonMap = Readonly<Record<string, unknown>>;

export const anyType: AnyType = Object.freeze({ kind: 'any' });
const NO_FIELDS: ReadonlyMap<string, MergeField> = new Map();
const anyMap: MapType = Object.freeze({ kind: 'map', atomic: false, fields: NO_FIELDS, item: anyType });
const anyList: ListType = Object.freeze({ kind: 'list', atomic: true, item: anyType, keys: undefined });
const anyScalar: ScalarType = Object.freeze({ kind: 'scalar', scalar: 'untyped' });

export const isMap = (value: unknown): value is JsonMap =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Resolves `any` to a concrete type by inspecting the value. */
export function typeOf(type: MergeType, value: unknown): ScalarType | MapType | ListType {
  if (type.kind !== 'any') return type;
  if (Array.isArray(value)) return anyList;
  return isMap(value) ? anyMap : anyScalar;
}

export function typeOfKey(type: MapType, key: string): MergeType | undefined {
  return type.fields.get(key)?.type ?? type.item;
}

/** Returns a key's value as Go sees it: an unset non-pointer field has its zero value. */
export function valueOf(type: MapType, map: JsonMap | undefined, key: string): unknown {
  if (map === undefined) return undefined;
  const value = map[key];
  if (value !== undefined && value !== null) return value;
  const zero = type.fields.get(key)?.zero;
  return zero === undefined ? value : zero;
}

/** Whether a value is unset or an empty map or list. It then has no children to own, so it's owned as a leaf. */
export function isHollow(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  if (Array.isArray(value)) return value.length === 0;
  if (!isMap(value)) return false;
  for (const _ of Object.keys(value)) return false;
  return true;
}

import { getOrInsert } from '../../../protocol/collections.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import {
  anyType,
  type ListKey,
  type MapType,
  type MergeField,
  type MergeType,
  type ScalarType,
} from '../../apimachinery/managed-fields/merge-type.ts';
import type { Release } from '../../versions/index.ts';
import { rootStructs } from './generated/structures.ts';
import {
  type FieldSchema,
  type FieldType,
  itemOf,
  kindSchema,
  structOf,
  structSchema,
  type StructSchema,
} from './structure.ts';
import {
  associativeLists,
  atomicFields,
  atomicStructs,
  embeddedStructs,
  embeddedTexts,
  embeddedTimes,
  granularFields,
  keyDefaults,
} from './topology.ts';

/** Returns a built-in kind's merge type, or undefined for other kinds: mergeTypeOfKind('apps/v1', 'Deployment'). */
export function mergeTypeOfKind(apiVersion: string, kind: string, release?: Release): MapType | undefined {
  const schema = kindSchema(apiVersion, kind, release);
  return schema && mergeTypeOfStruct(schema);
}

/** The merge type of the metadata that all kinds have, including custom ones. */
export const objectMetaType = (): MapType => mergeTypeOfStruct(structSchema('ObjectMeta'));

const structs = new Map<string, StructType>();
const roots: ReadonlySet<string> = new Set(Object.values(rootStructs));

function mergeTypeOfStruct(schema: StructSchema, granular = false): MapType {
  const { name, release } = schema;
  const key = `${release.version} ${granular} ${name}`;
  return getOrInsert(structs, key, () => new StructType(schema, !granular && atomicStructs.has(name)));
}

/** Structs can reference each other in cycles, so their fields are resolved lazily. */
class StructType implements MapType {
  readonly kind = 'map';
  readonly item = undefined;
  readonly atomic: boolean;
  private readonly schema: StructSchema;
  private known: ReadonlyMap<string, MergeField> | undefined;

  constructor(schema: StructSchema, atomic: boolean) {
    this.schema = schema;
    this.atomic = atomic;
  }

  get fields(): ReadonlyMap<string, MergeField> {
    const { name, fields } = this.schema;
    return (this.known ??= new Map([...fields].map(([field, schema]) => [field, mergeField(name, schema)])));
  }
}

const NO_FIELDS: ReadonlyMap<string, MergeField> = new Map();
const EMPTY_MAP = Object.freeze({});
const EMPTY_LIST = Object.freeze([]);

function mergeField(struct: string, field: FieldSchema): MergeField {
  const place = `${struct}.${field.name}`;
  const type = mergeTypeOf(field.type, place);
  const zero = zeroOf(struct, field, place);
  return zero === undefined ? { type } : { type, zero };
}

function zeroOf(struct: string, { name, type, required }: FieldSchema, place: string): unknown {
  if (embeddedTimes.has(place)) return null;
  if (type.kind === 'struct')
    return required ||
      type.struct === 'ObjectMeta' ||
      embeddedStructs.has(place) ||
      (roots.has(struct) && (name === 'spec' || name === 'status'))
      ? EMPTY_MAP
      : undefined;
  return required || embeddedTexts.has(place) ? zeros[type.kind] : undefined;
}

/** The zero values of fields that Go serializes even when they're empty. */
const zeros: Readonly<Record<string, unknown>> = {
  list: EMPTY_LIST,
  string: '',
  int32: 0,
  int64: 0,
  double: 0,
  boolean: false,
};

function mergeTypeOf(type: FieldType, place: string): MergeType {
  switch (type.kind) {
    case 'struct':
      return mergeTypeOfStruct(structOf(type), granularFields.has(place));
    case 'map':
      return { kind: 'map', atomic: atomicFields.has(place), fields: NO_FIELDS, item: mergeTypeOf(itemOf(type), '') };
    case 'list':
      return listType(itemOf(type), associativeLists.get(place));
    case 'any':
      return anyType;
    default:
      return scalarOf(type.kind);
  }
}

function listType(item: FieldType, keys: readonly string[] | 'set' | undefined): MergeType {
  const type = mergeTypeOf(item, '');
  return {
    kind: 'list',
    atomic: keys === undefined,
    item: type,
    keys: Array.isArray(keys) ? keysOf(item.struct ?? '', keys as readonly string[]) : undefined,
  };
}

function keysOf(struct: string, names: readonly string[]): ListKey[] {
  return [...names].sort(compareStrings).map((name) => {
    const standard = keyDefaults.get(`${struct}.${name}`);
    return standard === undefined ? { name } : { name, default: standard };
  });
}

const scalars: Readonly<Record<string, ScalarType>> = {
  string: { kind: 'scalar', scalar: 'string' },
  bytes: { kind: 'scalar', scalar: 'string' },
  boolean: { kind: 'scalar', scalar: 'boolean' },
  int32: { kind: 'scalar', scalar: 'numeric' },
  int64: { kind: 'scalar', scalar: 'numeric' },
  double: { kind: 'scalar', scalar: 'numeric' },
  untyped: { kind: 'scalar', scalar: 'untyped' },
};

const scalarOf = (kind: string): ScalarType => scalars[kind] ?? scalars.untyped;

/** The merge type of a kind that has no schema except for its metadata. */
export const mergeTypeOfUnknown = (): MapType => mergeTypeOfCustom(anyType);

/** The merge type of a custom kind: apiVersion, kind and metadata, plus the fields of its schema. */
export function mergeTypeOfCustom(schema: MergeType): MapType {
  const own = schema.kind === 'map' ? schema.fields : NO_FIELDS;
  const fields = new Map<string, MergeField>([
    ...own,
    ['apiVersion', { type: scalars.string }],
    ['kind', { type: scalars.string }],
    ['metadata', { type: objectMetaType(), zero: EMPTY_MAP }],
  ]);
  return { kind: 'map', atomic: false, fields, item: schema.kind === 'map' ? schema.item : anyType };
}

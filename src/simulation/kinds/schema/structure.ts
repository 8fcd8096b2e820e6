import { getOrInsert } from '../../../protocol/collections.ts';
import { type Release, releaseOf } from '../../versions/index.ts';
import { findLaterKind } from '../later-kind-names.ts';
import { changesUpTo } from './changes.ts';
import { rootStructs, structures } from './generated/structures.ts';
import { laterFieldsModule, laterSchemasModule } from './lazy.ts';

/**
 * What a field holds. In the generated text: s string, i int32, l int64, d double, b boolean, q quantity, t time, u time with microseconds,
 * x int or string, y base64, * any JSON, [ list of, { map of, @ struct.
 */
export type FieldKind =
  | 'string'
  | 'int32'
  | 'int64'
  | 'double'
  | 'boolean'
  | 'quantity'
  | 'time'
  | 'micro-time'
  | 'int-or-string'
  | 'bytes'
  | 'any'
  | 'list'
  | 'map'
  | 'struct';

export interface FieldType {
  readonly kind: FieldKind;
  /** The type of a list's items or a map's values. */
  readonly item?: FieldType;
  /** For a struct, its name and the release that it belongs to. `structOf` returns its schema. */
  readonly struct?: string;
  readonly release?: Release;
}

export interface FieldSchema {
  readonly name: string;
  readonly type: FieldType;
  readonly required: boolean;
  /**
   * True for a non-pointer field that Go omits from JSON when it's zero: `paused: false` is dropped, but `replicas: 0`
   * is kept.
   */
  readonly omitsZero: boolean;
}

/** A Go struct of the API as JSON shows it. */
export interface StructSchema {
  /** The name in the generated files: the Go name, prefixed with the group and a dot if two groups use that name. */
  readonly name: string;
  /** Go's name. */
  readonly goName: string;
  readonly release: Release;
  /** Sorted by name. */
  readonly fields: ReadonlyMap<string, FieldSchema>;
}

const letters: Readonly<Record<string, FieldKind>> = {
  s: 'string',
  i: 'int32',
  l: 'int64',
  d: 'double',
  b: 'boolean',
  q: 'quantity',
  t: 'time',
  u: 'micro-time',
  x: 'int-or-string',
  y: 'bytes',
  '*': 'any',
};

const schemas = new Map<Release, Map<string, StructSchema>>();

/** Returns the schema of a Go struct in a release. It's parsed on first use. */
export function structSchema(name: string, release = releaseOf()): StructSchema {
  const ofRelease = getOrInsert(schemas, release, () => new Map());
  return getOrInsert(ofRelease, name, () => parseStruct(name, release));
}

export const structOf = ({ struct = '', release }: FieldType): StructSchema => structSchema(struct, release);

function parseStruct(name: string, release: Release): StructSchema {
  // The structs of a newer kind can be reached only through `kindSchema`, which needs their module.
  const later = release.hasSchemaChanges
    ? [laterFieldsModule.get().laterFields, laterSchemasModule.value?.fields ?? {}]
    : [];
  const changes = later.flatMap((all) => changesUpTo(release, all));
  const fields = new Map<string, FieldSchema>();
  for (const text of [structures, ...changes].flatMap((structs) => structs[name]?.split(',') ?? [])) {
    const field = parseField(text, release);
    if (text.endsWith(':-')) fields.delete(field.name);
    else if (text !== '') fields.set(field.name, field);
  }
  const sorted = [...fields].sort(([a], [b]) => (a < b ? -1 : 1));
  return { name, goName: name.slice(name.indexOf('.') + 1), release, fields: new Map(sorted) };
}

/**
 * Returns the schema of a kind, or undefined if the release doesn't have it built in: kindSchema('apps/v1',
 * 'Deployment'). For a later release, load `laterFieldsModule` first, and for one of its new kinds `laterSchemasModule`.
 */
export function kindSchema(apiVersion: string, kind: string, release = releaseOf()): StructSchema | undefined {
  const root = `${apiVersion}/${kind}`;
  const struct =
    rootStructs[root] ?? (findLaterKind(release, apiVersion, kind) && laterSchemasModule.get().roots[root]);
  return struct === undefined ? undefined : structSchema(struct, release);
}

/** Returns the field at a path of field names, looking through lists and maps: ['spec', 'containers', 'image']. */
export function fieldAt(schema: StructSchema, path: readonly string[]): FieldSchema | undefined {
  const [name, ...rest] = path;
  const field = schema.fields.get(name ?? '');
  if (field === undefined || rest.length === 0) return field;
  const { struct } = innermost(field.type);
  return struct === undefined ? undefined : fieldAt(structSchema(struct, schema.release), rest);
}

/** The type without the lists and maps around it. */
export function innermost(type: FieldType): FieldType {
  return type.item === undefined ? type : innermost(type.item);
}

/** As kubectl explain names a type: 'integer', '[]Container', 'map[string]string'. */
export function explainType(type: FieldType): string {
  switch (type.kind) {
    case 'int32':
    case 'int64':
      return 'integer';
    case 'double':
      return 'number';
    case 'quantity':
      return 'Quantity';
    case 'int-or-string':
      return 'IntOrString';
    case 'list':
      return `[]${explainType(itemOf(type))}`;
    case 'map':
      return `map[string]${explainType(itemOf(type))}`;
    case 'struct':
      return structOf(type).goName;
    case 'any':
      return 'Object';
    case 'boolean':
      return 'boolean';
    default:
      return 'string';
  }
}

const anything: FieldType = { kind: 'any' };

/** What a list or a map holds. */
export function itemOf(type: FieldType): FieldType {
  return type.item ?? anything;
}

function parseField(text: string, release: Release): FieldSchema {
  const colon = text.indexOf(':');
  const mark = text[colon - 1];
  const required = mark === '!';
  const omitsZero = mark === '?';
  const name = text.slice(0, required || omitsZero ? colon - 1 : colon);
  return { name, type: parseType(text.slice(colon + 1), release), required, omitsZero };
}

function parseType(text: string, release: Release): FieldType {
  const rest = text.slice(1);
  switch (text[0]) {
    case '[':
      return { kind: 'list', item: parseType(rest, release) };
    case '{':
      return { kind: 'map', item: parseType(rest, release) };
    case '@':
      return { kind: 'struct', struct: rest, release };
    default:
      return { kind: letters[text] ?? 'any' };
  }
}

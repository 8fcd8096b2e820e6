import { compareStrings } from '../../apimachinery/equality.ts';
import { parseApiVersion } from '../../apimachinery/group.ts';
import { goOrderOf } from './generated/go-order.ts';
import { type FieldType, itemOf, kindSchema, structSchema, type StructSchema } from './structure.ts';

type Json = Readonly<Record<string, unknown>>;

interface Typed {
  readonly apiVersion?: string;
  readonly kind?: string;
}

/**
 * Orders an object's fields as Go's JSON encoder does. Struct fields follow their declaration order, with kind and
 * apiVersion first. Map keys and all fields of a custom resource are sorted by name. Source: apimachinery
 * runtime/serializer/json; encoding/json.
 */
export function inGoOrder<T extends Typed>(object: T): T {
  const { kind, apiVersion, ...rest } = object as Typed & Json;
  if (kind === undefined || apiVersion === undefined) return byName(object) as T;
  if (isCustomKind(apiVersion, kind)) return byName(object) as T;
  const schema = kindSchema(apiVersion, kind);
  return { kind, apiVersion, ...(schema === undefined ? withMetadata(rest) : struct(schema, rest)) } as unknown as T;
}

/** Whether a kind is defined by a CRD instead of a Go type. */
export const isCustomKind = (apiVersion: string, kind: string): boolean => {
  const { group } = parseApiVersion(apiVersion);
  return group.includes('.') && !group.endsWith('.k8s.io') && kindSchema(apiVersion, kind) === undefined;
};

function withMetadata({ metadata, ...rest }: Json): Json {
  return metadata === undefined ? rest : { metadata: struct(structSchema('ObjectMeta'), metadata as Json), ...rest };
}

function struct(schema: StructSchema, json: Json): Json {
  const names = goOrderOf(schema.name)?.split(' ') ?? [];
  const result: Record<string, unknown> = {};
  for (const name of names)
    if (json[name] !== undefined) result[name] = ordered(schema.fields.get(name)?.type, json[name]);
  for (const name of Object.keys(json).sort(compareStrings))
    if (!(name in result) && json[name] !== undefined)
      result[name] = ordered(schema.fields.get(name)?.type, json[name]);
  return result;
}

function ordered(type: FieldType | undefined, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (type?.kind === 'struct') return struct(structSchema(type.struct!), value as Json);
  if (Array.isArray(value))
    return type?.kind === 'list' ? value.map((item) => ordered(itemOf(type), item)) : value.map(byName);
  const item = type?.kind === 'map' ? itemOf(type) : undefined;
  return Object.fromEntries(
    Object.keys(value)
      .sort(compareStrings)
      .map((key) => [key, ordered(item, (value as Json)[key])]),
  );
}

const byName = (value: unknown): unknown => ordered(undefined, value);

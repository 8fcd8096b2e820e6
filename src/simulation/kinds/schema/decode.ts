import { compareStrings } from '../../apimachinery/equality.ts';
import { quantityError } from '../../apimachinery/quantity.ts';
import { parseTime } from '../../apimachinery/time.ts';
import { alphaFields } from './alpha-fields.ts';
import { base64Error, goTypeName, isScalarOk, jsonWords, timeError } from './scalar.ts';
import { itemOf, structOf } from './structure.ts';
import type { FieldType, StructSchema } from './structure.ts';
import { isMap } from '../../apimachinery/managed-fields/merge-type.ts';

export interface Decoded<T> {
  /**
   * The object without unknown fields, nulls, omitted zero values, and empty optional lists and maps. It's the same
   * object if it had none.
   */
  readonly object: T;
  /** Messages such as 'unknown field "spec.foo"', sorted by field, which is the order in which kubectl sends them. */
  readonly problems: readonly string[];
  /** Set if Go couldn't decode the object at all. `object` is then meaningless. */
  readonly error?: string;
}

type Json = Readonly<Record<string, unknown>>;

const MAX_PROBLEMS = 100;

/**
 * Decodes a JSON object as the API server decodes it into its kind's Go struct. `version` is the kind's API version.
 * Source: sigs.k8s.io/json UnmarshalStrict; apimachinery runtime/serializer/json, Serializer.Decode.
 */
export function strictDecode<T extends object>(schema: StructSchema, object: T, version = 'v1'): Decoded<T> {
  // Fast path: most objects are already clean and need no copying or sorting.
  if (isStructClean(schema, object)) return { object, problems: [] };
  const decoder = new Decoder(version);
  try {
    const result = decoder.struct(schema, object as unknown as Json, '', '') as unknown as T;
    const problems = decoder.problems.slice(0, MAX_PROBLEMS);
    return decoder.savedError === undefined
      ? { object: result, problems }
      : { object: result, problems, error: decoder.savedError };
  } catch (error) {
    if (error instanceof Abort) return { object, problems: [], error: error.message };
    throw error;
  }
}

const isAlpha = ({ name }: StructSchema, field: string): boolean => alphaFields.get(field)?.test(name) === true;

// Replicas share one pod spec, so it needs checking only once.
const cleanPodSpecs = new WeakMap<object, StructSchema>();

function isStructClean(schema: StructSchema, object: object): boolean {
  const isPodSpec = schema.name === 'PodSpec';
  if (isPodSpec && cleanPodSpecs.get(object) === schema) return true;
  const json = object as Json;
  for (const key of Object.keys(json)) {
    const field = schema.fields.get(key);
    if (
      field === undefined ||
      isAlpha(schema, key) ||
      !isClean(field.type, json[key], field.required) ||
      (field.omitsZero && isZero(json[key]))
    )
      return false;
  }
  if (isPodSpec) cleanPodSpecs.set(object, schema);
  return true;
}

function isClean(type: FieldType, value: unknown, mayBeEmpty: boolean): boolean {
  if (value === undefined) return true;
  if (value === null) return false;
  switch (type.kind) {
    case 'struct':
      return isMap(value) && isStructClean(structOf(type), value);
    case 'list':
      return (
        Array.isArray(value) &&
        (mayBeEmpty || value.length > 0) &&
        value.every((item) => isClean(itemOf(type), item, true))
      );
    case 'map':
      return isMap(value) && isMapClean(itemOf(type), value, mayBeEmpty);
    case 'quantity':
      return typeof value === 'string' && isScalarOk('quantity', value);
    default:
      return isScalarOk(type.kind, value);
  }
}

function isMapClean(type: FieldType, map: Json, mayBeEmpty: boolean): boolean {
  const values = Object.values(map);
  return (
    (mayBeEmpty || values.length > 0) && values.every((value) => value !== undefined && isClean(type, value, true))
  );
}

/** Thrown when a type's custom unmarshaler fails. Unlike a JSON type mismatch, this stops decoding immediately. */
class Abort extends Error {}

class Decoder {
  readonly problems: string[] = [];
  /** Go keeps decoding after a type mismatch and reports the first one. */
  savedError: string | undefined;
  private readonly version: string;

  constructor(version: string) {
    this.version = version;
  }

  /** `at` is the path with indexes and keys. `fields` is the same path with only field names, as in Go's errors. */
  struct(schema: StructSchema, json: Json, at: string, fields: string): Json {
    const result: Record<string, unknown> = {};
    for (const name of Object.keys(json).sort(compareStrings)) {
      const field = schema.fields.get(name);
      const here = at === '' ? name : `${at}.${name}`;
      if (field === undefined) this.problems.push(`unknown field "${here}"`);
      else {
        const value = this.value(field.type, json[name], here, {
          struct: schema.goName,
          fields: fields === '' ? name : `${fields}.${name}`,
        });
        const isNothing =
          value === undefined || (field.omitsZero && isZero(value)) || (!field.required && isEmpty(field.type, value));
        if (!isNothing && !isAlpha(schema, name)) result[name] = value;
      }
    }
    return result;
  }

  private value(type: FieldType, value: unknown, at: string, context: Context): unknown {
    if (value === undefined || value === null) return type.kind === 'any' && value === null ? null : undefined;
    switch (type.kind) {
      case 'struct':
        return isMap(value)
          ? this.struct(structOf(type), value, at, context.fields)
          : this.wrongType(type, value, context);
      case 'list':
        return Array.isArray(value)
          ? value.map((item, i) => this.item(type, item, `${at}[${i}]`, context))
          : this.wrongType(type, value, context);
      case 'map':
        return isMap(value) ? this.map(type, value, at, context) : this.wrongType(type, value, context);
      default:
        return this.scalar(type, value, context);
    }
  }

  private map(type: FieldType, json: Json, at: string, context: Context): Json {
    return Object.fromEntries(
      Object.keys(json)
        .sort(compareStrings)
        .map((key) => [key, this.item(type, json[key], `${at}.${key}`, context)]),
    );
  }

  private item(type: FieldType, value: unknown, at: string, context: Context): unknown {
    const item = itemOf(type);
    return this.value(item, value, at, context) ?? zeroOf(item);
  }

  private scalar(type: FieldType, value: unknown, context: Context): unknown {
    const isText = typeof value === 'string';
    if (isScalarOk(type.kind, value)) return type.kind === 'quantity' ? String(value) : value;
    switch (type.kind) {
      case 'quantity':
        throw new Abort(quantityError(isText ? value : JSON.stringify(value)) ?? '');
      case 'time':
      case 'micro-time':
        throw new Abort(
          isText && Number.isNaN(parseTime(value)) ? timeError(value) : this.typeError(type, value, context),
        );
      case 'int-or-string':
        throw new Abort(this.typeError(type, value, context));
      case 'bytes':
        return isText ? this.save(base64Error(value) ?? '') : this.wrongType(type, value, context);
      default:
        return this.wrongType(type, value, context);
    }
  }

  private wrongType(type: FieldType, value: unknown, context: Context): undefined {
    return this.save(this.typeError(type, value, context));
  }

  private typeError(type: FieldType, value: unknown, { struct, fields }: Context): string {
    const goType = goTypeName(type, this.version);
    // A number that doesn't fit a numeric field is included in the message.
    const shown = typeof value === 'number' && /^(int|float)/.test(goType) ? `number ${value}` : jsonWords(value);
    return `json: cannot unmarshal ${shown} into Go struct field ${struct}.${fields} of type ${goType}`;
  }

  private save(error: string): undefined {
    this.savedError ??= error;
    return undefined;
  }
}

interface Context {
  readonly struct: string;
  readonly fields: string;
}

const isZero = (value: unknown): boolean => value === false || value === 0 || value === '';

function isEmpty(type: FieldType, value: unknown): boolean {
  if (type.kind === 'list') return Array.isArray(value) && value.length === 0;
  return type.kind === 'map' && Object.keys(value as Json).length === 0;
}

function zeroOf(type: FieldType): unknown {
  switch (type.kind) {
    case 'struct':
    case 'map':
      return {};
    case 'list':
      return [];
    case 'boolean':
      return false;
    case 'int32':
    case 'int64':
    case 'double':
    case 'int-or-string':
      return 0;
    case 'quantity':
      return '0';
    default:
      return '';
  }
}

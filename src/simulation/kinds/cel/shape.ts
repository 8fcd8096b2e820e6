import { sortedEntries } from '../../apimachinery/equality.ts';
import { additionalSchema, isMap, type JsonSchema } from '../apiextensions/structural/schema.ts';
import type { CelEnvironment } from './environment.ts';
import { celModule } from './lazy.ts';
import { dynValue } from './values.ts';

/** A schema's CEL type, with a converter from JSON to CEL values. */
export interface Shape {
  /** The CEL type name: `list<Object3>`. */
  readonly type: string;
  valueOf(json: unknown): unknown;
}

const plain = (type: string, valueOf: (json: unknown) => unknown = (json) => json): Shape => ({ type, valueOf });

const dyn = plain('dyn', dynValue);
const int = plain('int', (json) => (typeof json === 'number' && Number.isInteger(json) ? BigInt(json) : json));

/**
 * Returns a schema's shape and declares its object types in `environment`. Returns undefined if the type is unknown.
 * Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/cel/common/schemas.go, SchemaDeclType.
 */
export function shapeOf(
  schema: JsonSchema,
  environment: CelEnvironment,
  isResource: boolean,
  names: { next: number } = { next: 0 },
): Shape | undefined {
  if (schema['x-kubernetes-int-or-string'] === true) return dyn;
  switch (schema.type) {
    case 'object':
      return objectShape(schema, environment, isResource || schema['x-kubernetes-embedded-resource'] === true, names);
    case 'array':
      return listShape(schema, environment, names);
    case 'string':
      return textShape(schema.format);
    case 'boolean':
      return plain('bool');
    case 'integer':
      return int;
    case 'number':
      return plain('double');
    default:
      return undefined;
  }
}

function textShape(format: string | undefined): Shape {
  switch (format) {
    case 'byte':
      return plain('bytes', literal('bytes'));
    case 'date':
      return plain('google.protobuf.Timestamp', (json) => literal('timestamp')(`${String(json)}T00:00:00Z`));
    case 'date-time':
      return plain('google.protobuf.Timestamp', literal('timestamp'));
    case 'duration':
      return plain('google.protobuf.Duration', literal('duration'));
    default:
      return plain('string');
  }
}

const literal =
  (type: 'timestamp' | 'duration' | 'bytes') =>
  (json: unknown): unknown =>
    celModule.get().CelEnvironment.literal(type, String(json));

function listShape({ items }: JsonSchema, environment: CelEnvironment, names: { next: number }): Shape | undefined {
  const item = items && shapeOf(items, environment, false, names);
  return (
    item &&
    plain(`list<${item.type}>`, (json) =>
      Array.isArray(json) ? json.map((one) => (one === null ? null : item.valueOf(one))) : json,
    )
  );
}

/** Fields that every object has, whether its schema names them or not. */
const resourceFields: Readonly<Record<string, JsonSchema>> = {
  apiVersion: { type: 'string' },
  kind: { type: 'string' },
  metadata: { type: 'object', properties: { name: { type: 'string' }, generateName: { type: 'string' } } },
};

function objectShape(
  schema: JsonSchema,
  environment: CelEnvironment,
  isResource: boolean,
  names: { next: number },
): Shape | undefined {
  const additional = additionalSchema(schema);
  if (additional !== undefined && schema.properties === undefined) return mapShape(additional, environment, names);
  const fields = sortedEntries({ ...schema.properties, ...(isResource ? resourceFields : {}) }).flatMap(
    ([name, property]) => {
      const shape = shapeOf(property, environment, false, names);
      const escaped = escapeName(name);
      return shape === undefined || escaped === undefined ? [] : [{ name, escaped, shape }];
    },
  );
  const type = `Object${names.next++}`;
  const make = class {};
  environment.declareType(type, make, Object.fromEntries(fields.map(({ escaped, shape }) => [escaped, shape.type])));
  return plain(type, (json) => {
    if (!isMap(json)) return json;
    const made = new make() as Record<string, unknown>;
    for (const { name, escaped, shape } of fields)
      if (json[name] !== undefined && json[name] !== null) made[escaped] = shape.valueOf(json[name]);
    return made;
  });
}

function mapShape(additional: JsonSchema, environment: CelEnvironment, names: { next: number }): Shape | undefined {
  const item = shapeOf(additional, environment, false, names);
  return (
    item &&
    plain(`map<string, ${item.type}>`, (json) =>
      isMap(json)
        ? new Map(sortedEntries(json).map(([key, value]) => [key, value === null ? null : item.valueOf(value)]))
        : json,
    )
  );
}

const reserved = new Set([
  'true',
  'false',
  'null',
  'in',
  'as',
  'break',
  'const',
  'continue',
  'else',
  'for',
  'function',
  'if',
  'import',
  'let',
  'loop',
  'package',
  'namespace',
  'return',
]);

/**
 * Escapes a property name as a CEL identifier. Returns undefined if that isn't possible. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/cel/escaping.go, Escape.
 */
function escapeName(name: string): string | undefined {
  if (reserved.has(name)) return `__${name}__`;
  const escaped = name
    .replaceAll('__', '__underscores__')
    .replaceAll('.', '__dot__')
    .replaceAll('-', '__dash__')
    .replaceAll('/', '__slash__');
  return /^[A-Za-z_]\w*$/.test(escaped) ? escaped : undefined;
}

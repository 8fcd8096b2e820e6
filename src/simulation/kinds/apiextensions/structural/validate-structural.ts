import { regexpModule } from '../../../apimachinery/regexp/lazy.ts';
import { deepEqual, sortedEntries } from '../../../apimachinery/equality.ts';
import { errorText, type FieldError, forbidden, invalid, type Path, required } from '../../../apimachinery/field.ts';
import { additionalSchema, type JsonSchema } from './schema.ts';

type Level = 'root' | 'item' | 'field';

/**
 * Checks that a schema is structural: it's complete without its logical junctors (allOf, anyOf, oneOf, not), which may
 * only restrict it. Errors are sorted by message. Source: kubernetes v1.32
 * staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/validation.go, ValidateStructural.
 */
export function validateStructural(schema: JsonSchema, at: Path): FieldError[] {
  const errors = [...invariants(schema, 'root', at), ...completeness(schema, at)];
  return errors.sort((a, b) => (errorText(a) < errorText(b) ? -1 : errorText(a) > errorText(b) ? 1 : 0));
}

const words: Readonly<Record<Level, string>> = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
};

function invariants(schema: JsonSchema, level: Level, at: Path): FieldError[] {
  const { type = '', items, properties, additionalProperties } = schema;
  const [intOrString, preserves, embedded] = flagsOf(schema);
  const errors: FieldError[] = [];
  if (type === 'array' && items === undefined) errors.push(required(at.child('items'), 'must be specified'));
  if (items !== undefined) errors.push(...invariants(items, 'item', at.child('items')));
  for (const [name, property] of sortedEntries(properties))
    errors.push(...invariants(property, 'field', at.child('properties').key(name)));
  if (additionalProperties !== undefined) errors.push(...ofAdditional(schema, level, embedded, at));
  if (intOrString && preserves)
    errors.push(
      invalid(
        at.child('x-kubernetes-preserve-unknown-fields'),
        true,
        'must be false if x-kubernetes-int-or-string is true',
      ),
    );
  if (intOrString && embedded)
    errors.push(
      invalid(at.child('x-kubernetes-embedded-resource'), true, 'must be false if x-kubernetes-int-or-string is true'),
    );
  errors.push(
    ...ofLogic(schema, isIntOrStringPattern(schema.anyOf), isIntOrStringPattern(schema.allOf?.[0]?.anyOf), level, at),
  );
  errors.push(...ofType(type, level, embedded, intOrString || preserves, at));
  if (level === 'root' || embedded) errors.push(...ofMeta(schema, at));
  if (level === 'root' && properties?.metadata !== undefined)
    errors.push(...ofRootMetadata(properties.metadata, at.child('properties').key('metadata')));
  if (embedded && !preserves && properties === undefined)
    errors.push(
      required(
        at.child('properties'),
        'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields',
      ),
    );
  return errors;
}

const flagsOf = (schema: JsonSchema): [boolean, boolean, boolean] => [
  schema['x-kubernetes-int-or-string'] === true,
  schema['x-kubernetes-preserve-unknown-fields'] === true,
  schema['x-kubernetes-embedded-resource'] === true,
];

function ofAdditional(schema: JsonSchema, level: Level, embedded: boolean, at: Path): FieldError[] {
  const place = at.child('additionalProperties');
  const additional = additionalSchema(schema);
  return [
    ...(level === 'root' ? [forbidden(place, 'must not be used at the root')] : []),
    ...(additional === undefined ? [] : invariants(additional, 'field', place)),
    ...(embedded ? [forbidden(place, 'must not be used if x-kubernetes-embedded-resource is set')] : []),
  ];
}

function ofType(type: string, level: Level, embedded: boolean, free: boolean, at: Path): FieldError[] {
  const place = at.child('type');
  const errors: FieldError[] = [];
  if (embedded && type !== 'object')
    errors.push(
      type === ''
        ? required(place, 'must be object if x-kubernetes-embedded-resource is true')
        : invalid(place, type, 'must be object if x-kubernetes-embedded-resource is true'),
    );
  else if (type === '' && !free) errors.push(required(place, words[level]));
  if (level === 'root' && type !== '' && type !== 'object')
    errors.push(invalid(place, type, 'must be object at the root'));
  return errors;
}

function ofMeta({ properties = {} }: JsonSchema, at: Path): FieldError[] {
  const typed = (['kind', 'apiVersion'] as const).flatMap((name) => {
    const property = properties[name];
    return property === undefined || property.type === 'string'
      ? []
      : [invalid(at.child('properties').key(name).child('type'), property.type ?? '', 'must be string')];
  });
  const { metadata } = properties;
  return metadata === undefined || metadata.type === 'object'
    ? typed
    : [...typed, invalid(at.child('properties').key('metadata').child('type'), metadata.type ?? '', 'must be object')];
}

function ofRootMetadata(metadata: JsonSchema, at: Path): FieldError[] {
  const { type: _, properties = {}, default: __, ...rest } = metadata;
  const extra =
    Object.keys(properties).some((name) => name !== 'name' && name !== 'generateName') ||
    Object.keys(rest).some((key) => !isValueValidation(key));
  return extra
    ? [
        forbidden(
          at,
          'must not specify anything other than name and generateName, but metadata is implicitly specified',
        ),
      ]
    : [];
}

const isValueValidation = (key: string): boolean => key === 'required' || key === 'format';

const intOrStringPattern = [{ type: 'integer' }, { type: 'string' }];
const isIntOrStringPattern = (schemas: readonly JsonSchema[] | undefined): boolean =>
  schemas !== undefined && deepEqual(schemas, intOrStringPattern);

function ofLogic(
  { anyOf = [], allOf = [], oneOf = [], not, pattern }: JsonSchema,
  skipAnyOf: boolean,
  skipFirstAllOf: boolean,
  level: Level,
  at: Path,
): FieldError[] {
  const errors: FieldError[] = [];
  if (!skipAnyOf) anyOf.forEach((one, i) => errors.push(...nested(one, false, level, at.child('anyOf').index(i))));
  allOf.forEach((one, i) => errors.push(...nested(one, skipFirstAllOf && i === 0, level, at.child('allOf').index(i))));
  oneOf.forEach((one, i) => errors.push(...nested(one, false, level, at.child('oneOf').index(i))));
  if (not !== undefined) errors.push(...nested(not, false, level, at.child('not')));
  const problem = pattern ? regexpModule.get().compileGoRegExp(pattern) : undefined;
  if (typeof problem === 'string')
    errors.push(invalid(at.child('pattern'), pattern, `must be a valid regular expression, but isn't: ${problem}`));
  return errors;
}

/** The keywords that are forbidden inside logical junctors, with their error messages. */
const forbiddenInLogic: readonly (readonly [keyof JsonSchema, string])[] = [
  ['type', 'must be empty to be structural'],
  ['additionalProperties', 'must be undefined to be structural'],
  ['default', 'must be undefined to be structural'],
  ['title', 'must be empty to be structural'],
  ['description', 'must be empty to be structural'],
  ['nullable', 'must be false to be structural'],
  ['externalDocs', 'must be undefined to be structural'],
  ['x-kubernetes-preserve-unknown-fields', 'must be false to be structural'],
  ['x-kubernetes-embedded-resource', 'must be false to be structural'],
  ['x-kubernetes-int-or-string', 'must be false to be structural'],
  ['x-kubernetes-list-map-keys', 'must be empty to be structural'],
  ['x-kubernetes-list-type', 'must be undefined to be structural'],
  ['x-kubernetes-map-type', 'must be undefined to be structural'],
  ['x-kubernetes-validations', 'must be empty to be structural'],
];

function nested(schema: JsonSchema, skipAnyOf: boolean, level: Level, at: Path): FieldError[] {
  const errors = ofLogic(schema, skipAnyOf, false, level, at);
  if (schema.items !== undefined) errors.push(...nested(schema.items, false, level, at.child('items')));
  for (const [name, property] of sortedEntries(schema.properties))
    errors.push(...nested(property, false, 'field', at.child('properties').key(name)));
  for (const [field, detail] of forbiddenInLogic)
    if (schema[field] !== undefined && schema[field] !== false && schema[field] !== '')
      errors.push(forbidden(at.child(field), detail));
  if (schema.properties?.metadata !== undefined)
    errors.push(forbidden(at.child('properties').key('metadata'), 'must not be specified in a nested context'));
  return errors;
}

/**
 * Checks that every field named in a logical junctor is also specified outside of it. Source: complete.go,
 * validateStructuralCompleteness.
 */
function completeness(schema: JsonSchema, at: Path): FieldError[] {
  const errors = logicOf(schema, at).flatMap(([logic, place]) => compare(schema, logic, at, place));
  if (schema.items !== undefined) errors.push(...completeness(schema.items, at.child('items')));
  for (const [name, property] of sortedEntries(schema.properties))
    errors.push(...completeness(property, at.child('properties').key(name)));
  const additional = additionalSchema(schema);
  if (additional !== undefined) errors.push(...completeness(additional, at.child('additionalProperties')));
  return errors;
}

function logicOf({ anyOf = [], allOf = [], oneOf = [], not }: JsonSchema, at: Path): [JsonSchema, Path][] {
  const list = (schemas: readonly JsonSchema[], name: string): [JsonSchema, Path][] =>
    schemas.map((schema, i) => [schema, at.child(name).index(i)]);
  return [
    ...list(anyOf, 'anyOf'),
    ...list(allOf, 'allOf'),
    ...list(oneOf, 'oneOf'),
    ...(not === undefined ? [] : [[not, at.child('not')] as [JsonSchema, Path]]),
  ];
}

function compare(schema: JsonSchema, logic: JsonSchema, at: Path, place: Path): FieldError[] {
  const missing = (where: Path, there: Path): FieldError =>
    required(where, `because it is defined in ${there.toString()}`);
  const errors: FieldError[] = [];
  if (logic.items !== undefined) {
    const [where, there] = [at.child('items'), place.child('items')];
    errors.push(
      ...(schema.items === undefined ? [missing(where, there)] : compare(schema.items, logic.items, where, there)),
    );
  }
  for (const [name, property] of sortedEntries(logic.properties)) {
    const [where, there] = [at.child('properties').key(name), place.child('properties').key(name)];
    const own = schema.properties?.[name];
    errors.push(...(own === undefined ? [missing(where, there)] : compare(own, property, where, there)));
  }
  return [...errors, ...logicOf(logic, place).flatMap(([inner, there]) => compare(schema, inner, at, there))];
}

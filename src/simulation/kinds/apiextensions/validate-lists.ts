import { type FieldError, forbidden, invalid, notSupported, type Path, required } from '../../apimachinery/field.ts';
import { goStrings, GoText } from '../../apimachinery/go-format.ts';
import type { JsonSchema } from './structural/schema.ts';

/**
 * Validates x-kubernetes-list-type and x-kubernetes-map-type. Source: validation.go,
 * ValidateCustomResourceDefinitionOpenAPISchema and validateMapListKeysMapSet.
 */
export function listErrors(schema: JsonSchema, at: Path): FieldError[] {
  const {
    type = '',
    'x-kubernetes-map-type': mapType,
    'x-kubernetes-list-type': listType,
    'x-kubernetes-list-map-keys': keys = [],
  } = schema;
  const errors: FieldError[] = [];
  if (mapType !== undefined) errors.push(...wrongHolder(type, 'object', 'x-kubernetes-map-type', at));
  if (mapType !== undefined && mapType !== 'atomic' && mapType !== 'granular')
    errors.push(notSupported(at.child('x-kubernetes-map-type'), mapType, ['atomic', 'granular']));
  if (listType !== undefined && type !== 'array')
    errors.push(...wrongHolder(type, 'array', 'x-kubernetes-list-type', at));
  else if (listType === 'set') errors.push(...setErrors(schema, at));
  if (listType !== undefined && !['atomic', 'set', 'map'].includes(listType))
    errors.push(notSupported(at.child('x-kubernetes-list-type'), listType, ['atomic', 'set', 'map']));
  if (keys.length > 0 && listType !== 'map') {
    const words = 'must be map if x-kubernetes-list-map-keys is non-empty';
    errors.push(
      listType === undefined
        ? required(at.child('x-kubernetes-list-type'), words)
        : invalid(at.child('x-kubernetes-list-type'), listType, words),
    );
  }
  if (listType === 'map') errors.push(...mapErrors(schema, keys, at));
  if ((listType === 'map' || listType === 'set') && schema.items?.nullable === true)
    errors.push(
      forbidden(at.child('items', 'nullable'), `cannot be nullable when x-kubernetes-list-type is ${listType}`),
    );
  if (listType === 'map') errors.push(...keyErrors(schema, keys, at));
  return errors;
}

function wrongHolder(type: string, wanted: string, extension: string, at: Path): FieldError[] {
  const words = `must be ${wanted} if ${extension} is specified`;
  if (type === wanted) return [];
  return [type === '' ? required(at.child('type'), words) : invalid(at.child('type'), type, words)];
}

function setErrors({ items }: JsonSchema, at: Path): FieldError[] {
  const words = 'must be atomic as item of a list with x-kubernetes-list-type=set';
  const own = items?.['x-kubernetes-list-type'];
  if (items?.type === 'array' && own !== undefined && own !== 'atomic')
    return [invalid(at.child('items', 'x-kubernetes-list-type'), own, words)];
  if (items?.type === 'object' && items['x-kubernetes-map-type'] !== 'atomic')
    return [invalid(at.child('items', 'x-kubernetes-map-type'), own ?? null, words)];
  return [];
}

function mapErrors({ items }: JsonSchema, keys: readonly string[], at: Path): FieldError[] {
  const errors: FieldError[] = [];
  if (keys.length === 0)
    errors.push(required(at.child('x-kubernetes-list-map-keys'), 'must not be empty if x-kubernetes-list-type is map'));
  if (items === undefined)
    return [...errors, required(at.child('items'), 'must have a schema if x-kubernetes-list-type is map')];
  if (items.type !== 'object')
    return [
      ...errors,
      invalid(
        at.child('items', 'type'),
        items.type ?? '',
        "must be object if parent array's x-kubernetes-list-type is map",
      ),
    ];
  for (const [i, key] of keys.entries()) {
    const property = items.properties?.[key];
    if (property === undefined)
      errors.push(
        invalid(
          at.child('x-kubernetes-list-map-keys'),
          new GoText(goStrings(keys)),
          'entries must all be names of item properties',
        ),
      );
    else if (property.type === 'array' || property.type === 'object')
      errors.push(
        invalid(
          at.child('items', 'properties').key(key).child('type'),
          items.type,
          "must be a scalar type if parent array's x-kubernetes-list-type is map",
        ),
      );
    if (keys.indexOf(key) < i)
      errors.push(
        invalid(
          at.child('x-kubernetes-list-map-keys'),
          new GoText(goStrings(keys)),
          'must not contain duplicate entries',
        ),
      );
  }
  return errors;
}

function keyErrors({ items }: JsonSchema, keys: readonly string[], at: Path): FieldError[] {
  return keys.flatMap((key) => {
    const property = items?.properties?.[key];
    if (property === undefined) return [];
    const place = at.child('items', 'properties').key(key);
    const errors: FieldError[] = [];
    if (!items?.required?.includes(key) && property.default === undefined)
      errors.push(
        required(
          place.child('default'),
          'this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
        ),
      );
    if (property.nullable === true)
      errors.push(
        forbidden(place.child('nullable'), 'this property is in x-kubernetes-list-map-keys, so it cannot be nullable'),
      );
    return errors;
  });
}

import { regexpModule } from '../../../apimachinery/regexp/lazy.ts';
import { deepEqual, sortedEntries } from '../../../apimachinery/equality.ts';
import {
  type FieldError,
  invalid,
  notSupported,
  required,
  tooLong,
  tooMany,
  typeInvalid,
} from '../../../apimachinery/field.ts';
import { hasFormat } from './formats.ts';
import { goInterface } from './go-interface.ts';
import { correlatedItem } from './correlate.ts';
import { additionalSchema, isMap, type Json, type JsonSchema, propertyOf } from './schema.ts';

type Errors = FieldError[];

/**
 * Validates a value against a schema. `at` is the value's path ('' for the root). Fields are visited in name order, and
 * values unchanged since `old` are skipped. Source: kubernetes v1.32 k8s.io/kube-openapi/pkg/validation/validate; the
 * error messages are from staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/validation/validation.go,
 * kubeOpenAPIResultToFieldErrors. Differs: if several `anyOf` branches fail, the first one is reported.
 */
export function validateValue(value: unknown, schema: JsonSchema, at: string, old?: unknown): readonly FieldError[] {
  const errors: Errors = [];
  visit(value, schema, at, errors, old);
  return errors;
}

function visit(value: unknown, schema: JsonSchema, at: string, errors: Errors, old: unknown): void {
  if (value === null && schema.nullable === true) return;
  if (old !== undefined && deepEqual(value, old)) return;
  const fits = checkType(value, schema, at, errors);
  checkCombinations(value, schema, at, errors);
  if (!fits) return;
  if (schema.enum !== undefined) checkEnum(value, schema.enum, at, errors);
  if (typeof value === 'string') checkText(value, schema, at, errors);
  else if (typeof value === 'number') checkNumber(value, schema, at, errors);
  else if (Array.isArray(value)) checkList(value, schema, at, errors, old);
  else if (isMap(value)) checkMap(value, schema, at, errors, old);
}

function typeOf(value: unknown): string {
  if (value === null || value === undefined) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

/** Returns whether the value has the right type. If it doesn't, its content isn't checked. */
function checkType(value: unknown, schema: JsonSchema, at: string, errors: Errors): boolean {
  const wanted =
    schema['x-kubernetes-int-or-string'] === true ? ['integer', 'string'] : schema.type ? [schema.type] : [];
  const found = typeOf(value);
  if (wanted.length > 0 && !wanted.includes(found) && !(found === 'integer' && wanted[0] === 'number')) {
    errors.push(typeInvalid(at, found, `${at} in body must be of type ${wanted.join(',')}: "${found}"`));
    return false;
  }
  if (typeof value === 'string' && schema.format && !hasFormat(value, schema.format)) {
    errors.push(typeInvalid(at, value, `${at} in body must be of type ${schema.format}: "${value}"`));
  }
  return true;
}

function checkEnum(value: unknown, allowed: readonly unknown[], at: string, errors: Errors): void {
  if (allowed.some((one) => deepEqual(one, value))) return;
  errors.push(
    notSupported(
      at,
      goInterface(value),
      allowed.map((one) => (typeof one === 'string' ? one : JSON.stringify(one))),
    ),
  );
}

function checkText(value: string, { maxLength, minLength, pattern }: JsonSchema, at: string, errors: Errors): void {
  const length = maxLength === undefined && minLength === undefined ? 0 : Array.from(value).length;
  if (maxLength !== undefined && length > maxLength) errors.push(tooLong(at, maxLength));
  if (minLength !== undefined && length < minLength)
    errors.push(invalid(at, value, `${at} in body should be at least ${minLength} chars long`));
  const expression = pattern ? regexpModule.get().compileGoRegExp(pattern) : undefined;
  if (typeof expression === 'object' && !expression.test(value))
    errors.push(invalid(at, value, `${at} in body should match '${pattern}'`));
}

function checkNumber(value: number, schema: JsonSchema, at: string, errors: Errors): void {
  const { multipleOf, maximum, exclusiveMaximum, minimum, exclusiveMinimum } = schema;
  const refuse = (words: string): void => void errors.push(invalid(at, value, `${at} in body should be ${words}`));
  if (multipleOf !== undefined && !isMultiple(value, multipleOf)) refuse(`a multiple of ${multipleOf}`);
  if (maximum !== undefined && (exclusiveMaximum === true ? value >= maximum : value > maximum))
    refuse(`less than ${exclusiveMaximum === true ? '' : 'or equal to '}${maximum}`);
  if (minimum !== undefined && (exclusiveMinimum === true ? value <= minimum : value < minimum))
    refuse(`greater than ${exclusiveMinimum === true ? '' : 'or equal to '}${minimum}`);
}

function isMultiple(value: number, factor: number): boolean {
  const quotient = value / factor;
  return Number.isInteger(quotient) || Math.abs(quotient - Math.round(quotient)) < 1e-9;
}

function checkList(list: readonly unknown[], schema: JsonSchema, at: string, errors: Errors, old: unknown): void {
  const { items, maxItems, minItems, uniqueItems } = schema;
  if (items !== undefined)
    for (const [i, item] of list.entries())
      visit(item, items, `${at}[${i}]`, errors, correlatedItem(item, schema, old));
  if (minItems !== undefined && list.length < minItems)
    errors.push(invalid(at, list.length, `${at} in body should have at least ${minItems} items`));
  if (maxItems !== undefined && list.length > maxItems) errors.push(tooMany(at, list.length, maxItems));
  if (uniqueItems === true && list.some((item, i) => list.slice(0, i).some((other) => deepEqual(other, item)))) {
    errors.push(invalid(at, '', `${at} in body shouldn't contain duplicates`));
  }
}

const inside = (at: string, key: string): string => (at === '' ? key : `${at}.${key}`);

function checkMap(map: Json, schema: JsonSchema, at: string, errors: Errors, old: unknown): void {
  const { minProperties, maxProperties } = schema;
  const size = Object.keys(map).length;
  if (minProperties !== undefined && size < minProperties)
    errors.push(invalid(at, size, `${at} in body should have at least ${minProperties} properties`));
  if (maxProperties !== undefined && size > maxProperties) errors.push(tooMany(at, size, maxProperties));
  for (const name of schema.required ?? []) if (!Object.hasOwn(map, name)) errors.push(required(inside(at, name), ''));
  const additional = additionalSchema(schema);
  for (const [key, value] of sortedEntries(map)) {
    const own = propertyOf(schema, key) ?? additional;
    if (own !== undefined) visit(value, own, inside(at, key), errors, isMap(old) ? old[key] : undefined);
  }
}

/** Builds an error that has no field path. Only its message says where it applies. */
const ofSchema = (words: string): FieldError => invalid(undefined, '', words);

function checkCombinations(value: unknown, { allOf, anyOf, oneOf, not }: JsonSchema, at: string, errors: Errors): void {
  if (anyOf !== undefined && anyOf.length > 0) checkAnyOf(value, anyOf, at, errors);
  if (oneOf !== undefined && oneOf.length > 0) checkOneOf(value, oneOf, at, errors);
  if (allOf !== undefined && allOf.length > 0) checkAllOf(value, allOf, at, errors);
  if (not !== undefined && validateValue(value, not, at).length === 0)
    errors.push(ofSchema(`"${at}" must not validate the schema (not)`));
}

function checkAnyOf(value: unknown, schemas: readonly JsonSchema[], at: string, errors: Errors): void {
  const outcomes = schemas.map((schema) => validateValue(value, schema, at));
  if (outcomes.some((outcome) => outcome.length === 0)) return;
  errors.push(ofSchema(`"${at}" must validate at least one schema (anyOf)`), ...(outcomes[0] ?? []));
}

function checkOneOf(value: unknown, schemas: readonly JsonSchema[], at: string, errors: Errors): void {
  const outcomes = schemas.map((schema) => validateValue(value, schema, at));
  const valid = outcomes.filter((outcome) => outcome.length === 0).length;
  if (valid === 1) return;
  const found = valid === 0 ? 'Found none valid' : `Found ${valid} valid alternatives`;
  errors.push(
    ofSchema(`"${at}" must validate one and only one schema (oneOf). ${found}`),
    ...(valid === 0 ? (outcomes[0] ?? []) : []),
  );
}

function checkAllOf(value: unknown, schemas: readonly JsonSchema[], at: string, errors: Errors): void {
  const outcomes = schemas.map((schema) => validateValue(value, schema, at));
  const valid = outcomes.filter((outcome) => outcome.length === 0).length;
  if (valid === schemas.length) return;
  errors.push(
    ...outcomes.flat(),
    ofSchema(`"${at}" must validate all the schemas (allOf)${valid === 0 ? '. None validated' : ''}`),
  );
}

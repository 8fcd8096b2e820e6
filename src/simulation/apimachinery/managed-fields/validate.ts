import { compareStrings } from '../equality.ts';
import {
  isMap,
  type ListType,
  type MapType,
  type MergeType,
  type ScalarType,
  typeOf,
  typeOfKey,
} from './merge-type.ts';
import { elementText, fieldElement, isUnnamed, itemElement } from './path-element.ts';

/**
 * Checks a configuration against the schema before merging: `.spec.replicass: field not declared in schema`. Source:
 * structured-merge-diff typed/validate.go.
 */
export function schemaErrors(type: MergeType, value: unknown, at = ''): string[] {
  const known = typeOf(type, value);
  if (value === null || value === undefined) return [];
  if (known.kind === 'scalar') return scalarErrors(known, value, at);
  return known.kind === 'map' ? mapErrors(known, value, at) : listErrors(known, value, at);
}

/** Joins the errors into one message. Source: the same file, ValidationErrors.Error. */
export function errorText(errors: readonly string[]): string {
  return errors.length === 1 ? errors[0] : ['errors:', ...errors.map((error) => `  ${error}`)].join('\n');
}

const located = (at: string, message: string): string => (at === '' ? message : `${at}: ${message}`);

function mapErrors(type: MapType, value: unknown, at: string): string[] {
  if (!isMap(value)) return [located(at, `expected map, got &{${goValue(value)}}`)];
  return Object.keys(value)
    .sort(compareStrings)
    .flatMap((key) => {
      const here = `${at}${elementText(fieldElement(key))}`;
      const inner = typeOfKey(type, key);
      return inner === undefined
        ? [located(here, 'field not declared in schema')]
        : schemaErrors(inner, value[key], here);
    });
}

function listErrors(type: ListType, value: unknown, at: string): string[] {
  if (!Array.isArray(value)) return [located(at, `expected list, got &{${goValue(value)}}`)];
  const seen = new Set<string>();
  return value.flatMap((item, i) => {
    if (type.atomic) return schemaErrors(type.item, item, `${at}[${i}]`);
    const element = itemElement(type, item);
    if (isUnnamed(element)) return [located(at, `element ${i}: ${element.problem}`)];
    if (seen.has(element)) return [located(at, `duplicate entries for key ${elementText(element)}`)];
    seen.add(element);
    return schemaErrors(type.item, item, `${at}${elementText(element)}`);
  });
}

function scalarErrors({ scalar }: ScalarType, value: unknown, at: string): string[] {
  switch (scalar) {
    case 'numeric':
      return typeof value === 'number' ? [] : [located(at, `expected numeric (int or float), got ${goType(value)}`)];
    case 'string':
      return typeof value === 'string'
        ? []
        : [located(at, `expected string, got &value.valueUnstructured{Value:${goSyntax(value)}}`)];
    case 'boolean':
      return typeof value === 'boolean' ? [] : [located(at, `expected boolean, got &{${goValue(value)}}`)];
    default:
      return typeof value === 'object' ? [located(at, `expected any scalar, got &{${goValue(value)}}`)] : [];
  }
}

/** Go's %v of decoded JSON. */
function goValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(goValue).join(' ')}]`;
  if (isMap(value))
    return `map[${Object.keys(value)
      .sort(compareStrings)
      .map((key) => `${key}:${goValue(value[key])}`)
      .join(' ')}]`;
  return value === null ? '<nil>' : String(value);
}

/** Go's %#v of decoded JSON. */
function goSyntax(value: unknown): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (isMap(value))
    return `map[string]interface {}{${Object.keys(value)
      .sort(compareStrings)
      .map((key) => `${JSON.stringify(key)}:${goSyntax(value[key])}`)
      .join(', ')}}`;
  return value === null ? 'interface {}(nil)' : JSON.stringify(value);
}

/** Go's %T of decoded JSON. */
function goType(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  if (isMap(value)) return 'map[string]interface {}';
  return typeof value === 'boolean' ? 'bool' : String(typeof value);
}

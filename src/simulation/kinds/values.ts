import { invalid, notSupported, required } from '../apimachinery/field.ts';
import type { FieldError, Path } from '../apimachinery/field.ts';
import { isValidPortName, isValidPortNum } from '../apimachinery/validation.ts';

/** Source: apimachinery api/validation, ValidateNonnegativeField. */
export function nonNegative(value: number | undefined | null, at: Path): FieldError[] {
  return value != null && value < 0 ? [invalid(at, value, 'must be greater than or equal to 0')] : [];
}

/** Checks that the value is in `supported`, which the error lists in the given order. */
export function oneOf(value: string | undefined | null, supported: readonly string[], at: Path): FieldError[] {
  return supported.includes(value ?? '') ? [] : [notSupported(at, value ?? '', supported)];
}

/** Like oneOf, but reports an empty value as required. */
export function requiredOneOf(value: string | undefined | null, supported: readonly string[], at: Path): FieldError[] {
  return value ? oneOf(value, supported, at) : [required(at, '')];
}

/** One error per message about the value. */
export function invalidFor(at: Path, value: unknown, messages: readonly string[]): FieldError[] {
  return messages.map((message) => invalid(at, value, message));
}

/** Source: kubernetes v1.32 pkg/apis/core/validation, ValidatePortNumOrName. */
export function portNumberOrName(port: number | string | undefined, at: Path): FieldError[] {
  const value = port ?? 0;
  return invalidFor(at, value, typeof value === 'number' ? isValidPortNum(value) : isValidPortName(value));
}

/** Returns the keys in sorted order, like an apimachinery set's List. */
export function sortedKeys(object: object | undefined | null): string[] {
  return Object.keys(object ?? {}).sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}

/** One error for each of the fields that is absent or empty. */
export function requiredFields<T extends object>(
  object: T,
  fields: readonly (keyof T & string)[],
  at: Path,
): FieldError[] {
  return fields.flatMap((field) => {
    const value: unknown = object[field];
    const empty = value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0);
    return empty ? [required(at.child(field), '')] : [];
  });
}

/** Builds an Invalid error that doesn't show the value. */
export function invalidUnshown(at: Path, detail: string): FieldError {
  return { type: 'FieldValueInvalid', field: String(at), body: `Invalid value: ${detail}` };
}

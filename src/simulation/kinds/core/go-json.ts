import { readJson } from '../../apimachinery/json-syntax.ts';

/**
 * Returns Go's error for text that isn't a JSON object, or undefined if it is one. Source: Go encoding/json,
 * UnmarshalTypeError.
 */
export function jsonObjectProblem(text: string): string | undefined {
  const read = readJson(text);
  if ('error' in read) return read.error;
  const { value } = read;
  if (value === null || (typeof value === 'object' && !Array.isArray(value))) return undefined;
  const kind = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  return `json: cannot unmarshal ${kind} into Go value of type map[string]interface {}`;
}

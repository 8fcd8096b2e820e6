import { readableText } from '../../../apimachinery/binary.ts';
import { goEscaped } from '../../../apimachinery/json-escapes.ts';

/** Go's encoding/json: keys of maps sorted, HTML characters escaped. */
export function goJson(value: unknown): string {
  return write(value, undefined, '');
}

/** As `kubectl -o json` prints: four spaces. */
export function goJsonIndented(value: unknown, indent = '    '): string {
  return write(value, indent, '');
}

/** Serializes an object in its own field order, as kubectl does for objects that it generates. */
export const jsonInOrder = (value: unknown): string => `${goEscaped(JSON.stringify(value, undefined, 4))}\n`;

/** Keys in bytewise order. */
export function sortedEntries(object: object): [string, unknown][] {
  return Object.entries(object)
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

function write(value: unknown, indent: string | undefined, margin: string): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value === 'string') return jsonString(value);
  if (typeof value !== 'object') return String(value);
  const inner = indent === undefined ? '' : margin + indent;
  const parts = Array.isArray(value)
    ? value.map((item) => write(item, indent, inner))
    : sortedEntries(value).map(
        ([key, item]) => `${jsonString(key)}:${indent === undefined ? '' : ' '}${write(item, indent, inner)}`,
      );
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  if (parts.length === 0) return open + close;
  if (indent === undefined) return open + parts.join(',') + close;
  return `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${margin}${close}`;
}

const jsonString = (text: string): string => goEscaped(JSON.stringify(readableText(text)));

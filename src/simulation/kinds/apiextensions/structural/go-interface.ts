import { sortedEntries } from '../../../apimachinery/equality.ts';
import { GoText, quote } from '../../../apimachinery/go-format.ts';
import { isMap } from './schema.ts';

/** How Go prints decoded JSON in an error: plain values as they are, lists and maps with %#v. */
export function goInterface(value: unknown): unknown {
  return typeof value === 'object' && value !== null ? new GoText(typed(value)) : value;
}

function typed(value: unknown): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(typed).join(', ')}}`;
  if (isMap(value))
    return `map[string]interface {}{${sortedEntries(value)
      .map(([key, part]) => `${quote(key)}:${typed(part)}`)
      .join(', ')}}`;
  if (value === null || value === undefined) return 'interface {}(nil)';
  return typeof value === 'string' ? quote(value) : String(value);
}

import { goNumber } from './go-number.ts';
import { compareKeys } from './key-order.ts';
import { isLongKey, writtenText } from './write-text.ts';

/**
 * Formats a value as kubectl prints YAML: keys are sorted, lists aren't indented under their key, and strings are
 * unquoted if they read back the same. Source: sigs.k8s.io/yaml v1.4 goyaml.v2, emitterc.go and encode.go (behavior
 * only). Differs: the key `<<` is written in quotes. kubectl writes it unquoted and then can't read it back.
 */
export function toYaml(value: unknown): string {
  return `${node(value, { indent: 0, column: 0, after: 'start' })}\n`;
}

interface Where {
  /** The column at which a collection's entries start. */
  readonly indent: number;
  /** The current column in the line. */
  readonly column: number;
  /** A collection starts on the same line after a dash, but on the next line after a key. */
  readonly after: 'start' | 'dash' | 'key';
}

/** Formats the value after a key or dash, including the preceding space or line break. */
function node(value: unknown, where: Where): string {
  const { indent, after } = where;
  const space = after === 'start' ? '' : ' ';
  if (value === null || typeof value !== 'object')
    return space + scalar(value, after === 'start' ? 2 : indent, where.column + space.length);
  const parts = Array.isArray(value) ? items(value, indent) : pairs(value, indent);
  if (parts.length === 0) return space + (Array.isArray(value) ? '[]' : '{}');
  const margin = `\n${' '.repeat(indent)}`;
  return (after === 'key' ? margin : space) + parts.join(margin);
}

function scalar(value: unknown, indent: number, column: number): string {
  if (typeof value === 'string') return writtenText(value, { indent, column, isKey: false });
  return typeof value === 'number' ? goNumber(value) : String(value ?? null);
}

const items = (list: readonly unknown[], indent: number): string[] =>
  list.map((item) => `-${node(item, { indent: indent + 2, column: indent + 1, after: 'dash' })}`);

function pairs(object: object, indent: number): string[] {
  return Object.entries(object)
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => compareKeys(a, b))
    .map(([key, value]) => pair(key, value, indent));
}

function pair(key: string, value: unknown, indent: number): string {
  const isList = Array.isArray(value) && value.length > 0;
  if (isLongKey(key)) {
    const name = writtenText(key, { indent: indent + 2, column: indent + 2, isKey: false });
    return `? ${name}\n${' '.repeat(indent)}:${node(value, { indent: indent + 2, column: indent + 1, after: 'dash' })}`;
  }
  const name = writtenText(key, { indent, column: indent, isKey: true });
  return `${name}:${node(value, { indent: isList ? indent : indent + 2, column: indent + name.length + 1, after: 'key' })}`;
}

/** Describes a cursor position in a manifest: the object's type, the parent fields, and the key or value. */
export interface FieldPlace {
  readonly apiVersion: string;
  readonly kind: string;
  /** The field names from the root to the map that contains the key. List indexes are omitted. */
  readonly path: readonly string[];
  /** The key typed so far on this line, and its starting column. */
  readonly key: string;
  readonly keyColumn: number;
  /** The value if the cursor is after the colon, or undefined if it's in the key. */
  readonly value: string | undefined;
  /** The other keys in the same map. */
  readonly siblings: readonly string[];
}

interface Line {
  readonly column: number;
  readonly dashed: boolean;
  readonly key: string;
  readonly colon: boolean;
  readonly rest: string;
}

const blank = /^\s*(#.*)?$/;

const lead = /^\s*(?:- +|-$)*/;

function read(text: string): Line {
  const [before] = lead.exec(text)!;
  const rest = text.slice(before.length);
  const keyed = /^(?:"([^"]*)"|'([^']*)'|([^\s:#"'][^:#]*?))\s*:(?=\s|$)(.*)$/.exec(rest);
  const line = { column: before.length, dashed: before.includes('-') };
  return keyed
    ? { ...line, key: keyed[1] ?? keyed[2] ?? keyed[3]!, colon: true, rest: keyed[4]!.replace(/\s#.*$/, '').trim() }
    : { ...line, key: rest.trim(), colon: false, rest: '' };
}

/** Returns the place at an offset. Uses indentation instead of a parser, so it works on incomplete YAML. */
export function placeAt(text: string, offset: number): FieldPlace | undefined {
  const before = text.slice(0, offset);
  const first = before.lastIndexOf('\n---') < 0 ? 0 : before.indexOf('\n', before.lastIndexOf('\n---') + 1) + 1;
  const end = text.indexOf('\n---', offset);
  const lines = text.slice(first, end < 0 ? undefined : end).split('\n');
  const at = before.slice(first).split('\n').length - 1;
  const column = offset - before.lastIndexOf('\n') - 1;
  const current = lines[at] ?? '';
  const line = read(current);
  if (/^\s*#/.test(current)) return undefined;
  const inValue = line.colon && column > current.indexOf(':');
  const keyColumn = current.trim() === '' ? column : line.column;
  return {
    apiVersion: root(lines, 'apiVersion'),
    kind: root(lines, 'kind'),
    path: pathTo(lines, at, keyColumn),
    siblings: siblings(lines, at, keyColumn),
    keyColumn,
    key: inValue ? line.key : current.slice(keyColumn, Math.max(column, keyColumn)).trim(),
    value: inValue ? line.rest : undefined,
  };
}

const root = (lines: readonly string[], name: string): string => {
  for (const text of lines) {
    const match = new RegExp(`^${name}:\\s*["']?([^"'#\\s]+)`).exec(text);
    if (match) return match[1]!;
  }
  return '';
};

function pathTo(lines: readonly string[], from: number, keyColumn: number): string[] {
  const path: string[] = [];
  let column = keyColumn;
  for (let i = from - 1; i >= 0 && column > 0; i--) {
    if (blank.test(lines[i]!)) continue;
    const line = read(lines[i]!);
    if (line.column >= column) continue;
    column = line.column;
    if (line.colon && line.rest === '') path.unshift(line.key);
  }
  return path;
}

function siblings(lines: readonly string[], from: number, column: number): string[] {
  const keys: string[] = [];
  const look = (step: 1 | -1): void => {
    if (step < 0 && read(lines[from]!).dashed) return;
    for (let i = from + step; i >= 0 && i < lines.length; i += step) {
      if (blank.test(lines[i]!)) continue;
      const line = read(lines[i]!);
      if (line.column < column || (step > 0 && line.dashed && line.column === column)) return;
      if (line.column === column && line.colon) keys.push(line.key);
      if (line.column === column && line.dashed) return;
    }
  };
  look(-1);
  look(1);
  return keys;
}

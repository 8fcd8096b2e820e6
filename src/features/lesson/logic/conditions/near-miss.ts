import { hasRawBytes } from '../../../../simulation/apimachinery/binary.ts';
import { decodeBase64, encodeBase64 } from '../../../../simulation/apimachinery/base64.ts';
import type { Tables } from '../../../../protocol/index.ts';
import { findObjects } from './objects.ts';

// Finds differences that are easy to overlook. They explain a failure, and never change a verdict.

const CHARACTERS = [
  ['carriageReturn', /\r/],
  ['newline', /\n/],
  ['tab', /\t/],
  ['zeroWidth', /[\u00AD\u200B-\u200F\u2060\uFEFF]/],
  ['noBreakSpace', /[\u00A0\u2007\u202F]/],
  ['space', /\s/],
] as const;

export type Difference =
  | { readonly kind: (typeof CHARACTERS)[number][0]; readonly place: 'start' | 'end' | 'inside' }
  | { readonly kind: 'quotes' | 'case' | 'base64' };

const characterIn = (text: string) => CHARACTERS.find(([, pattern]) => pattern.test(text))?.[0];
const visible = (text: string): string => [...text].filter((character) => !characterIn(character)).join('');

/** Undefined unless the text is base64 for UTF-8. */
export function fromBase64(text: string): string | undefined {
  const decoded = decodeBase64(text);
  return !hasRawBytes(decoded) && encodeBase64(decoded) === text ? decoded : undefined;
}

function extraCharacter(expected: string, found: string): Difference | undefined {
  const start = found.indexOf(expected);
  if (start >= 0) {
    const last = characterIn(found.slice(start + expected.length));
    return last ? { kind: last, place: 'end' } : { kind: characterIn(found.slice(0, start))!, place: 'start' };
  }
  const [kind] = CHARACTERS.find(([, pattern]) => found.split(pattern).length > expected.split(pattern).length) ?? [];
  return kind && { kind, place: 'inside' };
}

/** How `found` narrowly misses `expected`. Undefined if they are equal, or plainly different. */
export function differenceOf(expected: string, found: string): Difference | undefined {
  if (expected === found || found.length > 2 * expected.length + 40) return undefined;
  const [wanted, seen] = [visible(expected), visible(found)];
  if (wanted === '') return undefined;
  if (seen === wanted) return extraCharacter(expected, found);
  if (/^["'‘“](.*)["'’”]$/.exec(seen)?.[1] === wanted) return { kind: 'quotes' };
  if (seen.toLowerCase() === wanted.toLowerCase()) return { kind: 'case' };
  return fromBase64(seen)?.trim() === expected.trim() ? { kind: 'base64' } : undefined;
}

/**
 * The text that a regular expression asks for, if it is little more than that text. Anchors, optional parts and
 * repetitions of the text are left out, and a lone `.` counts as a dot.
 */
export function literalOf(pattern: string): string | undefined {
  const core = pattern
    .replace(/^(\(\?[ims]+\))?(\^|\\A)?(\\s\*)?/, '')
    .replace(/(\\s\*|\\n\?)?(?<!\\)(\$|\\z)$/, '')
    .replace(/^([\w-]+)\( \1\)(\+|\*|\{\d+\})$/, '$1')
    .replace(/(?<!\\)(\([\w/ -]+\)\?|["' ]\?|\\b)/g, '');
  if (!/^([^\\^$*+?()[\]{}|]|\\[\Wn])+$/.test(core)) return undefined;
  return core.replace(/\\(.)/g, (_, character: string) => (character === 'n' ? '\n' : character));
}

/** An entry of a Secret or a ConfigMap. Without `difference`, it holds exactly the expected value. */
export interface StoredValue {
  readonly kind: 'Secret' | 'ConfigMap';
  readonly name: string;
  readonly key: string;
  readonly difference: Difference | undefined;
}

/** The entries that hold the text that a pattern asks for, or nearly. A pipeline often distorts their whitespace. */
export function storedValues(tables: Tables, pattern = ''): StoredValue[] {
  const expected = literalOf(pattern);
  if (expected === undefined) return [];
  return (['Secret', 'ConfigMap'] as const).flatMap((kind) =>
    findObjects(tables, kind, '*').flatMap(({ object }) =>
      Object.entries((object['data'] ?? {}) as Readonly<Record<string, unknown>>).flatMap(([key, data]) => {
        const value = kind === 'Secret' ? (fromBase64(String(data)) ?? '') : String(data);
        const difference = differenceOf(expected, value);
        return difference || value === expected ? { kind, name: object.metadata.name ?? '', key, difference } : [];
      }),
    ),
  );
}

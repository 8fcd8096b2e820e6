import { refuse, reject } from './arguments.ts';
import type { ToolCall } from './call.ts';

export type Order = (a: string, b: string) => number;

const KEY = /^(0*[1-9]\d*)(?:\.(0*[1-9]\d*))?([bdfghiMnRrV]*)(?:,(0*[1-9]\d*)(?:\.(\d+))?([bdfghiMnRrV]*))?$/;

/** The order for a key such as `2`, `2,2n` or `2.3,2.5r`. A key without letters of its own gets the `common` ones. */
export function keyOrder(call: ToolCall, key: string, common: string, separator: string | undefined): Order {
  const [whole, from = '1', skip = '1', first = '', to, upTo = '0', second = ''] = KEY.exec(key) ?? [];
  if (whole === undefined) reject(call, `invalid field specification '${key}'`);
  const [atStart, atEnd] = first + second === '' ? [common, common] : [first, second];
  const letters = atStart + atEnd;
  if (letters.includes('R')) refuse(call, `-k ${key}`);
  const kinds = Object.keys(orders).filter((letter) => letters.includes(letter));
  if (kinds.length > 1) reject(call, `options '-${kinds.join('')}' are incompatible`);
  const keyOf = (line: string): string => {
    const fields = separator === undefined ? (line.match(/[ \t]*[^ \t]+|[ \t]+/g) ?? []) : line.split(separator);
    const endOf = (field: number): number => fields.slice(0, field).join(separator ?? '').length;
    const startOf = (field: number, modifiers: string): number => {
      const at = field === 1 ? 0 : endOf(field - 1) + (separator?.length ?? 0);
      return modifiers.includes('b') ? at + line.slice(at).search(/[^ \t]|$/) : at;
    };
    const end =
      to === undefined ? undefined : Number(upTo) === 0 ? endOf(Number(to)) : startOf(Number(to), atEnd) + Number(upTo);
    return normalized(line.slice(startOf(Number(from), atStart) + Number(skip) - 1, end), letters);
  };
  const keys = new Map<string, string>();
  const cached = (line: string): string => keys.get(line) ?? keys.set(line, keyOf(line)).get(line)!;
  const order = orders[kinds[0]] ?? byText;
  return (a, b) => order(cached(a), cached(b)) * (letters.includes('r') ? -1 : 1);
}

function normalized(key: string, letters: string): string {
  const folded = letters.includes('f') ? key.toUpperCase() : key;
  if (letters.includes('d')) return folded.replace(/[^A-Za-z\d \t]/g, '');
  return letters.includes('i') ? folded.replace(/[^ -~]/g, '') : folded;
}

const compare = <Value>(a: Value, b: Value): number => (a < b ? -1 : a > b ? 1 : 0);
const by =
  (valueOf: (key: string) => number): Order =>
  (a, b) =>
    compare(valueOf(a), valueOf(b));
export const byText: Order = compare;

const MONTHS = 'JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC'.split(' ');
const numberOf = (key: string): number => Number(/^\s*-?\d*(\.\d+)?/.exec(key)![0]) || 0;
/** 1 for `K`, 2 for `M`, and so on. */
const powerOf = (key: string): number =>
  'KMGTPE'.indexOf(/^\s*-?[\d.]+([kKMGTPE])/.exec(key)?.[1].toUpperCase() ?? '?') + 1;

/** In a version, `~` comes before the end of the text, and letters come before other characters. */
const versionText = (text = ''): string => `${text.replace(/[^A-Za-z]/g, (one) => (one === '~' ? '0' : `~${one}`))}1`;

const byVersionParts: Order = (a, b) => {
  const [left, right] = [a.split(/(\d+)/), b.split(/(\d+)/)];
  for (let i = 0; i < left.length || i < right.length; i += 2) {
    const result =
      compare(versionText(left[i]), versionText(right[i])) ||
      compare(Number(left[i + 1] ?? 0), Number(right[i + 1] ?? 0));
    if (result !== 0) return result;
  }
  return 0;
};
const withoutExtension = (name: string): string => name.replace(/(\.[A-Za-z~][A-Za-z\d~]*){1,4}$/, '');

const orders: Readonly<Record<string, Order>> = {
  h: (a, b) => by((key) => powerOf(key) * Math.sign(numberOf(key)))(a, b) || by(numberOf)(a, b),
  g: by((key) => (Number.isNaN(parseFloat(key)) ? -Infinity : parseFloat(key))),
  M: by((key) => MONTHS.indexOf(key.trimStart().slice(0, 3).toUpperCase())),
  n: by(numberOf),
  V: (a, b) => byVersionParts(withoutExtension(a), withoutExtension(b)) || byVersionParts(a, b),
};

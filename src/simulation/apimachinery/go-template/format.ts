import { bytesToHex } from '@noble/hashes/utils.js';
import { bytesOfContent } from '../binary.ts';
import { quote } from '../go-format.ts';
import type { Budget } from './budget.ts';
import { checkLength, isDict, methodOf, sortedKeys, typeOf, type Value, weightOf } from './values.ts';

const exponential = (value: number, digits?: number): string =>
  value.toExponential(digits).replace(/(?<=e[+-])\d$/, '0$&');

/** Formats a map or a list as Go does, with `scalar` for everything in it. */
function nested(value: Value, scalar: (value: Value) => string): string {
  const own = methodOf(value, 'String');
  if (own) return scalar(own.run());
  if (Array.isArray(value)) return `[${value.map((item) => nested(item, scalar)).join(' ')}]`;
  if (!isDict(value)) return scalar(value);
  return `map[${sortedKeys(value)
    .map((key) => `${scalar(key)}:${nested(value[key], scalar)}`)
    .join(' ')}]`;
}

function scalarText(value: Value): string {
  if (Object.is(value, -0)) return '-0';
  const isExtreme = typeof value === 'number' && value !== 0 && (Math.abs(value) >= 1e6 || Math.abs(value) < 1e-4);
  return isExtreme ? exponential(value) : String((value as string | null) ?? '<nil>');
}

/** Go's %v. */
export const textOf = (value: Value): string => nested(value, scalarText);

/** Go's fmt.Sprint, which puts a space between two operands if neither is a string. */
export const sprint = (...values: Value[]): string =>
  values
    .map(
      (value, i) =>
        (i > 0 && typeof value !== 'string' && typeof values[i - 1] !== 'string' ? ' ' : '') + textOf(value),
    )
    .join('');

const radixes: Readonly<Record<string, number>> = { d: 10, x: 16, o: 8, b: 2 };
const described = (value: Value): string => (value === null ? '<nil>' : `${typeOf(value)}=${textOf(value)}`);

/** Undefined if the verb doesn't fit the value's type. */
function formatted(verb: string, value: Value, precision: number | undefined): string | undefined {
  if (verb === 'X') return formatted('x', value, precision)?.toUpperCase();
  if (verb === 'v' || (verb === 't' && typeof value === 'boolean')) return scalarText(value);
  if (typeof value === 'string') {
    if (verb === 'x') return bytesToHex(bytesOfContent(value));
    return verb === 's' ? value.slice(0, precision) : verb === 'q' ? quote(value.slice(0, precision)) : undefined;
  }
  if (typeof value === 'bigint') {
    if (verb === 'c') return String.fromCodePoint(value >= 0 && value <= 0x10ffff ? Number(value) : 0xfffd);
    return verb in radixes ? value.toString(radixes[verb]).padStart(precision ?? 0, '0') : undefined;
  }
  if (typeof value !== 'number') return undefined;
  const digits = Math.min(precision ?? 6, 100);
  if (verb === 'g') return scalarText(precision ? Number(value.toPrecision(digits)) : value);
  return verb === 'f' ? value.toFixed(digits) : verb === 'e' ? exponential(value, digits) : undefined;
}

const widthOf = (value: Value): number => (typeof value === 'object' ? 0 : Math.max(0, Number(value) || 0));

/** Go's fmt.Sprintf, including what it prints for a wrong verb or a wrong number of operands. */
export function sprintf(budget: Budget, format: string, ...values: Value[]): string {
  let [next, length, isIndexed] = [0, 0, false];
  const replace = (
    _: string,
    flags: string,
    wide: string,
    precise: string | undefined,
    index: string | undefined,
    verb: string,
  ): string => {
    budget.spend(6);
    if (verb === '%' || verb === '') return verb || '%!(NOVERB)';
    const [width, precision] = [
      wide === '*' ? widthOf(values[next++]) : Number(wide),
      precise === undefined ? undefined : Number(precise),
    ];
    if (index !== undefined) [next, isIndexed] = [Number(index) - 1, true];
    if (next >= values.length) return `%!${verb}(MISSING)`;
    const operand = values[next++];
    if (verb === 'T') return typeOf(operand);
    // An index can print the same operand any number of times.
    budget.spend(weightOf(operand, { call: 0, item: 2, character: /[qxX]/.test(verb) || flags.includes('#') ? 1 : 0 }));
    return nested(operand, (value) => {
      checkLength((length += width + (precision ?? 0) + (typeof value === 'string' ? value.length : 0)));
      const bare = formatted(
        flags.includes('#') && verb === 'v' && typeof value === 'string' ? 'q' : verb,
        value,
        precision,
      );
      if (bare === undefined) return `%!${verb}(${described(value)})`;
      const text = flags.includes('+') && /[dfeg]/.test(verb) && !bare.startsWith('-') ? `+${bare}` : bare;
      if (flags.includes('-')) return text.padEnd(width);
      return flags.includes('0') ? text.padStart(width, '0').replace(/^(0+)([-+])/, '$2$1') : text.padStart(width);
    });
  };
  const text = format.replace(/%([-+# 0]*)(\*|\d*)(?:\.(\d*))?(?:\[(\d+)\])?([^]?)/g, replace);
  return next < values.length && !isIndexed ? `${text}%!(EXTRA ${values.slice(next).map(described).join(', ')})` : text;
}

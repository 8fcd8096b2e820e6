import { fromBase64 } from '@exodus/bytes/base64.js';
import { utf8toStringLoose } from '@exodus/bytes/utf8.js';
import { YamlError } from './error.ts';
import { BEYOND_64_BITS } from './go-number.ts';
import { CORE_TAGS, type ScalarNode } from './nodes.ts';

/**
 * The value of a scalar as goyaml.v2, which kubectl uses, resolves it: `yes` and `on` are true, 0644 is octal,
 * timestamps stay strings, and there are no base-60 numbers. Source: sigs.k8s.io/yaml v1.4 goyaml.v2 resolve.go
 * (behavior only).
 */
export type Scalar = string | number | boolean | null;

const words = new Map<string, boolean | null | number>();
for (const word of ['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON']) words.set(word, true);
for (const word of ['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF']) words.set(word, false);
for (const word of ['', '~', 'null', 'Null', 'NULL']) words.set(word, null);
for (const word of ['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF']) words.set(word, Infinity);
for (const word of ['-.inf', '-.Inf', '-.INF']) words.set(word, -Infinity);
for (const word of ['.nan', '.NaN', '.NAN']) words.set(word, NaN);

const wholeNumber = /^([-+]?)(?:0[bB]([01]+)|0[oO]?([0-7]+)|0[xX]([0-9a-fA-F]+)|(0|[1-9][0-9]*))$/;
const fraction = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/;

export function resolvePlain(text: string): Scalar {
  if (text !== '' && !/^[-+.~0-9yYnNtTfFoO]/.test(text)) return text;
  const word = words.get(text);
  if (word !== undefined) return word;
  if (text.startsWith('.')) return asFraction(text) ?? text;
  if (!/^[-+0-9]/.test(text) || isTime(text)) return text;
  const plain = text.replaceAll('_', '');
  return asWhole(plain) ?? asFraction(plain) ?? text;
}

/** A value that is too large for a float stays a string. */
function asFraction(text: string): number | undefined {
  const value = fraction.test(text) ? Number(text) : NaN;
  return Number.isFinite(value) ? value : undefined;
}

/** Whether the text is an integer that fits in 64 bits. */
export const isWhole = (text: string): boolean =>
  Math.abs(asWhole(text.replaceAll('_', '')) ?? Infinity) < BEYOND_64_BITS;

function asWhole(text: string): number | undefined {
  const [, sign, binary, octal, hexadecimal, decimal] = wholeNumber.exec(text) ?? [];
  if (sign === undefined) return undefined;
  const value =
    binary !== undefined
      ? parseInt(binary, 2)
      : octal !== undefined
        ? parseInt(octal, 8)
        : hexadecimal !== undefined
          ? parseInt(hexadecimal, 16)
          : Number(decimal);
  return sign === '-' && value !== 0 ? -value : value;
}

/** Whether other YAML 1.1 parsers would read it as a timestamp: `2025-01-01` or `2025-01-01T00:00:00Z`. */
export const isTime = (text: string): boolean =>
  /^\d{4}-\d\d?-\d\d?([Tt ]\d\d?:\d\d?:\d\d?(\.\d+)?( ?(Z|[-+]\d\d(:?\d\d)?))?)?$/.test(text);

/** Whether other YAML 1.1 parsers would read it as a base-60 number. */
export const isBase60 = (text: string): boolean => /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/.test(text);

const typed = new Set(['str', 'bool', 'int', 'float', 'null', 'timestamp']);

/** Resolves a scalar according to its quoting and tag. Throws a YamlError if it doesn't match its tag. */
export function scalarOf({ text, plain, tag, start }: ScalarNode): Scalar {
  if (tag === undefined) return plain ? resolvePlain(text) : text;
  const type = tag.startsWith(CORE_TAGS) ? tag.slice(CORE_TAGS.length) : '';
  if (type === 'binary') {
    const digits = text.replace(/[\r\n]/g, '');
    if (digits.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(digits))
      throw new YamlError('!!binary value contains invalid base64 data', start);
    // Like Go, this ignores the unused bits before the padding.
    const bytes = fromBase64(digits.replaceAll('=', 'A'));
    return utf8toStringLoose(bytes.subarray(0, bytes.length - digits.slice(-2).split('=').length + 1));
  }
  if (!typed.has(type) || type === 'str' || (type === 'timestamp' && isTime(text))) return text;
  const value = resolvePlain(text);
  const found = typeName(value);
  if (found === type || (found === 'int' && type === 'float')) return value;
  throw new YamlError(`cannot decode !!${found} \`${text}\` as a !!${type}`, start);
}

function typeName(value: Scalar): string {
  if (value === null) return 'null';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float';
  return typeof value === 'boolean' ? 'bool' : 'str';
}

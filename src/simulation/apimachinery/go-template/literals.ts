import { contentOfByte, joinBytes } from '../binary.ts';
import type { Budget } from './budget.ts';
import { type Source, syntaxError } from './error.ts';
import type { Token } from './lexer.ts';

type Reject = (reason: string) => never;

const INTEGER = /^(0[0-7]*|[1-9]\d*|0x[\da-f]+|0o[0-7]+|0b[01]+)$/;
const DECIMAL_FLOAT = /^(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/;
const HEX_FLOAT = /^0x(?=\.?[\da-f])([\da-f]*)(?:\.([\da-f]*))?p([+-]?\d+)$/;
/** Doubling or halving any float64 this often gives infinity or 0. */
const MAX_EXPONENT = 2200;

/** NaN if the text isn't a float. */
function floatOf(budget: Budget, digits: string): number {
  const [, whole, fraction = '', power] = HEX_FLOAT.exec(digits) ?? [];
  if (power === undefined) return DECIMAL_FLOAT.test(digits) ? Number(digits) : NaN;
  const exponent = Number(power) - 4 * fraction.length;
  const rounds = Math.min(Math.abs(exponent), MAX_EXPONENT);
  budget.spend(rounds / 32);
  let value = Number(`0x${whole}${fraction}`);
  // Unlike a power, multiplication gives the same result in every browser.
  for (let i = 0; i < rounds; i++) value *= exponent < 0 ? 0.5 : 2;
  return value;
}

function numberOf(budget: Budget, text: string, isLoose: boolean, reject: Reject): bigint | number {
  const unsigned = text.replace(/^[+-]/, '').toLowerCase();
  const [digits, sign] = [unsigned.replaceAll('_', ''), text.startsWith('-') ? -1 : 1];
  const misplaced = digits.startsWith('0x') ? /[^\da-fx]_|_(?![\da-f])/ : /[^\dob]_|_(?!\d)/;
  if (!isLoose && misplaced.test(unsigned)) reject(`illegal number syntax: "${text}"`);
  if (INTEGER.test(digits)) {
    const value = BigInt(digits.replace(/^0(?=\d)/, '0o')) * BigInt(sign);
    if (isLoose) return BigInt.asIntN(64, value);
    if (value !== BigInt.asIntN(64, value))
      reject(value === BigInt.asUintN(64, value) ? `${text} overflows int` : `integer overflow: "${text}"`);
    // After a sign, Go takes the hexadecimal digit e for an exponent when it chooses the type.
    return /^[+-].*e/i.test(text) ? Number(value) : value;
  }
  if (/[\d.]i$/.test(text)) reject(`Kubeglass doesn't simulate complex numbers, such as ${text}`);
  const value = floatOf(budget, digits);
  if (Number.isNaN(value)) reject(`bad number syntax: "${text}"`);
  if (!isLoose && (value === Infinity || /^\d+$/.test(digits))) reject(`illegal number syntax: "${text}"`);
  return sign * value;
}

const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
  '"': '"',
  "'": "'",
};

const ESCAPE = /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[0-7]{3}|.)/g;

const codeOf = (escape: string): number => (/^\d/.test(escape) ? parseInt(escape, 8) : parseInt(escape.slice(1), 16));

function unquote(text: string, isLoose: boolean, reject: Reject): string {
  const isString = text.startsWith('"');
  const content = text.slice(1, -1).replace(ESCAPE, (_, escape: string) => {
    if (escape.length === 1)
      return escape in escapes && (isLoose || escape !== (isString ? "'" : '"'))
        ? escapes[escape]
        : reject('invalid syntax');
    const code = codeOf(escape);
    const isInvalid = escape.length === 3 ? code > 0xff : code >= 0xd800 && code < 0xe000;
    if (code > 0x10ffff || (isInvalid && !isLoose)) reject('invalid syntax');
    return escape.length === 3 && isString && !isLoose ? contentOfByte(code) : String.fromCodePoint(code);
  });
  return joinBytes(content);
}

/** The value of a string, character or number token. Throws TemplateError. Source: the behavior of Helm 4.2. */
export function constantOf(
  budget: Budget,
  source: Source,
  { kind, text, at }: Token,
  isLoose = false,
): string | bigint | number {
  const reject: Reject = (reason) => {
    throw syntaxError(source, at, reason);
  };
  if (text.startsWith('`')) return text.slice(1, -1).replaceAll('\r', '');
  budget.spend(text.length / 2);
  if (kind === 'number') return numberOf(budget, text, isLoose, reject);
  const value = unquote(text, isLoose, reject);
  if (text.startsWith('"')) return value;
  if ([...value].length !== 1) reject(value === '' ? 'invalid syntax' : `malformed character constant: ${text}`);
  return BigInt(value.codePointAt(0)!);
}

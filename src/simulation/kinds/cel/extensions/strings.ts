import type { Environment } from '@marcbachmann/cel-js';
import { compileGoRegExp, type SafeRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';

/**
 * Registers the string extension functions that cel-js lacks, and Kubernetes' find and findAll. Source: cel-go
 * ext/strings.go; apiserver pkg/cel/library/regex.go.
 */
export function registerStrings(environment: Environment): void {
  environment
    .registerFunction('string.charAt(int): string', (text: string, index: bigint) => runeAt(text, index))
    .registerFunction('string.replace(string, string): string', (text: string, from: string, to: string) =>
      text.split(from).join(to),
    )
    .registerFunction(
      'string.replace(string, string, int): string',
      (text: string, from: string, to: string, times: bigint) => replaceSome(text, from, to, Number(times)),
    )
    .registerFunction('string.reverse(): string', (text: string) => Array.from(text).reverse().join(''))
    .registerFunction('string.format(list): string', (template: string, values: readonly unknown[]) =>
      format(template, values),
    )
    .registerFunction(
      'string.find(string): string',
      (text: string, pattern: string) => regExp(pattern).exec(text)?.text ?? '',
    )
    .registerFunction('string.findAll(string): list<string>', (text: string, pattern: string) => all(text, pattern))
    .registerFunction('string.findAll(string, int): list<string>', (text: string, pattern: string, limit: bigint) =>
      limit < 0n ? all(text, pattern) : all(text, pattern).slice(0, Number(limit)),
    );
}

function runeAt(text: string, index: bigint): string {
  const runes = Array.from(text);
  if (index < 0n || index > BigInt(runes.length)) throw new Error(`index out of range: ${index}`);
  return runes[Number(index)] ?? '';
}

function replaceSome(text: string, from: string, to: string, times: number): string {
  if (times < 0) return text.split(from).join(to);
  const parts = text.split(from);
  const cut = Math.min(times, parts.length - 1);
  return [...parts.slice(0, cut).flatMap((part) => [part, to]), parts.slice(cut).join(from)].join('');
}

function regExp(pattern: string): SafeRegExp {
  const compiled = compileGoRegExp(pattern);
  if (typeof compiled === 'string') throw new Error(`Illegal regex: ${compiled}`);
  return compiled;
}

const all = (text: string, pattern: string): string[] =>
  Array.from(regExp(pattern).matchAll(text), (match) => match.text);

/** %s, %d, %f, %e, %x, %X, %o, %b and %%. */
function format(template: string, values: readonly unknown[]): string {
  let next = 0;
  return template.replace(
    /%(%|(?:\.(\d+))?([sdfexXob]))/g,
    (whole, kind: string, precision: string | undefined, verb: string | undefined) => {
      if (kind === '%') return '%';
      if (next >= values.length) throw new Error(`index ${next} out of range`);
      return one(verb ?? whole, values[next++], precision === undefined ? 6 : Number(precision));
    },
  );
}

function one(verb: string, value: unknown, precision: number): string {
  switch (verb) {
    case 'f':
      return Number(value).toFixed(precision);
    case 'e':
      return Number(value).toExponential(precision);
    case 'x':
      return radix(value, 16);
    case 'X':
      return radix(value, 16).toUpperCase();
    case 'o':
      return radix(value, 8);
    case 'b':
      return typeof value === 'boolean' ? String(Number(value)) : radix(value, 2);
    default:
      return text(value);
  }
}

const radix = (value: unknown, base: number): string =>
  typeof value === 'bigint'
    ? value.toString(base)
    : Array.from(String(value), (rune) => rune.codePointAt(0)!.toString(base)).join('');

function text(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(text).join(', ')}]`;
  if (typeof value === 'object' && value !== null)
    return `{${Object.entries(value)
      .map(([key, part]) => `${key}: ${text(part)}`)
      .sort((a, b) => (a < b ? -1 : 1))
      .join(', ')}}`;
  return String(value);
}

import { hasRawBytes } from './binary.ts';
import { sortedEntries } from './equality.ts';

/** A value as in a manifest, with the name of its Go struct in the API's schemas. */
export type GoSource = readonly [struct: string, value: unknown];

/** Text that is printed verbatim, for values whose Go syntax only the caller knows: `intstr.IntOrString{Type:0, …}`. */
export class GoText {
  readonly text: string;
  /** What the text shows, if it hides a part behind a pointer. Later releases print that as JSON. */
  readonly source: GoSource | undefined;
  constructor(text: string, source?: GoSource) {
    this.text = text;
    this.source = source;
  }
}

const plain = /^[ !#-[\]-~]*$/;
const shortEscapes = new Map([
  ['"', '\\"'],
  ['\\', '\\\\'],
  ['\u0007', '\\a'],
  ['\b', '\\b'],
  ['\f', '\\f'],
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
  ['\v', '\\v'],
]);

/** Go's %q. */
export function quote(text: string): string {
  if (plain.test(text)) return `"${text}"`;
  return `"${Array.from(text, escapeRune).join('')}"`;
}

function escapeRune(rune: string): string {
  const short = shortEscapes.get(rune);
  if (short !== undefined) return short;
  const code = rune.codePointAt(0) ?? 0;
  if (code < 0x20 || code === 0x7f || hasRawBytes(rune)) return `\\x${(code & 0xff).toString(16).padStart(2, '0')}`;
  return /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u.test(rune) ? rune : `\\u${code.toString(16).padStart(4, '0')}`;
}

/**
 * Go's %#v, as far as error messages need it. A map whose values are all strings counts as map[string]string,
 * a list of strings as []string; other objects print as JSON, so hand in a GoText where the Go type is known.
 */
export function goValue(value: unknown): string {
  // Go prints a nil pointer as the string "null", with the quotes.
  if (value === null || value === undefined) return '"null"';
  if (typeof value === 'string') return quote(value);
  if (value instanceof GoText) return value.text;
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return value.every(isString) ? goStrings(value) : JSON.stringify(value);
  const entries = sortedEntries(value);
  if (!entries.every(([, v]) => isString(v))) return JSON.stringify(value);
  return `map[string]string{${entries.map(([k, v]) => `${quote(k)}:${quote(v as string)}`).join(', ')}}`;
}

function isString(value: unknown): value is string {
  return typeof value === 'string';
}

/** Go's %#v of a pointer to `type`: nil, or a fixed placeholder for the memory address. */
export const goPointer = (type: string, value: unknown): string =>
  `(*${type})(${value == null ? 'nil' : '0xc000000000'})`;

/** Go's %#v of a []string. */
export function goStrings(values: readonly string[]): string {
  return `[]string{${values.map(quote).join(', ')}}`;
}

/** Go's %#v of an apimachinery IntOrString; absent prints as the zero value. */
export function goIntOrString(value: number | string | undefined): GoText {
  return typeof value === 'string'
    ? new GoText(`intstr.IntOrString{Type:1, IntVal:0, StrVal:${quote(value)}}`)
    : new GoText(`intstr.IntOrString{Type:0, IntVal:${value ?? 0}, StrVal:""}`);
}

/** Formats microseconds like Go's time.Duration: '1m0s', '1.5s', '250ms', '0s'. */
export function goDuration(us: number): string {
  if (us === 0) return '0s';
  if (us < 0) return `-${goDuration(-us)}`;
  if (us < 1_000) return `${us}µs`;
  if (us < 1_000_000) return `${decimal(us, 1_000)}ms`;
  const totalSeconds = Math.floor(us / 1_000_000);
  const seconds = `${decimal((totalSeconds % 60) * 1_000_000 + (us % 1_000_000), 1_000_000)}s`;
  const minutes = Math.floor(totalSeconds / 60);
  if (minutes === 0) return seconds;
  return minutes < 60 ? `${minutes}m${seconds}` : `${Math.floor(minutes / 60)}h${minutes % 60}m${seconds}`;
}

function decimal(value: number, unit: number): string {
  const whole = Math.floor(value / unit);
  const rest = value % unit;
  if (rest === 0) return String(whole);
  return `${whole}.${String(rest)
    .padStart(String(unit).length - 1, '0')
    .replace(/0+$/, '')}`;
}

const durationUnitsUs = new Map([
  ['h', 3_600_000_000],
  ['m', 60_000_000],
  ['s', 1_000_000],
  ['ms', 1_000],
  ['us', 1],
  ['µs', 1],
  ['ns', 0.001],
]);

/** Parses a Go duration into microseconds. Returns undefined if it's malformed. Source: Go time.ParseDuration. */
export function parseGoDuration(text: string): number | undefined {
  const match = /^([+-]?)(0|(?:(?:\d+\.?\d*|\.\d+)(?:h|ms|m|s|us|µs|ns))+)$/.exec(text);
  if (match === null) return undefined;
  const terms = (match[2] ?? '').matchAll(/(\d+\.?\d*|\.\d+)(h|ms|m|s|us|µs|ns)/g);
  let us = 0;
  for (const [, amount, unit] of terms)
    us += Math.floor(Number(amount) * (durationUnitsUs.get(unit ?? '') ?? 0) + 0.0005);
  return match[1] === '-' ? -us : us;
}

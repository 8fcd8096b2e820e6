import { cleanPath } from '../../../apimachinery/clean-path.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import type { Budget } from '../../../apimachinery/go-template/budget.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import {
  checkLength,
  fn,
  type Functions,
  metered,
  refuse,
  type Value,
} from '../../../apimachinery/go-template/values.ts';

/** The items as text, without nils. Anything but a list counts as one item. */
export const textsOf = (value: Value): string[] =>
  (Array.isArray(value) ? value : [value]).filter((item) => item !== null).map(textOf);

/** JavaScript's search takes linear time only for a part of up to this many characters. */
const SHORT_PART = 250;
const payForSearch = (budget: Budget, text: string, part: string): void =>
  budget.spend((Math.max(0, part.length - SHORT_PART) * (text.length - part.length)) / 256);

function split(budget: Budget, text: string, separator: string): string[] {
  payForSearch(budget, text, separator);
  const parts = text.split(separator);
  budget.spend(parts.length / 2);
  return parts;
}

export function join(parts: readonly string[], separator: string): string {
  checkLength((parts.length - 1) * separator.length);
  return parts.join(separator);
}

function repeat(count: number, text: string): string {
  checkLength(count * text.length);
  return count < 0 ? refuse('strings: negative Repeat count') : text.repeat(count);
}

const indent = (budget: Budget, width: number, text: string): string =>
  repeat(width, ' ') + join(split(budget, text, '\n'), `\n${repeat(width, ' ')}`);

function numbered(budget: Budget, parts: readonly string[]): Value {
  budget.spend(8 * parts.length);
  return Object.fromEntries(parts.map((part, i) => [`_${i}`, part]));
}

function trimAll(runes: string, text: string): string {
  const trimmed = new Set(runes.split(''));
  let [from, to] = [0, text.length];
  while (from < to && trimmed.has(text[from])) from++;
  while (from < to && trimmed.has(text[to - 1])) to--;
  return text.slice(from, to);
}

const lowerWords = (text: string, separator: string): string =>
  text.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[\s_-]/g, separator).toLowerCase();

function wrap(width: number, lineBreak: string, text: string): string {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    if (lines.length > 0 && lines.at(-1)!.length + word.length < width) lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  }
  return join(lines, lineBreak);
}

export const baseName = (path: string): string => path.split('/').findLast(Boolean) ?? (path === '' ? '.' : '/');

export const stringFunctions: Functions = {
  toString: fn('d', textOf),
  toStrings: fn('d', textsOf),
  quote: fn('d*', (...values) => textsOf(values).map(quote).join(' ')),
  squote: fn('d*', (...values) =>
    textsOf(values)
      .map((text) => `'${text}'`)
      .join(' '),
  ),
  cat: fn('d*', (...values) => textsOf(values).join(' ')),
  join: fn('sd', (separator, list) => join(textsOf(list), separator)),
  upper: fn('s', (text) => text.toUpperCase()),
  lower: fn('s', (text) => text.toLowerCase()),
  title: fn('s', (text) => text.replace(/(?<![\p{L}\d_])\p{L}/gu, (letter) => letter.toUpperCase())),
  untitle: fn('s', (text) => text.replace(/(?<!\S)\S/gu, (letter) => letter.toLowerCase())),
  swapcase: fn('s', (text) =>
    text.replace(/\p{L}/gu, (one) => (one === one.toLowerCase() ? one.toUpperCase() : one.toLowerCase())),
  ),
  snakecase: fn('s', (text) => lowerWords(text, '_')),
  kebabcase: fn('s', (text) => lowerWords(text, '-')),
  camelcase: fn('s', (text) => text.replace(/(?:^|[\s_-])([^\s_-])/g, (_, letter: string) => letter.toUpperCase())),
  initials: fn('s', (text) => text.match(/(?<!\S)\S/gu)?.join('') ?? ''),
  nospace: fn('s', (text) => text.replace(/\s/g, '')),
  trim: fn('s', (text) => text.trim()),
  trimAll: fn('ss', trimAll),
  trimPrefix: fn('ss', (prefix, text) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  trimSuffix: fn('ss', (suffix, text) => (text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text)),
  trunc: fn('is', (length, text) => (length < 0 ? text.slice(length) : text.slice(0, length))),
  abbrev: fn('is', (width, text) => (width < 4 || text.length <= width ? text : `${text.slice(0, width - 3)}...`)),
  substr: fn('iis', (from, to, text) => text.slice(Math.max(from, 0), to < 0 ? undefined : to)),
  contains: metered('ss', (budget, part, text) => (payForSearch(budget, text, part), text.includes(part))),
  hasPrefix: fn('ss', (prefix, text) => text.startsWith(prefix)),
  hasSuffix: fn('ss', (suffix, text) => text.endsWith(suffix)),
  replace: metered('sss', (budget, old, next, text) =>
    join(old === '' ? ['', ...text, ''] : split(budget, text, old), next),
  ),
  repeat: fn('is', repeat),
  indent: metered('is', indent),
  nindent: metered('is', (budget, width, text) => `\n${indent(budget, width, text)}`),
  wrap: fn('is', (width, text) => wrap(width, '\n', text)),
  plural: fn('ssi', (one, many, count) => (count === 1 ? one : many)),
  splitList: metered('ss', (budget, separator, text) => split(budget, text, separator)),
  split: metered('ss', (budget, separator, text) => numbered(budget, split(budget, text, separator))),
  splitn: metered('sis', (budget, separator, count, text) => {
    const parts = count === 0 ? [] : split(budget, text, separator);
    return numbered(
      budget,
      count < 0 || parts.length <= count
        ? parts
        : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)],
    );
  }),

  base: fn('s', baseName),
  dir: fn('s', (path) => cleanPath(path.slice(0, path.lastIndexOf('/') + 1))),
  ext: fn('s', (path) => /\.[^./]*$/.exec(path)?.[0] ?? ''),
  clean: fn('s', cleanPath),
  isAbs: fn('s', (path) => path.startsWith('/')),
  urlParse: fn('s', (url) => {
    const parts = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?/i.exec(
      url,
    )!;
    const [, scheme = '', userinfo = '', host = '', rest, query = '', fragment = ''] = parts;
    const [path, opaque] = scheme !== '' && !rest.startsWith('/') ? ['', rest] : [rest, ''];
    return { scheme, userinfo, host, hostname: host.replace(/:\d*$/, ''), path, opaque, query, fragment };
  }),
};

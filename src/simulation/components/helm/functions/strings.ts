import { cleanPath } from '../../../apimachinery/clean-path.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import { checkLength, fn, type Functions, refuse, type Value } from '../../../apimachinery/go-template/values.ts';
import { compileGoRegExp, type RegExpMatch, type SafeRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';

/** The items as text, without nils. Anything but a list counts as one item. */
export const textsOf = (value: Value): string[] =>
  (Array.isArray(value) ? value : [value]).filter((item) => item !== null).map(textOf);

function join(parts: readonly string[], separator: string): string {
  checkLength((parts.length - 1) * separator.length);
  return parts.join(separator);
}

function repeat(count: number, text: string): string {
  checkLength(count * text.length);
  return count < 0 ? refuse('strings: negative Repeat count') : text.repeat(count);
}

const indent = (width: number, text: string): string =>
  repeat(width, ' ') + join(text.split('\n'), `\n${repeat(width, ' ')}`);
const numbered = (parts: readonly string[]): Value => Object.fromEntries(parts.map((part, i) => [`_${i}`, part]));

function trimAll(runes: string, text: string): string {
  let [from, to] = [0, text.length];
  while (from < to && runes.includes(text[from])) from++;
  while (from < to && runes.includes(text[to - 1])) to--;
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

function regexp(pattern: string): SafeRegExp {
  const compiled = compileGoRegExp(pattern);
  return typeof compiled === 'string' ? refuse(compiled) : compiled;
}

/** At most `count` matches, or all if it's negative. Go skips an empty match that touches the previous one. */
function matches(pattern: string, text: string, count = -1): RegExpMatch[] {
  const all = [...regexp(pattern).matchAll(text)];
  const kept = all.filter(
    (match, i) => match.text !== '' || i === 0 || all[i - 1].index + all[i - 1].text.length < match.index,
  );
  return count < 0 ? kept : kept.slice(0, count);
}

const between = (text: string, found: readonly RegExpMatch[]): string[] =>
  [...found, undefined].map((match, i) =>
    text.slice(i > 0 ? found[i - 1].index + found[i - 1].text.length : 0, match?.index),
  );

function replaceAll(pattern: string, text: string, replacement: string): string {
  const [found, { names }] = [matches(pattern, text), regexp(pattern)];
  let length = found.length * replacement.length;
  checkLength(length);
  const expand = ({ groups }: RegExpMatch): string =>
    replacement.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (_, bare?: string, name: string | undefined = bare) => {
      const group = name === undefined ? '$' : (groups[names.get(name) ?? Number(name)] ?? '');
      checkLength((length += group.length));
      return group;
    });
  return between(text, found)
    .map((part, i) => part + (i < found.length ? expand(found[i]) : ''))
    .join('');
}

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
  contains: fn('ss', (part, text) => text.includes(part)),
  hasPrefix: fn('ss', (prefix, text) => text.startsWith(prefix)),
  hasSuffix: fn('ss', (suffix, text) => text.endsWith(suffix)),
  replace: fn('sss', (old, next, text) => join(old === '' ? ['', ...text, ''] : text.split(old), next)),
  repeat: fn('is', repeat),
  indent: fn('is', indent),
  nindent: fn('is', (width, text) => `\n${indent(width, text)}`),
  wrap: fn('is', (width, text) => wrap(width, '\n', text)),
  plural: fn('ssi', (one, many, count) => (count === 1 ? one : many)),
  splitList: fn('ss', (separator, text) => text.split(separator)),
  split: fn('ss', (separator, text) => numbered(text.split(separator))),
  splitn: fn('sis', (separator, count, text) => {
    const parts = count === 0 ? [] : text.split(separator);
    return numbered(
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

  regexMatch: fn('ss', (pattern, text) => typeof compileGoRegExp(pattern) !== 'string' && regexp(pattern).test(text)),
  regexFind: fn('ss', (pattern, text) => regexp(pattern).exec(text)?.text ?? ''),
  regexFindAll: fn('ssi', (pattern, text, count) => matches(pattern, text, count).map((match) => match.text)),
  regexReplaceAll: fn('sss', replaceAll),
  regexReplaceAllLiteral: fn('sss', (pattern, text, next) => join(between(text, matches(pattern, text)), next)),
  regexSplit: fn('ssi', (pattern, text, count) => {
    const found = matches(pattern, text).filter(
      (match) => match.text !== '' || (match.index > 0 && match.index < text.length),
    );
    return count === 0 ? [] : between(text, count < 0 ? found : found.slice(0, count - 1));
  }),
  regexQuoteMeta: fn('s', (text) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
};

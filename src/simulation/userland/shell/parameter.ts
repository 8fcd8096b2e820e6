import { compileRegExp } from '../../apimachinery/regexp/safe-regexp.ts';
import { refuses } from '../../contracts/leniency.ts';
import type { Process } from '../../engine/index.ts';
import { unescaped } from './escapes.ts';
import type { Expander } from './expand.ts';
import type { Fields } from './fields.ts';
import { Leave } from './leave.ts';
import { patternSource } from './pattern.ts';
import type { Shell } from './shell.ts';
import type { Parameter, Word } from './syntax.ts';

/** A parameter's values, or undefined if it's unset. `isList` is true for `$@`, `$*` and whole arrays. */
interface Found {
  readonly values: readonly string[] | undefined;
  readonly isList: boolean;
  /** True for `"$*"`, which is one field. `"$@"` has one field per value. */
  readonly joins: boolean;
}

/** Expands `$name` and `${…}` into the fields of a word. Source: POSIX 2017, 2.6.2; bash(1), Parameter Expansion. */
export function* expandParameter(part: Parameter, fields: Fields, shell: Shell, expander: Expander): Process<void> {
  const { quoted, operator = '', prefix } = part;
  let found = yield* find(part, shell, expander);
  if (prefix === '#') {
    const length = found.isList ? (found.values?.length ?? 0) : (found.values?.[0] ?? '').length;
    return fields.add(String(length), true);
  }
  if (found.values === undefined && shell.options.has('u') && !/^:?[-+=?]/.test(operator) && !found.isList) {
    expander.complain(`${part.name}: ${shell.isBash ? 'unbound variable' : 'parameter not set'}`);
    throw new Leave('abort', shell.isBash ? 127 : 2);
  }
  if (/^:?[-+=?]/.test(operator)) {
    const word = yield* chosen(part, found, shell, expander);
    // The operand of `:-` is itself a word, with its own quoting.
    if (word) return yield* expander.into(word, fields, quoted);
    if (operator.endsWith('+')) return quoted ? fields.add('', true) : undefined;
  } else if (operator !== '') {
    const change = yield* changeOf(part, shell, expander);
    const values: string[] = [];
    for (const value of found.values ?? []) {
      const next = change(value);
      if (next.length > value.length) yield* shell.memory.need(next.length);
      values.push(next);
    }
    found = { ...found, values: operator === ':' && found.isList ? yield* slice(part, found, expander) : values };
  }
  add(found, quoted, fields, shell);
}

function add({ values = [], isList, joins }: Found, quoted: boolean, fields: Fields, shell: Shell): void {
  if (!isList) return quoted ? fields.add(values[0] ?? '', true) : fields.split(values[0] ?? '');
  if (quoted && joins) return fields.add(values.join(shell.separator), true);
  if (quoted && values.length === 0) return fields.addNothing();
  values.forEach((value, i) => {
    if (i > 0) fields.next();
    if (quoted) fields.add(value, true);
    else fields.split(value);
  });
}

function* find(part: Parameter, shell: Shell, expander: Expander): Process<Found> {
  const { name, index, prefix, operator } = part;
  if (prefix === '!' && (operator === '*' || operator === '@')) {
    const names = [...shell.variables.entries()].map(([one]) => one).filter((one) => one.startsWith(name));
    return { values: names, isList: true, joins: operator === '*' };
  }
  if (name === '@' || name === '*') return { values: shell.arguments, isList: true, joins: name === '*' };
  if (index !== undefined) {
    const text = yield* expander.text(index);
    if (text === '@' || text === '*') {
      const elements = shell.variables.elements(name);
      return {
        values: elements.map(([key, value]) => (prefix === '!' ? key : value)),
        isList: true,
        joins: text === '*',
      };
    }
    const value = shell.variables.get(name, yield* keyOf(shell, name, index, expander));
    return { values: value === undefined ? undefined : [value], isList: false, joins: false };
  }
  const value = shell.value(prefix === '!' ? (shell.value(name) ?? '') : name);
  return { values: value === undefined ? undefined : [value], isList: false, joins: false };
}

/**
 * Evaluates an array subscript: a string key for an associative array, or else a number, counted from the end if
 * negative.
 */
export function* keyOf(shell: Shell, name: string, index: Word, expander: Expander): Process<string> {
  if (shell.variables.find(name)?.isAssociative) return yield* expander.text(index);
  const number = yield* expander.number(index);
  if (number >= 0n) return String(number);
  const last = shell.variables.elements(name).at(-1)?.[0] ?? '0';
  return String(BigInt(last) + 1n + number);
}

/** Returns the word that replaces the parameter for operators such as `:-` and `:+`, or undefined if none does. */
function* chosen(
  part: Parameter,
  { values, isList }: Found,
  shell: Shell,
  expander: Expander,
): Process<Word | undefined> {
  const operator = part.operator!;
  const [word = []] = part.operands ?? [];
  const isNothing = values === undefined || (isList && values.length === 0);
  const isSet = !isNothing && !(operator.startsWith(':') && values.join('') === '');
  if (operator.endsWith('+')) return isSet ? word : undefined;
  if (isSet) return undefined;
  if (operator.endsWith('-')) return word;
  const text = yield* expander.text(word);
  if (operator.endsWith('=')) {
    shell.variables.set(part.name, text);
    return [{ kind: 'text', text, quoted: false }];
  }
  const usual = shell.isBash || operator.startsWith(':') ? 'parameter null or not set' : 'parameter not set';
  expander.complain(`${part.name}: ${text === '' ? usual : text}`);
  throw new Leave('abort', shell.isBash ? 127 : 2);
}

/** Returns the transformation for `#pattern`, `%pattern`, `/pattern/text`, `:offset:length`, `^` or `,`. */
function* changeOf(part: Parameter, shell: Shell, expander: Expander): Process<(value: string) => string> {
  const operator = part.operator!;
  const [first = [], second] = part.operands ?? [];
  if (operator === ':') {
    const from = Number(yield* expander.number(first));
    const length = second ? Number(yield* expander.number(second)) : undefined;
    return (value) => portion(value, from, length);
  }
  const pattern = yield* expander.pattern(first);
  if (operator.startsWith('#')) return (value) => withoutStart(value, pattern, operator === '##');
  if (operator.startsWith('%')) return (value) => withoutEnd(value, pattern, operator === '%%');
  if (operator.startsWith('/')) {
    const text = second ? yield* expander.text(second) : '';
    return yield* replacement(operator, pattern, text, shell);
  }
  if (!refuses(shell.world.leniency, 3)) return transformations.get(operator) ?? ((value) => value);
  if (/^[\^,]/.test(operator) && pattern !== '') abort(`Kubeglass does not support a pattern after ${operator}`);
  const change = transformations.get(operator);
  if (change) return change;
  // `${!prefix@}` and `${!prefix*}` list names.
  if (part.prefix === '!' && operator.length === 1) return (value) => value;
  const text = `\${${part.name}${operator}}`;
  return abort(/^@[AaKkP]$/.test(operator) ? `Kubeglass does not support ${text}` : `${text}: bad substitution`);

  function abort(message: string): never {
    expander.complain(message);
    throw new Leave('abort', shell.isBash ? 127 : 2);
  }
}

const upper = (value: string): string => value.toUpperCase();
const lower = (value: string): string => value.toLowerCase();
const upperFirst = (value: string): string => upper(value.slice(0, 1)) + value.slice(1);

const transformations: ReadonlyMap<string, (value: string) => string> = new Map([
  ['^^', upper],
  ['@U', upper],
  [',,', lower],
  ['@L', lower],
  ['^', upperFirst],
  ['@u', upperFirst],
  [',', (value) => lower(value.slice(0, 1)) + value.slice(1)],
  ['@Q', (value) => `'${value.replaceAll("'", "'\\''")}'`],
  ['@E', (value) => unescaped(value)],
]);

function portion(value: string, from: number, length: number | undefined): string {
  const start = from < 0 ? Math.max(0, value.length + from) : from;
  if (length === undefined) return value.slice(start);
  return length < 0 ? value.slice(start, Math.max(start, value.length + length)) : value.slice(start, start + length);
}

/** `${@:2:3}` and `${list[@]:1}`. */
function* slice(part: Parameter, { values = [] }: Found, expander: Expander): Process<readonly string[]> {
  const [first = [], second] = part.operands ?? [];
  const offset = Number(yield* expander.number(first));
  const from = part.name === '@' || part.name === '*' ? Math.max(0, offset - 1) : offset;
  return values.slice(from, second ? from + Number(yield* expander.number(second)) : undefined);
}

const isPlain = (pattern: string): boolean => !/[\\*?[]/.test(pattern);

function withoutStart(value: string, pattern: string, longest: boolean): string {
  if (isPlain(pattern)) return value.startsWith(pattern) ? value.slice(pattern.length) : value;
  const some = longest ? '[^]*' : '[^]*?';
  const found = compileRegExp(`^(?:${patternSource(pattern, some)})`)?.exec(value);
  return found ? value.slice(found.text.length) : value;
}

function withoutEnd(value: string, pattern: string, longest: boolean): string {
  if (isPlain(pattern)) return pattern !== '' && value.endsWith(pattern) ? value.slice(0, -pattern.length) : value;
  // A lazy prefix removes the longest matching suffix, and a greedy one the shortest.
  const kept = longest ? '[^]*?' : '[^]*';
  return compileRegExp(`^(${kept})${patternSource(pattern)}$`)?.exec(value)?.groups[1] ?? value;
}

function* replacement(
  operator: string,
  pattern: string,
  text: string,
  shell: Shell,
): Process<(value: string) => string> {
  if (pattern === '') return (value) => value;
  const source = patternSource(pattern);
  const anchored = operator === '/#' ? `^(?:${source})` : operator === '/%' ? `(?:${source})$` : source;
  const expression = compileRegExp(anchored);
  yield* shell.memory.need(text.length);
  return (value) => expression?.replace(value, () => text, operator === '//' ? Infinity : 1) ?? value;
}

import type { Budget } from '../../../apimachinery/go-template/budget.ts';
import { checkLength, fn, type Functions, metered, refuse } from '../../../apimachinery/go-template/values.ts';
import { limitMessage } from '../../../apimachinery/limit-error.ts';
import { compileGoRegExp, type RegExpMatch, type SafeRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';
import { join } from './strings.ts';

const MAX_PATTERN = 5000;
/** Go refuses more repetitions than this, also of nested groups. */
const MAX_REPEAT = 1000;

/** An estimate of the number of instructions that a pattern compiles to. */
function sizeOf(pattern: string): number {
  let [size, copies] = [pattern.length, 1];
  for (const [, group, min, max] of pattern.matchAll(/(\)?)\{(\d+),?(\d*)\}/g)) {
    const count = Math.min(Number(max || min) || 1, MAX_REPEAT);
    if (group) copies *= count;
    else size += count;
  }
  return size * Math.min(copies, MAX_REPEAT);
}

/** The steps for each character of a text. Every instruction can be active, with its own copy of the groups. */
const scanSteps = (pattern: string): number => (sizeOf(pattern) / 8) * (1 + pattern.split('(').length / 8);

/** Pays for compiling a pattern and for one pass over a text. Returns Go's message if the pattern is invalid. */
function compileFor(budget: Budget, pattern: string, text: string): SafeRegExp | string {
  if (pattern.length > MAX_PATTERN) refuse(limitMessage('the pattern is too long', `${MAX_PATTERN} characters`));
  const count = (part: RegExp): number => pattern.match(part)?.length ?? 0;
  // To ignore case, the compiler visits each character of a range.
  const foldedRanges = /\(\?[msU]*i/.test(pattern) ? count(/-(\\x\{|[^\0-\x7f])/g) : 0;
  budget.spendOnce(pattern, 300 + 20 * sizeOf(pattern) + 3000 * count(/\\p/gi) + 50_000 * foldedRanges);
  budget.spend(10 + pattern.length / 8 + text.length * (1 + scanSteps(pattern)));
  return compileGoRegExp(pattern);
}

function regexp(budget: Budget, pattern: string, text = ''): SafeRegExp {
  const compiled = compileFor(budget, pattern, text);
  return typeof compiled === 'string' ? refuse(compiled) : compiled;
}

/** At most `count` matches, or all if it's negative. Go skips an empty match that touches the previous one. */
function matches(budget: Budget, pattern: string, text: string, count = -1): RegExpMatch[] {
  // A pattern such as `a*b|a` can read the rest of the text for each match.
  const rereads = /([*+]|,\})\)*[^|)]/.test(pattern) && /\||\)[?*+{]/.test(pattern);
  const stepsPerCharacter = rereads ? scanSteps(pattern) : 0;
  const kept: RegExpMatch[] = [];
  let end = -1;
  for (const match of regexp(budget, pattern, text).matchAll(text)) {
    if (kept.length === count) break;
    if (match.text !== '' || end < match.index) kept.push(match);
    end = match.index + match.text.length;
    budget.spend(10 + 10 * match.groups.length + (text.length - end) * stepsPerCharacter);
  }
  return kept;
}

const between = (text: string, found: readonly RegExpMatch[]): string[] =>
  [...found, undefined].map((match, i) =>
    text.slice(i > 0 ? found[i - 1].index + found[i - 1].text.length : 0, match?.index),
  );

function replaceAll(budget: Budget, pattern: string, text: string, replacement: string): string {
  const [found, { names }] = [matches(budget, pattern, text), regexp(budget, pattern)];
  let length = found.length * replacement.length;
  checkLength(length);
  budget.spend(length / 2);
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

export const patternFunctions: Functions = {
  regexMatch: metered('ss', (budget, pattern, text) => {
    const compiled = compileFor(budget, pattern, text);
    return typeof compiled !== 'string' && compiled.test(text);
  }),
  regexFind: metered('ss', (budget, pattern, text) => regexp(budget, pattern, text).exec(text)?.text ?? ''),
  regexFindAll: metered('ssi', (budget, pattern, text, count) =>
    matches(budget, pattern, text, count).map((match) => match.text),
  ),
  regexReplaceAll: metered('sss', replaceAll),
  regexReplaceAllLiteral: metered('sss', (budget, pattern, text, next) =>
    join(between(text, matches(budget, pattern, text)), next),
  ),
  regexSplit: metered('ssi', (budget, pattern, text, count) => {
    const found = matches(budget, pattern, text).filter(
      (match) => match.text !== '' || (match.index > 0 && match.index < text.length),
    );
    return count === 0 ? [] : between(text, count < 0 ? found : found.slice(0, count - 1));
  }),
  regexQuoteMeta: fn('s', (text) => text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')),
};

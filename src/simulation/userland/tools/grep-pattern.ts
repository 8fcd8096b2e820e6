import { compileRegExp, type SafeRegExp } from '../../apimachinery/regexp/safe-regexp.ts';
import { bracketOf, literally } from '../shell/pattern.ts';
import { refuse, reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { gnuExpressionOf } from './expression.ts';
import type { Options } from './options.ts';

/** The name of the group that holds the part of a match after `\K`. */
export const KEPT_GROUP = 'afterK';

/** Combines grep's patterns into one expression. Returns undefined if one of them is invalid. */
export function matcherOf(call: ToolCall, patterns: readonly string[], options: Options): SafeRegExp | undefined {
  const modes = ['F', 'P', 'E', 'G'].filter((letter) => options.has(letter));
  if (modes.length > 1) reject(call, 'conflicting matchers specified');
  const mode = modes[0] ?? /([ef])grep$/.exec(call.words[0])?.[1].toUpperCase() ?? 'G';
  const sources = patterns.map((pattern) => sourceOf(call, pattern, mode));
  if (sources.includes(undefined)) return undefined;
  if (mode !== 'F' && patterns.slice(1).some((pattern) => /\\[1-9]/.test(pattern)))
    refuse(call, 'with a back-reference after the first pattern');
  let source = sources.length < 2 ? (sources[0] ?? '[]') : `(?:${sources.join(')|(?:')})`;
  // `\b` runs in linear time, but it only fits a pattern that starts and ends with a word character.
  const isWord = patterns.every((pattern) => /^\w([\w ./-]*\w)?$/.test(pattern));
  if (options.has('x')) source = `^(?:${source})$`;
  else if (options.has('w')) source = isWord ? `\\b(?:${source})\\b` : `(?<!\\w)(?:${source})(?!\\w)`;
  const ignoresCase =
    options.last('i', 'y', 'no-ignore-case')?.length === 1 || (mode === 'P' && patterns[0]?.startsWith('(?i)'));
  return compileRegExp(source, ignoresCase, mode !== 'P' && /[|?]/.test(source));
}

function sourceOf(call: ToolCall, pattern: string, mode: string): string | undefined {
  if (mode === 'F') return literally(pattern);
  if (/^\[:\w+:\]/.test(pattern) && call.world.isGnu)
    reject(call, 'character class syntax is [[:space:]], not [:space:]');
  return mode === 'P' ? perlSource(call, pattern) : gnuExpressionOf(pattern, mode === 'E')?.source;
}

/** Perl's syntax is nearly JavaScript's. */
function perlSource(call: ToolCall, pattern: string): string {
  const escape = pattern.match(/\\x\{|\\./g)?.find((one) => /[A-Za-z{]$/.test(one) && !/[bBdDfKnrsStwWx]$/.test(one));
  if (escape) refuse(call, `-P with ${escape}`);
  const whole = pattern
    .replace(/^\(\?i\)/, '')
    .replace(/\[:\w+:\]/g, (name) => bracketOf(`[${name}]`, 0)!.source.slice(1, -1));
  const [before, after, more] = whole.split('\\K');
  const source = after === undefined ? whole : `${before}(?<${KEPT_GROUP}>${after})`;
  const isSplit = after !== undefined && /\||\\[1-9]/.test(after.replace(/\\\||\[[^\]]*\]|\([^()]*\)/g, ''));
  if (more !== undefined || isSplit || !compileRegExp(before) || !compileRegExp(source))
    refuse(call, `-P '${pattern}'`);
  return source;
}

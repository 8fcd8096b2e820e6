import { compileRegExp, type SafeRegExp } from '../../apimachinery/regexp/safe-regexp.ts';
import { bracketOf } from '../shell/pattern.ts';

/**
 * Compiles a POSIX regular expression, or returns undefined if it's invalid. A basic one has `\(`, `\{` and `\|` where
 * an extended one has `(`, `{` and `|`. Source: POSIX 2017, 9.3 and 9.4, with `\w`, `\s`, `\b`, `\<` and `\>` as GNU
 * and busybox have them.
 */
export function expressionOf(pattern: string, isExtended: boolean, ignoresCase = false): SafeRegExp | undefined {
  try {
    return compileRegExp(sourceOf(pattern, isExtended), ignoresCase);
  } catch {
    return undefined;
  }
}

const special = '(){}|+?';

function sourceOf(pattern: string, isExtended: boolean): string {
  let source = '';
  /** A leading star is literal. */
  let isStart = true;
  for (let i = 0; i < pattern.length; i++) {
    const character = pattern[i];
    const wasStart = isStart;
    isStart = false;
    if (character === '[') {
      const bracket = bracketOf(pattern, i);
      if (!bracket) throw new SyntaxError('unmatched [');
      source += bracket.source;
      i += bracket.length - 1;
    } else if (character === '\\') {
      const next = pattern[++i];
      if (next === undefined) throw new SyntaxError('trailing backslash');
      source += !isExtended && special.includes(next) ? next : escapedSource(next);
      isStart = !isExtended && (next === '(' || next === '|');
    } else if (character === '*' && wasStart) source += '\\*';
    else if (character === '^' && !wasStart && !isExtended) source += '\\^';
    else if (character === '$' && !isExtended && i < pattern.length - 1 && !/^\\[)|]/.test(pattern.slice(i + 1, i + 3)))
      source += '\\$';
    else if (character === '{' && isExtended && !/^\{\d*,?\d*\}/.test(pattern.slice(i, i + 12))) source += '\\{';
    else if (character === '}' && isExtended && !/\{\d*,?\d*$/.test(source.slice(-12))) source += '\\}';
    else if (!isExtended && special.includes(character)) source += `\\${character}`;
    else {
      source += character === '/' ? '\\/' : character;
      isStart = character === '^' || (isExtended && (character === '(' || character === '|'));
    }
  }
  return source;
}

function escapedSource(next: string): string {
  if (next === '<' || next === '>') return '\\b';
  if (next === '`') return '^';
  if (/[wWsSbBnt1-9]/.test(next)) return `\\${next}`;
  return /[A-Za-z0-9]/.test(next) ? next : `\\${next}`;
}

import type { SafeRegExp } from '../../../apimachinery/regexp/safe-regexp.ts';
import { escapedLetters } from '../../shell/escapes.ts';
import { expressionOf } from '../expression.ts';

export type Token =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'string'; readonly value: string }
  | { readonly kind: 'pattern'; readonly value: SafeRegExp }
  | { readonly kind: 'name'; readonly value: string; readonly isCall: boolean }
  | { readonly kind: 'sign'; readonly value: string }
  | { readonly kind: 'end'; readonly value: '' };

const sign = /^(?:\*\*=?|&&|\|\||[-+*/%^<>=!]=|\+\+|--|>>|!~|[-+*/%^<>=!~?:,;(){}[\]$|\n])/;
const space = /^(?:[ \t\r]|\\\r?\n|#[^\n]*)+/;
const escapes: Readonly<Record<string, string>> = { ...escapedLetters, '"': '"', '/': '/' };

/** Tokenizes an awk program. Throws an error message (a string) for invalid input. */
export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  const take = (expression: RegExp): string | undefined => {
    const found = expression.exec(text.slice(at, at + 4_096))?.[0];
    if (found !== undefined) at += found.length;
    return found;
  };
  for (;;) {
    while (take(space) !== undefined);
    if (at >= text.length) return [...tokens, { kind: 'sign', value: '\n' }, { kind: 'end', value: '' }];
    const number = take(/^(?:0[xX][0-9a-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/);
    if (number !== undefined) {
      tokens.push({ kind: 'number', value: Number(number) });
      continue;
    }
    const name = take(/^[A-Za-z_]\w*/);
    if (name !== undefined) {
      tokens.push({ kind: 'name', value: name, isCall: text[at] === '(' });
      continue;
    }
    if (text[at] === '"') {
      const { value, end } = quoted(text, at + 1);
      tokens.push({ kind: 'string', value });
      at = end;
    } else if (text[at] === '/' && beginsValue(tokens.at(-1))) {
      const end = endOfPattern(text, at + 1);
      const expression = expressionOf(text.slice(at + 1, end).replace(/\\\//g, '/'), true);
      if (!expression) throw `bad regex /${text.slice(at + 1, end)}/`;
      tokens.push({ kind: 'pattern', value: expression });
      at = end + 1;
    } else {
      const found = take(sign);
      if (found === undefined) throw `unexpected character '${text[at]}'`;
      tokens.push({ kind: 'sign', value: found });
    }
  }
}

/** After a value, a slash is division and not the start of a regex. */
const beginsValue = (before: Token | undefined): boolean =>
  before === undefined ||
  (before.kind === 'sign' && ![')', ']', '$', '++', '--'].includes(before.value)) ||
  (before.kind === 'name' && (before.value === 'print' || before.value === 'return' || before.value === 'in'));

function endOfPattern(text: string, from: number): number {
  let inBracket = false;
  for (let i = from; i < text.length && text[i] !== '\n'; i++) {
    if (text[i] === '\\') i++;
    else if (text[i] === '[') inBracket = true;
    else if (text[i] === ']') inBracket = false;
    else if (text[i] === '/' && !inBracket) return i;
  }
  throw 'unterminated regex';
}

function quoted(text: string, from: number): { readonly value: string; readonly end: number } {
  let value = '';
  let i = from;
  for (; text[i] !== '"'; i++) {
    if (i >= text.length || text[i] === '\n') throw 'unterminated string';
    if (text[i] !== '\\') {
      value += text[i];
      continue;
    }
    const octal = /^[0-7]{1,3}/.exec(text.slice(i + 1, i + 4))?.[0];
    if (octal !== undefined) {
      value += String.fromCharCode(parseInt(octal, 8));
      i += octal.length;
    } else value += escapes[text[++i]] ?? `\\${text[i]}`;
  }
  return { value, end: i + 1 };
}

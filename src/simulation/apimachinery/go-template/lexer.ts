import { BASE_COST, type Budget } from './budget.ts';
import { type Source, syntaxError } from './error.ts';

export interface Token {
  /** `text` is outside actions. Each action's tokens end with `close`. */
  readonly kind: 'text' | 'close' | 'string' | 'number' | 'field' | 'variable' | 'word' | 'mark' | 'end';
  readonly text: string;
  readonly at: number;
}

const STEPS_PER_TOKEN = 4;
const patterns: readonly (readonly [Token['kind'] | 'space', RegExp])[] = [
  ['close', /[ \t\r\n]+-\}\}[ \t\r\n]*|\}\}/y],
  ['space', /[ \t\r\n]+/y],
  ['string', /"(?:[^"\\\n]|\\.)*"|`[^`]*`|'(?:[^'\\\n]|\\.)*'/y],
  ['number', /[+-]?\.?\d(?:[eEpP][+-]|[\w.])*/y],
  ['field', /\.[\p{L}\p{N}_]*/uy],
  ['variable', /\$[\p{L}\p{N}_]*/uy],
  ['word', /[\p{L}_][\p{L}\p{N}_]*/uy],
  ['mark', /:=|[^]/y],
];
const unterminated: Readonly<Record<string, string>> = {
  '"': 'quoted string',
  '`': 'raw quoted string',
  "'": 'character constant',
};

function tokenAt(
  budget: Budget,
  source: Source,
  at: number,
): { readonly kind: Token['kind'] | 'space'; readonly text: string } {
  budget.spend(STEPS_PER_TOKEN);
  for (const [kind, pattern] of patterns) {
    pattern.lastIndex = at;
    const text = pattern.exec(source.text)?.[0];
    if (text === undefined) continue;
    if (kind === 'mark' && text in unterminated) throw syntaxError(source, at, `unterminated ${unterminated[text]}`);
    const after = source.text.slice(at + text.length, at + text.length + 2);
    if ((kind === 'field' || kind === 'variable' || kind === 'word') && !/^([\s.,|:()]|\}\}|$)/.test(after))
      throw syntaxError(
        source,
        at,
        `bad character U+${after.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')} '${after[0]}'`,
      );
    return { kind, text };
  }
  throw syntaxError(source, at, 'unclosed action');
}

function endOfComment(budget: Budget, source: Source, at: number): number {
  const end = source.text.indexOf('*/', at + 2);
  if (end < 0) throw syntaxError(source, at, 'unclosed comment');
  const { kind, text } = tokenAt(budget, source, end + 2);
  if (kind !== 'close') throw syntaxError(source, at, 'comment ends before closing delimiter');
  return end + 2 + text.length;
}

/** Splits a template into tokens, without comments and the white space that `{{-` and `-}}` trim. */
export function tokensOf(budget: Budget, source: Source): Token[] {
  budget.spend(source.text.length * BASE_COST.character);
  const tokens: Token[] = [];
  for (let at = 0; ;) {
    const open = source.text.indexOf('{{', at);
    const trims = open >= 0 && /^-\s/.test(source.text.slice(open + 2, open + 4));
    const before = source.text.slice(at, open < 0 ? undefined : open);
    tokens.push({ kind: 'text', text: trims ? before.trimEnd() : before, at });
    if (open < 0) return [...tokens, { kind: 'end', text: '', at: source.text.length }];
    at = open + (trims ? 4 : 2);
    if (source.text.startsWith('/*', at)) at = endOfComment(budget, source, at);
    else
      while (tokens.at(-1)!.kind !== 'close') {
        const { kind, text } = tokenAt(budget, source, at);
        if (kind !== 'space') tokens.push({ kind, text, at });
        at += text.length;
      }
  }
}

import { LimitError } from '../../apimachinery/limit-error.ts';
import type { Process } from '../../engine/index.ts';
import type { Shell } from './shell.ts';
import type { Part, Word } from './syntax.ts';

const range = /^\{(?:(-?\d+)\.\.(-?\d+)|([A-Za-z])\.\.([A-Za-z]))(?:\.\.(-?\d+))?\}/;

/** The approximate memory that one expanded word takes. */
const WORD_BYTES = 512;
const MAX_WORDS = 1_000_000;
/** Comma lists cost much more per word than ranges, and are expanded again for each word before them. */
const MAX_LISTS = 10_000;

function checkCount(count: number): void {
  if (count > MAX_WORDS) throw new LimitError('the brace expansion is too large', `${MAX_WORDS} words`);
}

/** Expands `a{b,c}d` and `{1..3}`, which bash does before any other expansion. Source: bash(1), Brace Expansion. */
export function* braces(word: Word, shell: Shell, expanded = { lists: 0 }): Process<readonly Word[]> {
  const at = word.findIndex((part) => part.kind === 'text' && !part.quoted && part.text.includes('{'));
  if (at < 0) return [word];
  const { text } = word[at] as Part & { kind: 'text' };
  for (let open = text.indexOf('{'); open >= 0; open = text.indexOf('{', open + 1)) {
    const counted = range.exec(text.slice(open, open + 80));
    if (counted) {
      const size = Math.abs(Number(counted[2] ?? 0) - Number(counted[1] ?? 0));
      yield* shell.memory.need(size * 16);
      checkCount(size / Math.max(1, Math.abs(Number(counted[5] ?? 1))));
      return yield* joined(word, at, open, open + counted[0].length, valuesOf(counted).map(plain), shell, expanded);
    }
    const list = alternatives(word, at, open);
    if (!list) continue;
    if (++expanded.lists > MAX_LISTS) throw new LimitError('the brace expansion is too large', `${MAX_LISTS} lists`);
    const before = cut(word, { part: 0, at: 0 }, { part: at, at: open });
    const after = cut(word, list.end, { part: word.length, at: 0 });
    const result: Word[] = [];
    for (const one of list.words) {
      for (const whole of yield* braces([...before, ...one, ...after], shell, expanded)) result.push(whole);
      checkCount(result.length);
      yield* shell.memory.need(result.length * WORD_BYTES);
    }
    return result;
  }
  return [word];
}

const plain = (text: string): Word => [{ kind: 'text', text, quoted: false }];

function* joined(
  word: Word,
  at: number,
  from: number,
  to: number,
  values: Word[],
  shell: Shell,
  expanded: { lists: number },
): Process<Word[]> {
  const before = cut(word, { part: 0, at: 0 }, { part: at, at: from });
  const rest = yield* braces(cut(word, { part: at, at: to }, { part: word.length, at: 0 }), shell, expanded);
  checkCount(values.length * rest.length);
  return values.flatMap((value) => rest.map((after) => [...before, ...value, ...after]));
}

function valuesOf([, first, last, from, to, by]: RegExpExecArray): string[] {
  const isNumber = first !== undefined;
  const [start, end] = isNumber ? [Number(first), Number(last)] : [from.charCodeAt(0), to.charCodeAt(0)];
  const step = Math.max(1, Math.abs(Number(by ?? 1)));
  const width =
    isNumber && /^-?0\d/.test(first.length > last.length ? first : last) ? Math.max(first.length, last.length) : 0;
  const values: string[] = [];
  for (let i = 0; i <= Math.abs(end - start); i += step) {
    const value = start + (end < start ? -i : i);
    values.push(isNumber ? String(value).padStart(width, '0') : String.fromCharCode(value));
  }
  return values;
}

interface BracePlace {
  readonly part: number;
  readonly at: number;
}

/** Returns the parts of a word between two positions. */
function cut(word: Word, from: BracePlace, to: BracePlace): Word {
  const result: Part[] = [];
  for (let i = from.part; i <= to.part && i < word.length; i++) {
    const part = word[i];
    const start = i === from.part ? from.at : 0;
    if (i === to.part && to.at === 0) break;
    if (part.kind !== 'text') result.push(part);
    else {
      const text = part.text.slice(start, i === to.part ? to.at : undefined);
      if (text !== '' || part.quoted) result.push({ ...part, text });
    }
  }
  return result;
}

/**
 * Returns the comma-separated alternatives of the brace at a position, and where it closes. Returns undefined if it
 * isn't a brace expansion.
 */
function alternatives(
  word: Word,
  part: number,
  open: number,
): { readonly words: Word[]; readonly end: BracePlace } | undefined {
  const words: Word[] = [];
  let from: BracePlace = { part, at: open + 1 };
  let depth = 0;
  for (let i = part; i < word.length; i++) {
    const one = word[i];
    if (one.kind !== 'text' || one.quoted) continue;
    for (let at = i === part ? open + 1 : 0; at < one.text.length; at++) {
      const character = one.text[at];
      if (character === '{') depth++;
      else if (character === ',' && depth === 0) {
        words.push(cut(word, from, { part: i, at }));
        from = { part: i, at: at + 1 };
      } else if (character === '}' && depth-- === 0) {
        words.push(cut(word, from, { part: i, at }));
        return words.length > 1 ? { words, end: { part: i, at: at + 1 } } : undefined;
      }
    }
  }
  return undefined;
}

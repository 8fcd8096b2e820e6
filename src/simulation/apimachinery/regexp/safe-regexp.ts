import { BoundedCache, getOrInsert } from '../../../protocol/collections.ts';
import { LimitError } from '../limit-error.ts';
import { compileBacktracking } from './backtracking.ts';
import type { Offsets, RegExpEngine } from './engine.ts';
import { compileRe2, translateToRe2 } from './re2.ts';
import { parseRegExp } from './syntax.ts';

const MAX_REPLACEMENTS = 250_000;

export interface RegExpMatch {
  /** The offset of the match, in UTF-16 code units. */
  readonly index: number;
  readonly text: string;
  /** The whole match, followed by each group. A group that didn't take part is undefined. */
  readonly groups: readonly (string | undefined)[];
}

/**
 * A regular expression that is safe to build from user input. Never pass such input to the native RegExp, whose
 * matching can take exponential time. Patterns run on RE2 in linear time. Those that RE2 can't express, such as
 * back-references and look-around, run on a backtracking engine, and then any method can throw LimitError.
 */
export class SafeRegExp {
  readonly source: string;
  private readonly engine: RegExpEngine;

  constructor(source: string, engine: RegExpEngine) {
    this.source = source;
    this.engine = engine;
  }

  /** Group numbers by group name. */
  get names(): ReadonlyMap<string, number> {
    return this.engine.names;
  }

  test(text: string): boolean {
    return this.engine.test(text);
  }

  /** Returns the first match. */
  exec(text: string): RegExpMatch | undefined {
    const offsets = this.engine.searcher(text)(0);
    return offsets && matchOf(text, offsets);
  }

  /** Yields all matches that don't overlap, from left to right. */
  *matchAll(text: string): Generator<RegExpMatch> {
    const find = this.engine.searcher(text);
    for (let from = 0; from <= text.length;) {
      const offsets = find(from);
      if (!offsets) return;
      yield matchOf(text, offsets);
      const [start, end] = offsets;
      from = end > start ? end : end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
    }
  }

  /**
   * Replaces the first `limit` matches. `replacement` also receives the match's ordinal, starting at 1.
   * Throws LimitError if there are too many matches.
   */
  replace(text: string, replacement: (match: RegExpMatch, ordinal: number) => string, limit = Infinity): string {
    let [result, end, ordinal] = ['', 0, 0];
    for (const match of this.matchAll(text)) {
      if (ordinal >= MAX_REPLACEMENTS) throw new LimitError('too many replacements', `${MAX_REPLACEMENTS} in one text`);
      result += text.slice(end, match.index) + replacement(match, ++ordinal);
      end = match.index + match.text.length;
      if (ordinal >= limit) break;
    }
    return result + text.slice(end);
  }

  /** Returns the text between matches. Unlike `String.split`, it leaves captured groups out. */
  split(text: string): string[] {
    const parts: string[] = [];
    let end = 0;
    for (const match of this.matchAll(text)) {
      if (match.text === '' && (match.index === end || match.index === text.length)) continue;
      parts.push(text.slice(end, match.index));
      end = match.index + match.text.length;
    }
    return [...parts, text.slice(end)];
  }
}

function matchOf(text: string, offsets: Offsets): RegExpMatch {
  const groups: (string | undefined)[] = [];
  for (let i = 0; i < offsets.length; i += 2)
    groups.push(offsets[i] < 0 ? undefined : text.slice(offsets[i], offsets[i + 1]));
  return { index: offsets[0], text: groups[0]!, groups };
}

const MAX_CACHED = 500;
const cache = new BoundedCache<string, SafeRegExp | string>(MAX_CACHED);

function cached(kind: string, source: string, compile: () => RegExpEngine | string): SafeRegExp | string {
  const key = `${kind}/${source}`;
  return getOrInsert(cache, key, () => {
    const engine = compile();
    return typeof engine === 'string' ? engine : new SafeRegExp(source, engine);
  });
}

/**
 * Compiles a pattern in JavaScript syntax. Returns undefined if the pattern is invalid or too large. With `isLongest`, a
 * pattern that runs on RE2 prefers the longest alternative, as in POSIX.
 */
export function compileRegExp(source: string, ignoresCase = false, isLongest = false): SafeRegExp | undefined {
  const result = cached(`js-${ignoresCase}-${isLongest}`, source, () => {
    try {
      const syntax = parseRegExp(source);
      return translateToRe2(syntax, ignoresCase, isLongest) ?? compileBacktracking(syntax, ignoresCase);
    } catch (error) {
      if (error instanceof SyntaxError) return error.message;
      throw error;
    }
  });
  return typeof result === 'string' ? undefined : result;
}

/**
 * Compiles a pattern in Go syntax, which always runs in linear time. Returns Go's
 * error message if the pattern is invalid.
 */
export function compileGoRegExp(source: string): SafeRegExp | string {
  return cached('go', source, () => compileRe2(source));
}

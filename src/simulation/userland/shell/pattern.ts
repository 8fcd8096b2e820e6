const classes: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  space: '\\s',
  blank: ' \\t',
  upper: 'A-Z',
  lower: 'a-z',
  xdigit: '0-9A-Fa-f',
  punct: '!-\\/:-@\\[-`{-~',
  cntrl: '\\x00-\\x1f\\x7f',
  print: '\\x20-\\x7e',
  graph: '\\x21-\\x7e',
};

/**
 * Converts the bracket expression at `at` to regex source, and returns it with its original length. Returns undefined
 * if there isn't a valid one. `not` is a negation character to accept in addition to `^`.
 */
export function bracketOf(
  text: string,
  at: number,
  not = '^',
): { readonly source: string; readonly length: number } | undefined {
  let i = at + 1;
  const excludes = text[i] === '^' || text[i] === not;
  if (excludes) i++;
  let inside = '';
  for (let first = true; i < text.length; first = false) {
    if (text[i] === ']' && !first) return { source: `[${excludes ? '^' : ''}${inside}]`, length: i + 1 - at };
    const [whole, name] = /^\[:(\w+):\]/.exec(text.slice(i, i + 12)) ?? [];
    if (whole !== undefined) {
      inside += classes[name!] ?? '';
      i += whole.length;
    } else inside += /[\\\]^[]/.test(text[i]) ? `\\${text[i++]}` : text[i++];
  }
  return undefined;
}

export const literally = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');

/** Converts a glob pattern to regex source. A backslash escapes the next character. `some` is the regex for `*`. */
export function patternSource(pattern: string, some = '[^]*'): string {
  let source = '';
  for (let i = 0; i < pattern.length; i++) {
    const character = pattern[i];
    const bracket = character === '[' ? bracketOf(pattern, i, '!') : undefined;
    if (bracket) {
      source += bracket.source;
      i += bracket.length - 1;
    } else if (character === '\\') source += literally(pattern[++i] ?? '\\');
    else if (character === '*') {
      // Consecutive stars mean the same as one, and would only slow matching down.
      if (pattern[i - 1] !== '*') source += some;
    } else if (character === '?') source += '[^]';
    else source += literally(character);
  }
  return source;
}

const pieces = new Map<string, readonly (RegExp | '*')[]>();

/** A native expression is safe for a single character. An invalid range such as `[z-a]` matches nothing. */
function characterMatcher(source: string): RegExp {
  try {
    return new RegExp(`^${source}$`);
  } catch {
    return /(?!)/;
  }
}

/** A pattern as single characters and stars. */
function piecesOf(pattern: string): readonly (RegExp | '*')[] {
  let found = pieces.get(pattern);
  if (found) return found;
  if (pieces.size > 500) pieces.clear();
  const result: (RegExp | '*')[] = [];
  for (let i = 0; i < pattern.length; i++) {
    const bracket = pattern[i] === '[' ? bracketOf(pattern, i, '!') : undefined;
    if (pattern[i] === '*') {
      if (result.at(-1) !== '*') result.push('*');
      continue;
    }
    const one = bracket
      ? pattern.slice(i, i + bracket.length)
      : pattern[i] === '\\'
        ? pattern.slice(i, i + 2)
        : pattern[i];
    result.push(characterMatcher(patternSource(one)));
    i += one.length - 1;
  }
  pieces.set(pattern, (found = result));
  return found;
}

/** Whether a glob matches the whole text. It backtracks only to the last star, so it never takes exponential time. */
export function matches(text: string, pattern: string): boolean {
  if (!/[\\*?[]/.test(pattern)) return text === pattern;
  const all = piecesOf(pattern);
  let [at, piece] = [0, 0];
  /** The pattern index after the last star, and the text offset that the star has consumed up to. */
  let [star, taken] = [-1, 0];
  while (at < text.length) {
    const one = all[piece];
    if (one === '*') [star, taken] = [++piece, at];
    else if (one?.test(text[at])) [at, piece] = [at + 1, piece + 1];
    else if (star < 0) return false;
    else [piece, at] = [star, ++taken];
  }
  while (all[piece] === '*') piece++;
  return piece === all.length;
}

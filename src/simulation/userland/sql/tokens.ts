/** A SQL token. A `word` is unquoted, and a `name` is a quoted identifier. `at` and `end` are offsets. */
export interface Token {
  readonly kind: 'word' | 'name' | 'text' | 'number' | 'sign' | 'end';
  readonly text: string;
  readonly at: number;
  readonly end: number;
}

const skipped = /^(?:\s+|--(?=\s|$)[^\n]*|#[^\n]*|\/\*[^]*?\*\/)/;
const patterns: readonly (readonly [Token['kind'], RegExp])[] = [
  ['word', /^[A-Za-z_@][\w$@]*/],
  ['number', /^(?:\d+(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?/i],
  ['text', /^'(?:[^'\\]|\\[^]|'')*'/],
  ['name', /^`[^`]*`/],
  ['name', /^"(?:[^"]|"")*"/],
  ['sign', /^(?:<=>|<>|<=|>=|!=|\|\||::|:=|[^])/],
];

/** The maximum length of a script. The rest is ignored. */
const LONGEST = 1_000_000;

/** With `isMysql`, double quotes delimit strings instead of identifiers. */
export function tokensOf(script: string, isMysql: boolean): readonly Token[] {
  const sql = script.slice(0, LONGEST);
  const tokens: Token[] = [];
  let at = 0;
  for (;;) {
    const rest = sql.slice(at, at + 70_000);
    const [space] = skipped.exec(rest) ?? [];
    if (space !== undefined) {
      at += space.length;
      continue;
    }
    if (rest === '') break;
    const [kind, pattern] = patterns.find(([, one]) => one.test(rest))!;
    const [found] = pattern.exec(rest)!;
    tokens.push(token(isMysql && found.startsWith('"') ? 'text' : kind, found, at));
    at += found.length;
  }
  tokens.push({ kind: 'end', text: '', at, end: at });
  return tokens;
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '0': '\0' };

function token(kind: Token['kind'], found: string, at: number): Token {
  const end = at + found.length;
  if (kind !== 'text' && kind !== 'name') return { kind, text: found, at, end };
  const mark = found[0];
  const inner = found.slice(1, -1).replaceAll(mark + mark, mark);
  const text = kind === 'text' ? inner.replace(/\\([^])/g, (_, letter: string) => escapes[letter] ?? letter) : inner;
  return { kind, text, at, end };
}

/**
 * Splits a script at its semicolons. `at` is each statement's offset, and `rest` is the text after the last semicolon.
 */
export function statementsOf(
  script: string,
  isMysql: boolean,
): { readonly statements: readonly { readonly text: string; readonly at: number }[]; readonly rest: string } {
  const statements: { text: string; at: number }[] = [];
  let from = -1;
  for (const { kind, text, at, end } of tokensOf(script, isMysql)) {
    if (kind === 'end') break;
    if (from < 0) from = at;
    if (kind !== 'sign' || text !== ';') continue;
    if (at > from) statements.push({ text: script.slice(from, end), at: from });
    from = -1;
  }
  return { statements, rest: from < 0 ? '' : script.slice(from) };
}

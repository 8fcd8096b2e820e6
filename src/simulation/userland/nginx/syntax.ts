/** A configuration directive, with its block if it has one. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block?: readonly Directive[];
  /** `/etc/nginx/conf.d/default.conf:3`. */
  readonly place: string;
}

interface Token {
  readonly text: string;
  readonly line: number;
  /** True for a word or quoted string, and false for punctuation. */
  readonly isWord: boolean;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let line = 1;
  const pattern = /\n|#[^\n]*|"((?:[^"\\]|\\[^])*)"|'((?:[^'\\]|\\[^])*)'|[{};]|(?:\$\{\w*\}|\\[^]|[^\s{};\\])+|\\/g;
  for (const match of text.matchAll(pattern)) {
    const [whole, double, single] = match;
    const quoted = double ?? single;
    if (quoted !== undefined)
      tokens.push({
        text: quoted.replace(/\\([ntr"'\\])/g, (_, sign: string) => ESCAPES[sign] ?? sign),
        line,
        isWord: true,
      });
    else if (whole !== '\n' && !whole.startsWith('#'))
      tokens.push({ text: whole, line, isWord: !/^[{};]$/.test(whole) });
    line += whole.split('\n').length - 1;
  }
  return tokens;
}

/**
 * Parses a configuration, or returns nginx's error message. Source: nginx 1.27 src/core/ngx_conf_file.c (behavior
 * only).
 */
export function parseConfiguration(text: string, path: string): readonly Directive[] | string {
  const tokens = tokensOf(text);
  const lastLine = text.replace(/\n$/, '').split('\n').length;
  let at = 0;
  let problem: string | undefined;
  const fail = (what: string, line: number): undefined => void (problem ??= `${what} in ${path}:${line}`);

  const directive = (): Directive | undefined => {
    const words: Token[] = [];
    while (tokens[at]?.isWord) words.push(tokens[at++]);
    const end = tokens[at++];
    if (end === undefined) return fail('unexpected end of file, expecting ";" or "}"', lastLine);
    if (words.length === 0) return fail(`unexpected "${end.text}"`, end.line);
    if (end.text === '}') return fail('unexpected "}"', end.line);
    const [{ text: name, line }, ...args] = words;
    const common = { name, args: args.map((word) => word.text), place: `${path}:${line}` };
    return end.text === ';' ? common : { ...common, block: list(true) };
  };
  const list = (isInner: boolean): Directive[] => {
    const directives: Directive[] = [];
    while (problem === undefined) {
      const next = tokens[at];
      if (next === undefined) {
        if (isInner) fail('unexpected end of file, expecting "}"', lastLine);
        break;
      }
      if (isInner && next.text === '}' && !next.isWord) {
        at++;
        break;
      }
      const found = directive();
      if (found) directives.push(found);
    }
    return directives;
  };
  const all = list(false);
  return problem ?? all;
}

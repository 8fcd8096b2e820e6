/**
 * The syntax tree of a script. Source: POSIX 2017 Shell Command Language, 2.10, and what busybox's ash and bash add to
 * it.
 */

/** A word before expansion. Parts that are `quoted` aren't subject to field splitting or globbing. */
export type Word = readonly Part[];

export type Part =
  | { readonly kind: 'text'; readonly text: string; readonly quoted: boolean }
  | Parameter
  | { readonly kind: 'command'; readonly body: List; readonly quoted: boolean }
  /** `<(…)`: a file that holds what the commands print. */
  | { readonly kind: 'process'; readonly body: List; readonly quoted: boolean }
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly quoted: boolean };

/** `$name` and all that braces allow: `${#name}`, `${name:-word}`, `${name%pattern}`, `${name[@]}`. */
export interface Parameter {
  readonly kind: 'parameter';
  readonly name: string;
  readonly quoted: boolean;
  /** An array subscript: `@`, `*` or an index. */
  readonly index?: Word;
  /** `#` gives the length. `!` gives an indirect reference, or an array's keys. */
  readonly prefix?: '#' | '!';
  readonly operator?: string;
  /** The operator's operands. There are two for `:offset:length` and `/pattern/replacement`. */
  readonly operands?: readonly Word[];
}

export interface Assignment {
  readonly name: string;
  readonly index?: Word;
  /** `+=`. */
  readonly adds: boolean;
  /** An array's elements, or one value. */
  readonly value: Word | { readonly elements: readonly { readonly index?: Word; readonly value: Word }[] };
}

export interface Redirect {
  /** The descriptor before the operator. Defaults to 0 for input and 1 for output. */
  readonly descriptor?: number;
  readonly operator: '<' | '>' | '>>' | '<>' | '>|' | '<&' | '>&' | '&>' | '&>>' | '<<' | '<<<';
  /** For a here-document, its body. */
  readonly target: Word;
}

export type Command = (
  | { readonly kind: 'simple'; readonly assignments: readonly Assignment[]; readonly words: readonly Word[] }
  | { readonly kind: 'while'; readonly until: boolean; readonly condition: List; readonly body: List }
  /** Without `words`, the loop iterates over the positional parameters. */
  | { readonly kind: 'for'; readonly name: string; readonly words: readonly Word[] | undefined; readonly body: List }
  /** `for ((i = 0; i < 3; i++))`. */
  | { readonly kind: 'count'; readonly steps: readonly [Word, Word, Word]; readonly body: List }
  | { readonly kind: 'if'; readonly branches: readonly Branch[]; readonly otherwise: List | undefined }
  | { readonly kind: 'case'; readonly subject: Word; readonly choices: readonly Choice[] }
  | { readonly kind: 'group'; readonly subshell: boolean; readonly body: List }
  | { readonly kind: 'function'; readonly name: string; readonly body: Command }
  /** `((…))`. */
  | { readonly kind: 'arithmetic'; readonly expression: Word }
  /** `[[ … ]]`. */
  | { readonly kind: 'condition'; readonly condition: Condition }
) & { readonly redirects: readonly Redirect[]; readonly line: number };

export interface Branch {
  readonly condition: List;
  readonly body: List;
}

export interface Choice {
  readonly patterns: readonly Word[];
  readonly body: List;
  /** `;;`, `;&` goes on with the next body, `;;&` with the next pattern. */
  readonly end: ';;' | ';&' | ';;&';
}

export type Condition =
  | { readonly kind: 'and' | 'or'; readonly left: Condition; readonly right: Condition }
  | { readonly kind: 'not'; readonly inner: Condition }
  | { readonly kind: 'test'; readonly operator: string; readonly words: readonly Word[] };

/** Commands joined by pipes. */
export interface Pipeline {
  readonly negated: boolean;
  readonly commands: readonly Command[];
}

/**
 * A pipeline in a list, with the outcome of the previous one that it requires, and whether it runs in the background.
 */
export interface Step {
  readonly pipeline: Pipeline;
  readonly when: 'always' | 'success' | 'failure';
  readonly background: boolean;
}

export type List = readonly Step[];

/** A syntax error. `unfinished` means that the command may continue on the next line. */
export class SyntaxProblem {
  readonly token: string;
  readonly expected: string | undefined;
  readonly line: number;
  readonly unfinished: boolean;
  /** The missing delimiter of an unterminated here-document. */
  document: string | undefined;
  /** Set if the script is valid in bash but uses this feature, which Kubeglass doesn't have. */
  unsupported: string | undefined;
  /** The commands on the lines before the error. */
  before: List = [];

  constructor(token: string, line: number, expected?: string, unfinished = token === '') {
    this.token = token;
    this.line = line;
    this.expected = expected;
    this.unfinished = unfinished;
  }
}

const special: Readonly<Record<string, string>> = {
  '': 'end of file',
  '\n': 'newline',
  '>': 'redirection',
  '<': 'redirection',
  '>>': 'redirection',
};
/** The tokens that ash names in errors. It calls all others `word`. */
const named = /^(?:[&|;()]+|then|do|done|fi|else|elif|\}|esac|if|while|until|for|case|\{|!|in|function)$/;

/**
 * Formats a syntax error as BusyBox does. `token` is '' at the end of the script, an unclosed quote, or the unexpected
 * token.
 */
export function ashText({ token, expected }: SyntaxProblem): string {
  if (token === '`') return 'syntax error: EOF in backquote substitution';
  if (token === '"' || token === "'") return 'syntax error: unterminated quoted string';
  if (expected === '}}') return token === '' ? "syntax error: missing '}'" : 'syntax error: bad substitution';
  if (expected === '))') return "syntax error: missing '))'";
  if (expected === 'for') return 'syntax error: bad for loop variable';
  const expecting = expected === undefined ? '' : ` (expecting "${expected}")`;
  return `syntax error: unexpected ${special[token] ?? (named.test(token) ? `"${token}"` : 'word')}${expecting}`;
}

/** Formats a syntax error as bash does. */
export function bashText({ token, unsupported }: SyntaxProblem): string {
  if (unsupported !== undefined) return `Kubeglass does not support ${unsupported}`;
  if (token === '') return 'syntax error: unexpected end of file';
  if (token === '"' || token === "'" || token === '`')
    return `unexpected EOF while looking for matching \`${token === '`' ? '`' : token}'`;
  return `syntax error near unexpected token \`${token === '\n' ? 'newline' : token}'`;
}

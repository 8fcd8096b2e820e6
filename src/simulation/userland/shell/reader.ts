import { unescaped } from './escapes.ts';
import { type List, type Parameter, type Part, SyntaxProblem, type Word } from './syntax.ts';

export type Token =
  /** `plain` is the word's text if nothing in it is quoted or expanded. Only then can it be a keyword. */
  | { readonly kind: 'word'; readonly word: Word; readonly plain: string | undefined; readonly start: number }
  | { readonly kind: 'operator'; readonly text: string; readonly start: number; readonly descriptor?: number }
  | { readonly kind: 'end'; readonly start: number };

/** Longer operators come first. */
const operators = [
  ...['<<<', '<<-', '&>>', ';;&'],
  ...['&&', '||', ';;', ';&', '&>', '|&', '>>', '<<', '<&', '>&', '<>', '>|'],
  ...['&', '|', ';', '<', '>', '(', ')', '\n'],
];
/** Whether a character ends an unquoted word. */
const isEnd = (character: string | undefined): boolean =>
  character === undefined || ' \t\r\n;&|<>()'.includes(character);

interface HereDocument {
  readonly end: string;
  readonly literal: boolean;
  readonly stripsTabs: boolean;
  readonly parts: Part[];
}

/** Parses the commands inside a word, from an offset up to the closing `)`. Returns them with the offset after it. */
export type ReadCommands = (
  text: string,
  at: number,
  line: number,
  isBash: boolean,
) => { readonly body: List; readonly at: number };

/** Tokenizes a script one token at a time, because a character's meaning depends on the surrounding command. */
export class Reader {
  at: number;
  readonly text: string;
  private readonly commands: ReadCommands;
  private readonly firstLine: number;
  /** Allows bash-only syntax: arrays, `<<<`, `<(…)`, `((…))`. */
  readonly isBash: boolean;
  private readonly start: number;
  /** Here-documents whose bodies haven't been read yet. */
  private documents: HereDocument[] = [];

  constructor(text: string, commands: ReadCommands, isBash: boolean, at = 0, firstLine = 1) {
    this.text = text;
    this.commands = commands;
    this.at = this.start = at;
    this.firstLine = firstLine;
    this.isBash = isBash;
  }

  /** Computed on demand, because few callers need line numbers. */
  lineOf(at: number): number {
    let line = this.firstLine;
    for (let i = this.text.indexOf('\n', this.start); i >= 0 && i < at; i = this.text.indexOf('\n', i + 1)) line++;
    return line;
  }

  problem(token: string, expected?: string, at = this.at): SyntaxProblem {
    const problem = new SyntaxProblem(token, this.lineOf(at), expected);
    if (token === '(' && /[?*+@!]/.test(this.text[at - 1] ?? ''))
      problem.unsupported = `extglob patterns such as ${this.text[at - 1]}(...)`;
    return problem;
  }

  next(): Token {
    this.blanks();
    const start = this.at;
    if (start >= this.text.length) {
      if (this.documents.length > 0) this.readDocuments();
      return { kind: 'end', start };
    }
    const number = /^\d+(?=[<>])/.exec(this.text.slice(start, start + 4));
    if (number) this.at += number[0].length;
    const operator = operators.find((one) => this.text.startsWith(one, this.at));
    if (operator === undefined) return this.wordToken(start);
    if (this.isBash && operator === '<' && this.text[this.at + 1] === '(') return this.wordToken(start);
    this.at += operator.length;
    if (operator === '\n' && this.documents.length > 0) this.readDocuments();
    return { kind: 'operator', text: operator, start, ...(number ? { descriptor: Number(number[0]) } : {}) };
  }

  /** Skips spaces, comments and line continuations. */
  private blanks(): void {
    for (;;) {
      const character = this.text[this.at];
      if (character === ' ' || character === '\t' || character === '\r') this.at++;
      else if (character === '\\' && this.text[this.at + 1] === '\n') this.at += 2;
      else if (character === '#') {
        const end = this.text.indexOf('\n', this.at);
        this.at = end < 0 ? this.text.length : end;
      } else return;
    }
  }

  private wordToken(start: number): Token {
    const word = this.word(isEnd);
    const [only] = word;
    const plain = word.length === 1 && only.kind === 'text' && !only.quoted ? only.text : undefined;
    return { kind: 'word', word, plain, start };
  }

  /** One word, up to a character that ends it. */
  word(ends: (character: string | undefined) => boolean): Word {
    const parts = new Parts();
    const { text } = this;
    for (;;) {
      const character = text[this.at];
      if (this.isBash && character === '<' && text[this.at + 1] === '(' && parts.isEmpty) this.process(parts);
      else if (ends(character)) return parts.done();
      else if (character === undefined) return parts.done();
      else if (character === "'") parts.add(this.singleQuoted(), true);
      else if (character === '"') this.doubleQuoted(parts);
      else if (character === '\\') {
        if (text[this.at + 1] !== '\n') parts.add(text[this.at + 1] ?? '\\', true);
        this.at += 2;
      } else if (character === '$' && text[this.at + 1] === "'") parts.add(this.ansiQuoted(), true);
      else if (character === '$' && text[this.at + 1] === '"') this.at++;
      else if (character === '$' || character === '`') this.expansion(parts, false);
      else {
        parts.add(character, false);
        this.at++;
      }
    }
  }

  private process(parts: Parts): void {
    const { body, at } = this.commands(this.text, this.at + 2, this.lineOf(this.at), this.isBash);
    this.at = at;
    parts.push({ kind: 'process', body, quoted: true });
  }

  private singleQuoted(): string {
    const end = this.text.indexOf("'", this.at + 1);
    if (end < 0) throw new SyntaxProblem("'", this.lineOf(this.at), undefined, true);
    const inside = this.text.slice(this.at + 1, end);
    this.at = end + 1;
    return inside;
  }

  /** `$'a\tb'`. */
  private ansiQuoted(): string {
    let end = this.at + 2;
    while (this.text[end] !== "'") {
      if (end >= this.text.length) throw new SyntaxProblem("'", this.lineOf(this.at), undefined, true);
      end += this.text[end] === '\\' ? 2 : 1;
    }
    const inside = this.text.slice(this.at + 2, end);
    this.at = end + 1;
    return unescaped(inside).replace(/\\(['"])/g, '$1');
  }

  private doubleQuoted(parts: Parts): void {
    const from = this.at++;
    parts.add('', true);
    while (this.text[this.at] !== '"') {
      if (this.at >= this.text.length) throw new SyntaxProblem('"', this.lineOf(from), undefined, true);
      this.quotedCharacter(parts, /["\\$`\n]/);
    }
    this.at++;
  }

  /** Reads one character or expansion inside double quotes. */
  private quotedCharacter(parts: Parts, escapable: RegExp): void {
    const character = this.text[this.at];
    const next = this.text[this.at + 1];
    if (character === '\\' && next !== undefined && escapable.test(next)) {
      if (next !== '\n') parts.add(next, true);
      this.at += 2;
    } else if (character === '$' || character === '`') this.expansion(parts, true);
    else {
      parts.add(character, true);
      this.at++;
    }
  }

  /** Reads a here-document's body, which is treated like double-quoted text except that quotes are literal. */
  quotedText(): Word {
    const parts = new Parts();
    parts.add('', true);
    while (this.at < this.text.length) this.quotedCharacter(parts, /[\\$`\n]/);
    return parts.done();
  }

  /** Reads an arithmetic expression up to its closing `))` or `]`. Variable names in it need no `$`. */
  expression(close: string): Word {
    const parts = new Parts();
    const from = this.at;
    for (let depth = 0; ;) {
      const character = this.text[this.at];
      if (character === undefined) throw new SyntaxProblem('', this.lineOf(from), close, true);
      if (depth === 0 && this.text.startsWith(close, this.at)) break;
      if (character === '(' || character === '[') depth++;
      if (character === ')' || character === ']') depth--;
      if (character === '"') this.at++;
      else this.quotedCharacter(parts, /[$`\n]/);
    }
    this.at += close.length;
    return parts.done();
  }

  private expansion(parts: Parts, quoted: boolean): void {
    const { text, at } = this;
    if (text[at] === '`') return this.backquoted(parts, quoted);
    const next = text[at + 1] ?? '';
    if (text.startsWith('((', at + 1) && this.isArithmetic(at + 3)) {
      this.at = at + 3;
      parts.push({ kind: 'arithmetic', expression: this.expression('))'), quoted });
    } else if (next === '(') {
      const { body, at: end } = this.commands(text, at + 2, this.lineOf(at), this.isBash);
      this.at = end;
      parts.push({ kind: 'command', body, quoted });
    } else if (next === '{') {
      this.at = at + 2;
      parts.push(this.braced(quoted));
    } else {
      const [name] = /^(?:[A-Za-z_]\w*|[0-9?$#@*!-])/.exec(text.slice(at + 1, at + 256)) ?? [''];
      this.at = at + 1 + name.length;
      if (name === '') parts.add('$', quoted);
      else parts.push({ kind: 'parameter', name, quoted });
    }
  }

  /** Distinguishes `$((1 + 2))` from `$((subshell); other)`. */
  private isArithmetic(from: number): boolean {
    let depth = 0;
    for (let i = from; i < this.text.length; i++) {
      if (this.text[i] === '(') depth++;
      else if (this.text[i] === ')' && depth-- === 0) return this.text[i + 1] === ')';
    }
    return true;
  }

  private backquoted(parts: Parts, quoted: boolean): void {
    let end = this.at + 1;
    while (this.text[end] !== '`') {
      if (end >= this.text.length) throw new SyntaxProblem('`', this.lineOf(this.at), undefined, true);
      end += this.text[end] === '\\' ? 2 : 1;
    }
    const inside = this.text.slice(this.at + 1, end).replace(quoted ? /\\([\\$`"])/g : /\\([\\$`])/g, '$1');
    const { body } = this.commands(`${inside}\n)`, 0, this.lineOf(this.at), this.isBash);
    this.at = end + 1;
    parts.push({ kind: 'command', body, quoted });
  }

  /** Reads the contents of `${…}`. */
  private braced(quoted: boolean): Parameter {
    const { text } = this;
    const rest = text.slice(this.at, this.at + 256);
    const [, prefix = ''] = /^([#!])(?=[A-Za-z_0-9@*?$!-])(?!-[^}]|\?[^}])/.exec(rest) ?? [];
    this.at += prefix.length;
    const [name] = /^(?:[A-Za-z_]\w*|\d+|[?$#@*!-])/.exec(text.slice(this.at, this.at + 256)) ?? [''];
    if (name === '') throw new SyntaxProblem(text[this.at] ?? '', this.lineOf(this.at), '}}');
    this.at += name.length;
    const index = text[this.at] === '[' ? (this.at++, this.expression(']')) : undefined;
    const [operator = ''] =
      /^(?::[-=?+]|[-=?+]|##?|%%?|\/[/#%]?|:|\^\^?|,,?|@[A-Za-z]|[@*])/.exec(text.slice(this.at, this.at + 3)) ?? [];
    this.at += operator.length;
    const operands = operator === '' ? [] : this.operands(operator, quoted);
    if (text[this.at] !== '}') throw new SyntaxProblem(text[this.at] ?? '', this.lineOf(this.at), '}}');
    this.at++;
    return {
      kind: 'parameter',
      name,
      quoted,
      ...(index ? { index } : {}),
      ...(prefix === '' ? {} : { prefix: prefix as '#' | '!' }),
      ...(operator === '' ? {} : { operator, operands }),
    };
  }

  private operands(operator: string, quoted: boolean): Word[] {
    const separator = operator === ':' ? ':' : operator.startsWith('/') ? '/' : '';
    // The quotes around `"${name%pattern}"` don't make the pattern literal.
    const isWord = quoted && /^:?[-=?+]/.test(operator);
    const first = this.operand(separator, isWord);
    if (separator === '' || this.text[this.at] !== separator) return [first];
    this.at++;
    return [first, this.operand('', isWord)];
  }

  private operand(separator: string, quoted: boolean): Word {
    const ends = (character: string | undefined): boolean =>
      character === '}' || character === undefined || character === separator;
    if (!quoted) return this.word(ends);
    const parts = new Parts();
    for (; !ends(this.text[this.at]);) {
      if (this.text[this.at] === '"') this.doubleQuoted(parts);
      else this.quotedCharacter(parts, /["\\$`\n}/]/);
    }
    return parts.done();
  }

  /** Reads the delimiter after `<<`. The returned word gets its body when the line ends. */
  hereDocument(stripsTabs: boolean): Word {
    this.blanks();
    const from = this.at;
    const word = this.word(isEnd);
    if (word.length === 0) throw this.problem(this.text[this.at] ?? '');
    const parts: Part[] = [];
    const literal = /['"\\]/.test(this.text.slice(from, this.at));
    this.documents.push({
      end: word.map((part) => ('text' in part ? part.text : '')).join(''),
      literal,
      stripsTabs,
      parts,
    });
    return parts;
  }

  private readDocuments(): void {
    const documents = this.documents;
    this.documents = [];
    for (const document of documents) this.readDocument(document);
  }

  private readDocument({ end, literal, stripsTabs, parts }: HereDocument): void {
    let content = '';
    for (;;) {
      if (this.at >= this.text.length) {
        const problem = new SyntaxProblem('', this.lineOf(this.at), end, true);
        problem.document = end;
        throw problem;
      }
      const newline = this.text.indexOf('\n', this.at);
      const line = this.text.slice(this.at, newline < 0 ? undefined : newline);
      const shown = stripsTabs ? line.replace(/^\t+/, '') : line;
      this.at = newline < 0 ? this.text.length : newline + 1;
      if (shown === end) break;
      content += `${shown}\n`;
    }
    if (literal) parts.push({ kind: 'text', text: content, quoted: true });
    else parts.push(...new Reader(content, this.commands, this.isBash).quotedText());
  }
}

/** Collects the parts of a word, merging adjacent characters into one text part. */
class Parts {
  private readonly parts: Part[] = [];
  private text = '';
  private quoted = false;
  private isOpen = false;

  get isEmpty(): boolean {
    return !this.isOpen && this.parts.length === 0;
  }

  add(text: string, quoted: boolean): void {
    if (this.isOpen && this.quoted !== quoted) this.close();
    this.text += text;
    this.quoted = quoted;
    this.isOpen = true;
  }

  push(part: Part): void {
    this.close();
    this.parts.push(part);
  }

  done(): Word {
    this.close();
    return this.parts;
  }

  private close(): void {
    if (this.isOpen) this.parts.push({ kind: 'text', text: this.text, quoted: this.quoted });
    this.text = '';
    this.isOpen = false;
  }
}

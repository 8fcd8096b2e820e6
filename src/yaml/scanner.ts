import { blockText } from './block-text.ts';
import { Cursor, END, isBreak, isGap } from './cursor.ts';
import { YamlError } from './error.ts';
import { anchorName, directive, tagName } from './marks.ts';
import { plainText } from './plain-text.ts';
import { quotedText } from './quoted-text.ts';
import type { Token, TokenKind } from './tokens.ts';

/** A possible simple key: a token that becomes a key if a colon follows on the same line. */
interface Candidate {
  /** The token's index, or NONE if there is no candidate. */
  number: number;
  offset: number;
  line: number;
  column: number;
  /** Whether only a key is allowed at its position. */
  required: boolean;
}

const NONE = -1;
const noCandidate = (): Candidate => ({ number: NONE, offset: 0, line: 0, column: 0, required: false });

/** The maximum distance from the start of a key to its colon. */
const LONGEST_KEY = 1024;
/** goyaml allows 10,000 levels, which would overflow a browser's stack. */
const MAX_DEPTH = 1000;

/**
 * Tokenizes a text lazily, so that errors after the end of a document aren't reported. It implements YAML 1.1 with
 * goyaml's deviations and messages (sigs.k8s.io/yaml v1.4, goyaml.v2 scannerc.go).
 */
export class Scanner {
  readonly #cursor: Cursor;
  /**
   * Tokens that haven't been consumed yet. A key is recognized only at its colon, so tokens may be inserted before it.
   */
  readonly #ready: Token[] = [];
  #taken = 0;
  /** The columns of the enclosing block collections. */
  readonly #indents: number[] = [];
  #indent = -1;
  /** One candidate for each enclosing flow collection, and one for the block context. */
  readonly #candidates: Candidate[] = [noCandidate()];
  #keyAllowed = true;
  #ended = false;

  constructor(text: string) {
    this.#cursor = new Cursor(text);
  }

  peek(): Token {
    while (this.#needsMore()) this.#scan();
    return this.#ready[0]!;
  }

  next(): Token {
    const token = this.peek();
    if (token.kind !== 'end') {
      this.#ready.shift();
      this.#taken++;
    }
    return token;
  }

  get #inFlow(): boolean {
    return this.#candidates.length > 1;
  }

  #needsMore(): boolean {
    if (this.#ready.length === 0) return true;
    for (const candidate of this.#candidates) if (candidate.number === this.#taken) return this.#isAlive(candidate);
    return false;
  }

  /** Whether a colon here would still make the candidate a key. */
  #isAlive(candidate: Candidate): boolean {
    if (candidate.number === NONE) return false;
    const { line, offset } = this.#cursor;
    if (!this.#ended && candidate.line === line && candidate.offset + LONGEST_KEY >= offset) return true;
    this.#drop(candidate);
    return false;
  }

  #drop(candidate = this.#candidates.at(-1)!): void {
    if (candidate.number === NONE) return;
    if (candidate.required) this.#cursor.fail("could not find expected ':'", candidate.offset);
    candidate.number = NONE;
  }

  #mayBeKey(): void {
    if (!this.#keyAllowed) return;
    this.#drop();
    const { offset, line, column } = this.#cursor;
    const candidate = this.#candidates.at(-1)!;
    candidate.number = this.#taken + this.#ready.length;
    candidate.offset = offset;
    candidate.line = line;
    candidate.column = column;
    candidate.required = !this.#inFlow && this.#indent === column;
  }

  #scan(): void {
    const cursor = this.#cursor;
    this.#toNextToken();
    this.#closeBlocks(cursor.column);
    if (cursor.code() === END) return this.#end();
    if (cursor.column === 0 && cursor.is('%')) return this.#directive();
    if (cursor.atDocumentMark()) return this.#documentMark();
    const char = cursor.text[cursor.offset]!;
    const next = cursor.code(1);
    if (char === '[' || char === '{') return this.#openFlow(char);
    if (char === ']' || char === '}') return this.#closeFlow(char);
    if (char === ',') return this.#comma();
    if (char === '-' && isGap(next)) return this.#entry();
    if (char === '?' && (this.#inFlow || isGap(next))) return this.#key();
    if (char === ':' && (this.#inFlow || isGap(next))) return this.#value();
    if (char === '*' || char === '&' || char === '!') return this.#mark(char);
    if ((char === '|' || char === '>') && !this.#inFlow) return this.#block();
    if (char === '"' || char === "'") return this.#quoted();
    if (/[-?:,[\]{}#&*!|>'"%@`]/.test(char) && !(char === '-' || (/[?:]/.test(char) && !this.#inFlow)))
      cursor.fail('found character that cannot start any token');
    this.#plain();
  }

  #toNextToken(): void {
    const cursor = this.#cursor;
    for (;;) {
      while (cursor.is(' ') || (cursor.is('\t') && (this.#inFlow || !this.#keyAllowed))) cursor.skip();
      if (cursor.is('#')) while (!isBreak(cursor.code()) && cursor.code() !== END) cursor.skip();
      if (!isBreak(cursor.code())) break;
      cursor.skipBreak();
      if (!this.#inFlow) this.#keyAllowed = true;
    }
    if (cursor.is('\t')) cursor.fail('found character that cannot start any token');
  }

  #add(kind: TokenKind, start: number, text = '', plain = false, end = this.#cursor.offset, handle = ''): void {
    this.#ready.push({ kind, start, end, text, plain, handle });
  }

  /** Consumes an indicator of `length` characters as one token. */
  #sign(kind: TokenKind, length = 1): void {
    const start = this.#cursor.offset;
    this.#cursor.skip(length);
    this.#add(kind, start);
  }

  /** Inserts a zero-length token before other pending tokens. */
  #insert(kind: TokenKind, offset: number, number: number): void {
    const token: Token = { kind, start: offset, end: offset, text: '', plain: false, handle: '' };
    this.#ready.splice(number - this.#taken, 0, token);
  }

  /** Starts a block collection if this column is indented further than the enclosing one. */
  #openBlock(kind: 'block-sequence' | 'block-mapping'): void {
    if (this.#opensBlock(this.#cursor.column)) this.#add(kind, this.#cursor.offset);
  }

  #opensBlock(column: number): boolean {
    if (this.#inFlow || this.#indent >= column) return false;
    this.#indents.push(this.#indent);
    this.#indent = column;
    if (this.#indents.length > MAX_DEPTH) this.#tooDeep();
    return true;
  }

  #closeBlocks(column: number): void {
    if (this.#inFlow) return;
    while (this.#indent > column) {
      this.#add('block-end', this.#cursor.offset);
      this.#indent = this.#indents.pop()!;
    }
  }

  #tooDeep(): never {
    return this.#cursor.fail(`exceeded max depth of ${MAX_DEPTH}`);
  }

  #end(): void {
    this.#closeBlocks(-1);
    this.#drop();
    this.#add('end', this.#cursor.offset);
    if (this.#cursor.column > 0) this.#cursor.endLine();
    this.#ended = true;
  }

  #directive(): void {
    this.#closeBlocks(-1);
    this.#drop();
    this.#keyAllowed = false;
    const start = this.#cursor.offset;
    this.#add('directive', start, directive(this.#cursor).join(' '));
  }

  #documentMark(): void {
    this.#closeBlocks(-1);
    this.#drop();
    this.#keyAllowed = false;
    this.#sign(this.#cursor.is('-') ? 'document-start' : 'document-end', 3);
  }

  #openFlow(char: '[' | '{'): void {
    this.#mayBeKey();
    this.#candidates.push(noCandidate());
    if (this.#candidates.length > MAX_DEPTH) this.#tooDeep();
    this.#keyAllowed = true;
    this.#sign(char);
  }

  #closeFlow(char: ']' | '}'): void {
    this.#drop();
    if (this.#inFlow) this.#candidates.pop();
    this.#keyAllowed = false;
    this.#sign(char);
  }

  #comma(): void {
    this.#drop();
    this.#keyAllowed = true;
    this.#sign(',');
  }

  #entry(): void {
    if (!this.#inFlow) {
      if (!this.#keyAllowed) this.#misplaced('block sequence entries are');
      this.#openBlock('block-sequence');
    }
    this.#drop();
    this.#keyAllowed = true;
    this.#sign('-');
  }

  #key(): void {
    if (!this.#inFlow) {
      if (!this.#keyAllowed) this.#misplaced('mapping keys are');
      this.#openBlock('block-mapping');
    }
    this.#drop();
    this.#keyAllowed = !this.#inFlow;
    this.#sign('key');
  }

  #value(): void {
    const key = this.#candidates.at(-1)!;
    if (this.#isAlive(key)) {
      this.#insert('key', key.offset, key.number);
      if (this.#opensBlock(key.column)) this.#insert('block-mapping', key.offset, key.number);
      key.number = NONE;
      this.#keyAllowed = false;
    } else {
      if (!this.#inFlow) {
        if (!this.#keyAllowed) this.#misplaced('mapping values are');
        this.#openBlock('block-mapping');
      }
      this.#keyAllowed = !this.#inFlow;
    }
    this.#sign('value');
  }

  #misplaced(what: string): never {
    return this.#cursor.fail(`${what} not allowed in this context`);
  }

  #mark(char: '*' | '&' | '!'): void {
    this.#mayBeKey();
    this.#keyAllowed = false;
    const start = this.#cursor.offset;
    if (char === '!') {
      const { text, handle } = tagName(this.#cursor);
      this.#add('tag', start, text, false, this.#cursor.offset, handle);
    } else this.#add(char === '*' ? 'alias' : 'anchor', start, anchorName(this.#cursor));
  }

  #block(): void {
    this.#drop();
    this.#keyAllowed = true;
    const start = this.#cursor.offset;
    const { text, end } = blockText(this.#cursor, this.#indent);
    this.#add('scalar', start, text, false, end);
  }

  #quoted(): void {
    this.#mayBeKey();
    this.#keyAllowed = false;
    const start = this.#cursor.offset;
    this.#add('scalar', start, quotedText(this.#cursor));
  }

  #plain(): void {
    this.#mayBeKey();
    const start = this.#cursor.offset;
    const { text, end, endedLine } = plainText(this.#cursor, this.#indent + 1, this.#inFlow);
    this.#keyAllowed = endedLine;
    this.#add('scalar', start, text, true, end);
  }
}

/** Characters that YAML doesn't allow. */
const control = /[^\t\n\r\x20-\x7e\x85\xa0-\ufffd]/;

/** Throws if a text contains characters that YAML doesn't allow. Source: goyaml.v2 readerc.go. */
export function refuseControls(text: string): void {
  const at = text.search(control);
  if (at >= 0) throw new YamlError('control characters are not allowed', at);
}

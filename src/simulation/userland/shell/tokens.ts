import type { Reader, Token } from './reader.ts';
import type { SyntaxProblem } from './syntax.ts';

/** A script's token stream, with one token of lookahead. */
export class Tokens {
  protected readonly reader: Reader;
  private ahead: Token | undefined;

  constructor(reader: Reader) {
    this.reader = reader;
  }

  /** Peeks at the next token. */
  protected get token(): Token {
    return (this.ahead ??= this.reader.next());
  }

  protected skip(): void {
    this.ahead = undefined;
  }

  /** Discards the lookahead, so that the reader can reread from that token in another mode. */
  protected rewind(): Reader {
    if (this.ahead) this.reader.at = this.ahead.start;
    this.ahead = undefined;
    return this.reader;
  }

  /** Returns a syntax error for the current token. */
  protected problem(expected?: string): SyntaxProblem {
    const { token } = this;
    const text =
      token.kind === 'end'
        ? ''
        : token.kind === 'operator'
          ? token.text
          : this.reader.text.slice(token.start, this.reader.at);
    return this.reader.problem(text, expected, token.start);
  }

  protected isAtEnd(): boolean {
    return this.token.kind === 'end';
  }

  close(operator: string): void {
    if (!this.takes(operator)) throw this.problem(operator);
  }

  protected lineEnds(): void {
    while (this.takes('\n'));
  }

  protected isOperator(text: string): boolean {
    return this.token.kind === 'operator' && this.token.text === text;
  }

  protected takes(operator: string): boolean {
    if (!this.isOperator(operator)) return false;
    this.skip();
    return true;
  }

  protected takesWord(word: string): boolean {
    if (this.token.kind !== 'word' || this.token.plain !== word) return false;
    this.skip();
    return true;
  }

  protected expect(word: string): void {
    if (!this.takesWord(word)) throw this.problem(word);
  }
}

import type { Reader } from './reader.ts';
import type { Condition, Word } from './syntax.ts';

const isSpace = (character: string | undefined): boolean =>
  character === undefined || character === ' ' || character === '\t' || character === '\n';

/** Parses the expression between `[[` and `]]`. Source: bash(1), Compound Commands. */
export class ConditionParser {
  private readonly reader: Reader;

  constructor(reader: Reader) {
    this.reader = reader;
  }

  parse(): Condition {
    const condition = this.either();
    if (!this.takes(']]')) throw this.reader.problem(this.reader.text[this.reader.at] ?? '', ']]');
    return condition;
  }

  private spaces(): void {
    while (this.reader.at < this.reader.text.length && isSpace(this.reader.text[this.reader.at])) this.reader.at++;
  }

  private takes(text: string): boolean {
    this.spaces();
    const { reader } = this;
    if (!reader.text.startsWith(text, reader.at)) return false;
    if (text === ']]' && !/^(?:[\s;&|)]|$)/.test(reader.text.slice(reader.at + 2, reader.at + 3))) return false;
    if (text === '!' && !isSpace(reader.text[reader.at + 1])) return false;
    reader.at += text.length;
    return true;
  }

  private either(): Condition {
    let left = this.all();
    while (this.takes('||')) left = { kind: 'or', left, right: this.all() };
    return left;
  }

  private all(): Condition {
    let left = this.one();
    while (this.takes('&&')) left = { kind: 'and', left, right: this.one() };
    return left;
  }

  private one(): Condition {
    if (this.takes('!')) return { kind: 'not', inner: this.one() };
    if (this.takes('(')) {
      const inner = this.either();
      if (!this.takes(')')) throw this.reader.problem(this.reader.text[this.reader.at] ?? '', ')');
      return inner;
    }
    const first = this.word(false);
    const [part] = first;
    const isUnary = part?.kind === 'text' && !part.quoted && first.length === 1 && /^-[a-zA-Z]$/.test(part.text);
    if (isUnary && !this.isDone()) return { kind: 'test', operator: part.text, words: [this.word(false)] };
    if (this.isDone()) return { kind: 'test', operator: '-n', words: [first] };
    const [operator] = /^(?:=~|==?|!=|<|>|-[a-z]{2})/.exec(
      this.reader.text.slice(this.reader.at, this.reader.at + 3),
    ) ?? [''];
    if (operator === '') throw this.reader.problem(this.reader.text[this.reader.at] ?? '');
    this.reader.at += operator.length;
    return { kind: 'test', operator, words: [first, this.word(operator === '=~')] };
  }

  private isDone(): boolean {
    this.spaces();
    const { text, at } = this.reader;
    return at >= text.length || /^(?:\]\]|&&|\|\||\))/.test(text.slice(at, at + 2));
  }

  private word(isExpression: boolean): Word {
    this.spaces();
    const { reader } = this;
    let depth = 0;
    const word = reader.word((character) => {
      if (isSpace(character)) return depth === 0 || character === undefined;
      if (!isExpression) return /[&|()<>;]/.test(character!);
      if (character === '(') depth++;
      else if (character === ')' && depth-- === 0) return true;
      return false;
    });
    if (word.length === 0) throw reader.problem(reader.text[reader.at] ?? '');
    return word;
  }
}

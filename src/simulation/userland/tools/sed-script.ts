import type { SafeRegExp } from '../../apimachinery/regexp/safe-regexp.ts';
import { expressionOf } from './expression.ts';

/** Which lines a command is for. */
export type Address =
  | { readonly kind: 'line'; readonly number: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'pattern'; readonly expression: SafeRegExp | undefined }
  /** `first~step`. */
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  /** `+N` as the second address of a range. */
  | { readonly kind: 'more'; readonly count: number };

export interface SedCommand {
  readonly name: string;
  readonly from?: Address;
  readonly to?: Address;
  readonly isNot: boolean;
  /** The text of `a`, `i` and `c`, a label, or a file name. */
  readonly text: string;
  /** For `{`, the index of the matching `}`. */
  end?: number;
  readonly change?: Substitution;
  readonly letters?: ReadonlyMap<string, string>;
}

export interface Substitution {
  /** Undefined means the last regex that was used. */
  readonly expression: SafeRegExp | undefined;
  /** The replacement as literal strings and group numbers. 0 is the whole match. */
  readonly parts: readonly (string | number)[];
  /** The number of the first match to replace. */
  readonly first: number;
  readonly all: boolean;
  readonly prints: boolean;
}

/**
 * Parses a sed script. Throws an error message (a string) if it's invalid. Source: POSIX 2017, sed; busybox 1.36
 * editors/sed.c (behavior only).
 */
export class SedScript {
  readonly commands: SedCommand[] = [];
  private at = 0;
  private readonly open: number[] = [];
  private readonly text: string;
  private readonly isExtended: boolean;
  private readonly trimsText: boolean;

  constructor(text: string, isExtended: boolean, trimsText = false) {
    this.trimsText = trimsText;
    this.text = text;
    this.isExtended = isExtended;
    for (this.skip(/[\s;]/); this.at < text.length; this.skip(/[\s;]/)) this.command();
    if (this.open.length > 0) throw 'unmatched {';
  }

  private skip(what: RegExp): void {
    while (this.at < this.text.length && what.test(this.text[this.at])) this.at++;
  }

  private command(): void {
    if (this.text[this.at] === '#') return void this.rest();
    const from = this.address();
    let to: Address | undefined;
    if (from && this.text[this.at] === ',') {
      this.at++;
      this.skip(/\s/);
      to = this.address();
      if (!to) throw "unexpected ','";
    }
    this.skip(/\s/);
    const isNot = this.text[this.at] === '!';
    if (isNot) this.at++;
    this.skip(/\s/);
    const name = this.text[this.at++];
    if (name === undefined) throw 'missing command';
    const common = { name, isNot, text: '', ...(from ? { from } : {}), ...(to ? { to } : {}) };
    this.commands.push({ ...common, ...this.argumentsOf(name) });
  }

  private argumentsOf(name: string): Partial<SedCommand> {
    if ('dDpPnNqQhHgGx=l'.includes(name)) {
      this.skip(/[ \t\d]/);
      if (this.at < this.text.length && !/[;\n}#]/.test(this.text[this.at])) throw 'extra characters after command';
      return {};
    }
    switch (name) {
      case '{':
        this.open.push(this.commands.length);
        return {};
      case '}': {
        const begin = this.open.pop();
        if (begin === undefined) throw "unexpected '}'";
        this.commands[begin].end = this.commands.length;
        return {};
      }
      case 's':
        return { change: this.substitution() };
      case 'y':
        return { letters: this.letters() };
      case 'a':
      case 'i':
      case 'c':
        return { text: this.lines() };
      case 'r':
      case 'w':
        return { text: this.rest().trim() };
      case ':':
      case 'b':
      case 't':
      case 'T':
        return { text: this.until(/[;\n}]/).trim() };
      default:
        throw `unsupported command ${name}`;
    }
  }

  private until(end: RegExp): string {
    const from = this.at;
    while (this.at < this.text.length && !end.test(this.text[this.at])) this.at++;
    return this.text.slice(from, this.at);
  }

  private rest(): string {
    return this.until(/\n/);
  }

  /** `a text`, and `a\` with the text after it or in the next lines. Spaces after the backslash are kept. */
  private lines(): string {
    this.skip(/[ \t]/);
    if (this.text[this.at] === '\\') {
      this.at++;
      if (this.trimsText) this.skip(/[ \t]/);
      if (this.text[this.at] === '\n') this.at++;
    }
    let text = '';
    while (this.at < this.text.length && this.text[this.at] !== '\n') {
      const isEscaped = this.text[this.at] === '\\' && this.at + 1 < this.text.length;
      if (isEscaped) this.at++;
      const letter = this.text[this.at++];
      text += isEscaped && !this.trimsText ? ({ n: '\n', t: '\t' }[letter] ?? letter) : letter;
    }
    return `${text}\n`;
  }

  private address(): Address | undefined {
    const [number, first, , step] = /^(\d+)(~(\d+))?/.exec(this.text.slice(this.at, this.at + 32)) ?? [];
    if (number !== undefined) {
      this.at += number.length;
      return step === undefined
        ? { kind: 'line', number: Number(first) }
        : { kind: 'step', first: Number(first), step: Number(step) };
    }
    const character = this.text[this.at];
    if (character === '$') return (this.at++, { kind: 'last' });
    if (character === '+') return (this.at++, { kind: 'more', count: Number(this.until(/\D/)) });
    if (character !== '/' && character !== '\\') return undefined;
    if (character === '\\') this.at++;
    const pattern = this.delimited(this.text[this.at++]);
    const ignoresCase = this.text[this.at] === 'I';
    if (ignoresCase) this.at++;
    return { kind: 'pattern', expression: this.expression(pattern, ignoresCase) };
  }

  private expression(pattern: string, ignoresCase: boolean): SafeRegExp | undefined {
    if (pattern === '') return undefined;
    const expression = expressionOf(pattern, this.isExtended, ignoresCase);
    if (!expression) throw 'bad regex';
    return expression;
  }

  /** Reads up to a delimiter that isn't escaped or inside a bracket expression. */
  private delimited(delimiter: string): string {
    let text = '';
    let inBracket = false;
    for (; this.text[this.at] !== delimiter || inBracket; this.at++) {
      const character = this.text[this.at];
      if (character === undefined || (character === '\n' && delimiter !== '\n' && this.at >= this.text.length))
        throw 'unterminated s';
      if (character === '\\') {
        const next = this.text[++this.at];
        text += next === delimiter ? next : next === 'n' ? '\\n' : `\\${next ?? ''}`;
        continue;
      }
      if (character === '[' && !inBracket && this.text.indexOf(']', this.at + 2) > 0) inBracket = true;
      else if (character === ']' && inBracket && !/\[\^?$/.test(text)) inBracket = false;
      text += character;
    }
    this.at++;
    return text;
  }

  private substitution(): Substitution {
    const delimiter = this.text[this.at++];
    const pattern = this.delimited(delimiter);
    const replacement = this.replacement(delimiter);
    const flags = this.until(/[\s;}]/);
    if (flags.includes('e')) throw 'Kubeglass does not support the e option to s';
    if (/[^gpiI\d]/.test(flags)) throw 'unknown option to s';
    return {
      expression: this.expression(pattern, /i/i.test(flags)),
      parts: replacement,
      first: Number(/\d+/.exec(flags)?.[0] ?? 1),
      all: flags.includes('g'),
      prints: flags.includes('p'),
    };
  }

  private replacement(delimiter: string): Substitution['parts'] {
    const parts: (string | number)[] = [];
    let text = '';
    const push = (part: string | number): void => {
      if (text !== '') parts.push(text);
      text = '';
      if (part !== '') parts.push(part);
    };
    for (; this.text[this.at] !== delimiter; this.at++) {
      const character = this.text[this.at];
      if (character === undefined) throw 'unterminated s';
      if (character === '&') push(0);
      else if (character !== '\\') text += character;
      else {
        const next = this.text[++this.at] ?? '';
        if (/\d/.test(next)) push(Number(next));
        else text += next === 'n' ? '\n' : next === 't' ? '\t' : next;
      }
    }
    this.at++;
    push('');
    return parts;
  }

  private letters(): ReadonlyMap<string, string> {
    const delimiter = this.text[this.at++];
    const [from, to] = [this.delimited(delimiter), this.delimited(delimiter)].map((text) => text.replace(/\\n/g, '\n'));
    if (from.length !== to.length) throw 'strings for y command are different lengths';
    return new Map([...from].map((letter, i) => [letter, to[i]]));
  }
}

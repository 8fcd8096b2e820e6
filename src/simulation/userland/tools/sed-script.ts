import type { SafeRegExp } from '../../apimachinery/regexp/safe-regexp.ts';
import { parseRegExp } from '../../apimachinery/regexp/syntax.ts';
import { isLenient, refuse, reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { gnuExpressionOf } from './expression.ts';
import { characterOf, ESCAPE, type ReplacementPart } from './sed-replacement.ts';

/** Which lines a command is for. */
export type Address =
  | { readonly kind: 'line'; readonly number: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'pattern'; readonly expression: SafeRegExp | undefined }
  /** `first~step`. */
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  /** `+N` or `~N` as the second address of a range. */
  | { readonly kind: 'more' | 'multiple'; readonly count: number };

export interface SedCommand {
  readonly name: string;
  readonly from?: Address;
  readonly to?: Address;
  readonly isNot: boolean;
  /** The text of `a`, `i` and `c`, a label, the file of `r` and `R`, or the number after `q`, `Q` and `l`. */
  readonly text: string;
  /** The file that `w`, `W` or `s///w` writes to. */
  readonly file?: string;
  /** For `{`, the index of the matching `}`. */
  end?: number;
  readonly change?: Substitution;
  readonly letters?: ReadonlyMap<string, string>;
}

export interface Substitution {
  /** Undefined means the last regex that was used. */
  readonly expression: SafeRegExp | undefined;
  readonly parts: readonly ReplacementPart[];
  /** The number of the first match to replace. */
  readonly first: number;
  readonly all: boolean;
  readonly prints: boolean;
}

/**
 * Parses a sed script. Throws an error message (a string) if it's invalid. Source: POSIX 2017, sed; GNU sed 4.9
 * and busybox 1.36 (behavior only).
 */
export class SedScript {
  readonly commands: SedCommand[] = [];
  private at = 0;
  private readonly open: number[] = [];
  private readonly text: string;
  private readonly isExtended: boolean;
  private readonly trimsText: boolean;
  private readonly call: ToolCall;

  constructor(call: ToolCall, text: string, isExtended: boolean) {
    this.call = call;
    this.trimsText = call.world.leniency?.trimsSedText === true;
    this.text = text;
    this.isExtended = isExtended;
    for (this.skip(/[\s;]/); this.at < text.length; this.skip(/[\s;]/)) this.command();
    if (this.open.length > 0) throw 'unmatched {';
    const labels = new Set(this.commands.map((one) => one.name === ':' && one.text));
    for (const { name, text: label } of this.commands)
      if ('btT'.includes(name) && label !== '' && !labels.has(label))
        reject(call, `can't find label for jump to '${label}'`, call.world.isGnu ? 4 : 1);
  }

  private reject(problem: string): void {
    if (!isLenient(this.call)) throw problem;
  }

  private skip(what: RegExp): void {
    while (this.at < this.text.length && what.test(this.text[this.at])) this.at++;
  }

  private command(): void {
    if (this.text[this.at] === '#') return void this.rest();
    const from = this.address();
    let to: Address | undefined;
    this.skip(/[ \t]/);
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
    if (from && 'count' in from) this.reject('invalid usage of +N or ~N as first address');
    if (from?.kind === 'line' && from.number === 0 && to?.kind !== 'pattern') {
      if (name === 'r') refuse(this.call, '0r');
      this.reject('invalid usage of line address 0');
    }
    if (to && 'qQ'.includes(name)) this.reject('command only uses one address');
    if ('ev'.includes(name)) refuse(this.call, `with the ${name} command`);
    const common = { name, isNot, text: '', ...(from ? { from } : {}), ...(to ? { to } : {}) };
    this.commands.push({ ...common, ...this.argumentsOf(name) });
  }

  private argumentsOf(name: string): Partial<SedCommand> {
    if ('dDpPnNqQhHgGx=lFz'.includes(name)) {
      const text = this.until(/[^ \t\d]/).trim();
      if (text !== '' && !'qQl'.includes(name)) this.reject('extra characters after command');
      if (this.at < this.text.length && !/[;\n}#]/.test(this.text[this.at])) throw 'extra characters after command';
      return { text };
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
        return this.substitution();
      case 'y':
        return { letters: this.letters() };
      case 'a':
      case 'i':
      case 'c':
        return { text: this.lines() };
      case 'r':
      case 'R':
        return { text: this.fileName() };
      case 'w':
      case 'W':
        return { file: this.fileName() };
      case ':':
      case 'b':
      case 't':
      case 'T':
        return { text: this.until(/[;\n}]/).trim() };
      default:
        throw this.call.world.isGnu ? `unknown command: \`${name}'` : `unsupported command ${name}`;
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

  private fileName(): string {
    const name = this.rest().trim();
    if (name === '') this.reject('missing filename in r/R/w/W commands');
    return name;
  }

  /** Reads an escape, starting at its backslash. */
  private escape(): string {
    const text = this.text.slice(this.at, this.at + 5).match(ESCAPE)?.[0] ?? '\\';
    this.at += text.length;
    return text;
  }

  private unescaped(escape: string): string {
    return characterOf(escape) ?? escape.slice(1);
  }

  /** `a text`, and `a\` with the text after it or in the next lines. Spaces after the backslash are kept. */
  private lines(): string {
    this.skip(/[ \t]/);
    if (this.at >= this.text.length) this.reject("expected \\ after `a', `c' or `i'");
    if (this.text[this.at] === '\\') {
      // `$a\` only adds a missing newline.
      if (++this.at === this.text.length) return '';
      if (this.trimsText) this.skip(/[ \t]/);
      if (this.text[this.at] === '\n') this.at++;
    }
    let text = '';
    while (this.at < this.text.length && this.text[this.at] !== '\n') {
      if (this.text[this.at] !== '\\') text += this.text[this.at++];
      else text += this.trimsText ? this.escape().slice(-1) : this.unescaped(this.escape());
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
    if (character === '~') return (this.at++, { kind: 'multiple', count: Number(this.until(/\D/)) });
    if (character !== '/' && character !== '\\') return undefined;
    if (character === '\\') this.at++;
    const pattern = this.delimited(this.text[this.at++]);
    return {
      kind: 'pattern',
      expression: this.expression(pattern, this.until(/[^IM]/)),
    };
  }

  private expression(pattern: string, flags: string): SafeRegExp | undefined {
    if (pattern === '') return undefined;
    const decoded = pattern.replace(ESCAPE, (escape) => characterOf(escape) ?? escape);
    const expression = gnuExpressionOf(decoded, this.isExtended, /i/i.test(flags), /m/i.test(flags));
    if (!expression) throw 'bad regex';
    return expression;
  }

  /** Reads up to a delimiter that isn't escaped or inside a bracket expression. */
  private delimited(delimiter: string, hasBrackets = true): string {
    let text = '';
    let [inBracket, bracketAt] = [false, 0];
    for (; this.text[this.at] !== delimiter || inBracket; this.at++) {
      const character = this.text[this.at];
      if (character === undefined || (character === '\n' && delimiter !== '\n' && this.at >= this.text.length))
        throw 'unterminated s';
      if (character === '\\' && !(inBracket && this.text[this.at + 1] === ']')) {
        const next = this.text[++this.at];
        text += next === delimiter ? next : next === 'n' ? '\\n' : `\\${next ?? ''}`;
        continue;
      }
      if (character === '[' && hasBrackets && !inBracket && this.text.indexOf(']', this.at + 2) > 0)
        [inBracket, bracketAt] = [true, text.length];
      else if (character === ']' && inBracket && !/^\[\^?$|.\[:\w+:$/.test(text.slice(bracketAt))) inBracket = false;
      text += character;
    }
    this.at++;
    return text;
  }

  private substitution(): Partial<SedCommand> {
    const delimiter = this.text[this.at++];
    const pattern = this.delimited(delimiter);
    const parts = this.replacement(delimiter);
    const flags = this.until(/[\n;}#w]/);
    if (flags.includes('e')) refuse(this.call, 's///e');
    if (/[^gpiImM\d\s]/.test(flags)) throw 'unknown option to s';
    if (/([gp]).*\1|\d\D+\d/.test(flags)) this.reject("multiple options of one kind to `s' command");
    const first = Number(/\d+/.exec(flags)?.[0] ?? 1);
    if (first === 0) this.reject("number option to `s' command may not be zero");
    const expression = this.expression(pattern, flags);
    for (const part of parts)
      if (typeof part === 'number' && expression && part > parseRegExp(expression.source).groupCount)
        this.reject(`invalid reference \\${part} on \`s' command's RHS`);
    const change = { expression, parts, first, all: flags.includes('g'), prints: flags.includes('p') };
    return this.text[this.at] === 'w' ? (this.at++, { change, file: this.fileName() }) : { change };
  }

  private replacement(delimiter: string): ReplacementPart[] {
    const parts: ReplacementPart[] = [];
    while (this.text[this.at] !== delimiter) {
      if (this.at >= this.text.length) throw 'unterminated s';
      const token = this.text[this.at] === '\\' ? this.escape() : this.text[this.at++];
      if (/^(&|\\\d)$/.test(token)) parts.push(Number(token.slice(1)));
      else if (/^\\[ULEul]$/.test(token)) parts.push({ conversion: token[1] });
      else {
        const before = typeof parts.at(-1) === 'string' ? (parts.pop() as string) : '';
        parts.push(before + (token.length > 1 ? this.unescaped(token) : token));
      }
    }
    this.at++;
    return parts;
  }

  private letters(): ReadonlyMap<string, string> {
    const delimiter = this.text[this.at++];
    const read = (): string[] => [
      ...this.delimited(delimiter, false).replace(ESCAPE, (escape) => this.unescaped(escape)),
    ];
    const [from, to] = [read(), read()];
    if (from.length !== to.length) throw 'strings for y command are different lengths';
    return new Map(from.map((letter, i) => [letter, to[i]]));
  }
}

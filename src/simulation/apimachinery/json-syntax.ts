import { quote } from './go-format.ts';

/** Parses JSON. Returns the value, or Go's error message if the text is invalid. */
export function readJson(text: string): { readonly value: unknown } | { readonly error: string } {
  try {
    return { value: JSON.parse(text) };
  } catch (error) {
    // The slower scanner runs only on invalid input.
    return { error: jsonSyntaxError(text) ?? (error as Error).message };
  }
}

/** Returns Go's error message for invalid JSON, or undefined if it's valid. Source: Go encoding/json, scanner.go. */
export const jsonSyntaxError = (text: string): string | undefined => jsonProblem(text)?.message;

/** Like `jsonSyntaxError`, plus the offset of the bad character (the text's length if it ends too early). */
export function jsonProblem(text: string): { readonly message: string; readonly at: number } | undefined {
  const scanner = new Scanner(text);
  try {
    scanner.value();
    scanner.end();
    return undefined;
  } catch (error) {
    if (error instanceof SyntaxProblem) return { message: error.message, at: scanner.at };
    // Go limits nesting to 10,000 levels, which is about where the JavaScript stack overflows.
    if (error instanceof RangeError) return { message: scanner.problem('exceeded max depth'), at: scanner.at };
    throw error;
  }
}

class SyntaxProblem extends Error {}

const LITERALS = ['true', 'false', 'null'];

class Scanner {
  at = 0;
  private readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  end(): void {
    if (this.blank() !== undefined) this.refuse('after top-level value');
  }

  value(): void {
    const first = this.next();
    if (first === '{') return this.object();
    if (first === '[') return this.list();
    if (first === '"') return this.string();
    if (/[-\d]/.test(first)) return this.number();
    const literal = LITERALS.find((word) => word.startsWith(first));
    if (literal === undefined) this.refuse('looking for beginning of value');
    for (const letter of literal) this.take((char) => char === letter, `in literal ${literal} (expecting '${letter}')`);
  }

  private object(): void {
    this.at++;
    if (this.next() === '}') return void this.at++;
    for (;;) {
      if (this.next() !== '"') this.refuse('looking for beginning of object key string');
      this.string();
      if (this.next() !== ':') this.refuse('after object key');
      this.at++;
      this.value();
      if (this.over('}', 'after object key:value pair')) return;
    }
  }

  private list(): void {
    this.at++;
    if (this.next() === ']') return void this.at++;
    do this.value();
    while (!this.over(']', 'after array element'));
  }

  /** Consumes the comma or closing bracket after a member. Returns true if it was the last member. */
  private over(end: string, where: string): boolean {
    const char = this.next();
    if (char !== end && char !== ',') this.refuse(where);
    this.at++;
    return char === end;
  }

  private string(): void {
    this.at++;
    for (;;) {
      const char = this.take((one) => one >= ' ', 'in string literal');
      if (char === '"') return;
      if (char !== '\\') continue;
      if (this.take((one) => /["\\/bfnrtu]/.test(one), 'in string escape code') !== 'u') continue;
      for (let i = 0; i < 4; i++) this.take((one) => /[\da-fA-F]/.test(one), 'in \\u hexadecimal character escape');
    }
  }

  private number(): void {
    if (this.text[this.at] === '-') this.at++;
    if (this.take((char) => /\d/.test(char), 'in numeric literal') !== '0') this.digits();
    if (this.text[this.at] === '.') {
      this.at++;
      this.take((char) => /\d/.test(char), 'after decimal point in numeric literal');
      this.digits();
    }
    if (!/[eE]/.test(this.text[this.at] ?? '')) return;
    this.at += /[-+]/.test(this.text[this.at + 1] ?? '') ? 2 : 1;
    this.take((char) => /\d/.test(char), 'in exponent of numeric literal');
    this.digits();
  }

  private digits(): void {
    while (/\d/.test(this.text[this.at] ?? '')) this.at++;
  }

  private take(fits: (char: string) => boolean, where: string): string {
    const char = this.here();
    if (!fits(char)) this.refuse(where);
    this.at++;
    return char;
  }

  /** Skips whitespace and returns the next character. */
  private next(): string {
    this.blank();
    return this.here();
  }

  private blank(): string | undefined {
    while (/[ \t\r\n]/.test(this.text[this.at] ?? '')) this.at++;
    return this.text[this.at];
  }

  private here(): string {
    const char = this.text[this.at];
    if (char === undefined) throw new SyntaxProblem('unexpected end of JSON input');
    return char;
  }

  problem(where: string): string {
    return `invalid character ${quoteChar(this.here())} ${where}`;
  }

  private refuse(where: string): never {
    throw new SyntaxProblem(this.problem(where));
  }
}

/** Source: Go encoding/json, quoteChar. */
const quoteChar = (char: string): string =>
  char === "'" ? `'\\''` : char === '"' ? `'"'` : `'${quote(char).slice(1, -1)}'`;

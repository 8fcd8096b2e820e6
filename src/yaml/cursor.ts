import { atLine, linesBefore, YamlError } from './error.ts';

const TAB = 0x09;
const SPACE = 0x20;
/** The value that `code` returns past the end of the text. */
export const END = 0;

export const isBreak = (code: number): boolean =>
  code === 0x0a || code === 0x0d || code === 0x85 || code === 0x2028 || code === 0x2029;
export const isBlank = (code: number): boolean => code === SPACE || code === TAB;
/** Whether a character is a blank, a line break or the end of the text. */
export const isGap = (code: number): boolean => isBlank(code) || isBreak(code) || code === END;

/** A scanner's position in a text. Columns count UTF-16 code units. */
export class Cursor {
  readonly text: string;
  offset = 0;
  line = 0;
  column = 0;

  constructor(text: string) {
    this.text = text;
    // A byte-order mark isn't part of the first line.
    if (text.startsWith('\ufeff')) this.offset = 1;
  }

  /** Returns the character code `ahead` positions from here, or END past the end. */
  code(ahead = 0): number {
    const at = this.offset + ahead;
    return at < this.text.length ? this.text.charCodeAt(at) : END;
  }

  is(char: string, ahead = 0): boolean {
    return this.text[this.offset + ahead] === char;
  }

  /** Skips characters that aren't line breaks. */
  skip(count = 1): void {
    this.offset += count;
    this.column += count;
  }

  skipBlanks(): void {
    while (isBlank(this.code())) this.skip();
  }

  /** Moves to the next line. The end of the text also ends its last line. */
  endLine(): void {
    this.line++;
    this.column = 0;
  }

  /**
   * Skips one line break and returns its value in a scalar: a line feed, except that U+2028 and U+2029 are preserved.
   */
  skipBreak(): string {
    const code = this.code();
    this.offset += code === 0x0d && this.code(1) === 0x0a ? 2 : 1;
    this.endLine();
    return code === 0x2028 || code === 0x2029 ? String.fromCharCode(code) : '\n';
  }

  /** Whether a line starts here with `---` or `...`, followed by whitespace or the end. */
  atDocumentMark(): boolean {
    if (this.column !== 0) return false;
    const here = this.text.slice(this.offset, this.offset + 3);
    return (here === '---' || here === '...') && isGap(this.code(3));
  }

  /** `context` is the offset at which the invalid construct starts. */
  fail(reason: string, context = 0): never {
    // goyaml's scanner counts lines from 1, but never reports the first line. Source: goyaml.v2 decode.go, fail.
    const line = this.line > 0 ? this.line + 1 : linesBefore(this.text, context);
    throw new YamlError(reason, this.offset, atLine(line, reason));
  }
}

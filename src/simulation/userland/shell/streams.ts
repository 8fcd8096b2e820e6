import type { Process } from '../../engine/index.ts';

/** A program's output. It accepts any text, including partial lines. */
export interface Output {
  (text: string): void;
  /**
   * Waits until the output can take more (backpressure). If undefined, it always can. Programs that print endlessly
   * call it after each chunk.
   */
  readonly room?: () => Process<void>;
  /** Set if the output is a file: appends text or a number of zeros, and returns the error. See `checkingWrites`. */
  readonly append?: (content: string | number) => string | undefined;
  /** Set if the output is a file: writes zeros that take up space without being stored. */
  readonly pad?: (bytes: number) => void;
}

/** A program's input. */
export interface Input {
  /** Whether a person is typing the input. */
  readonly isTerminal: boolean;
  /** True if the input has no known end, such as a terminal or a container's open stdin. */
  readonly isOpen?: boolean;
  /** Returns the next line with its newline, or undefined at the end of input. The last line may have no newline. */
  line(): Process<string | undefined>;
  /** Called by a reader that keeps what it read, to account for the memory. */
  keep?(bytes: number): Process<void>;
}

/** A command's input and outputs. `exec` redirections change them for the rest of the shell. */
export interface Streams {
  input: Input;
  out: Output;
  err: Output;
  /** Whether `out` is a terminal. */
  toTerminal: boolean;
  /** Descriptors from 3 on that a script has opened. */
  others?: ReadonlyMap<number, { readonly input?: Input; readonly out?: Output }>;
}

/** Reads the rest of the input. */
export function* readAll(input: Input): Process<string> {
  let all = '';
  for (let line = yield* input.line(); line !== undefined; line = yield* input.line()) {
    all += line;
    if (input.keep) yield* input.keep(line.length);
  }
  return all;
}

/** Reads all lines, without their newlines. */
export function* readLines(input: Input): Process<string[]> {
  const lines: string[] = [];
  for (let line = yield* input.line(); line !== undefined; line = yield* input.line()) {
    lines.push(withoutEnd(line));
    if (input.keep) yield* input.keep(line.length + LINE_BYTES);
  }
  return lines;
}

export const withoutEnd = (line: string): string => (line.endsWith('\n') ? line.slice(0, -1) : line);

/** An input that reads from a fixed string. */
export class TextInput implements Input {
  readonly isTerminal = false;
  private at = 0;
  private count = 0;
  private readonly text: string;
  private readonly rest: (() => Process<void>) | undefined;

  /** `rest` is called to advance virtual time after many lines. */
  constructor(text: string, rest?: () => Process<void>) {
    this.text = text;
    this.rest = rest;
  }

  *line(): Process<string | undefined> {
    if (this.at >= this.text.length) return undefined;
    if (++this.count % LINES_AT_ONCE === 0 && this.rest) yield* this.rest();
    const newline = this.text.indexOf('\n', this.at);
    const start = this.at;
    this.at = newline < 0 ? this.text.length : newline + 1;
    return this.text.slice(start, this.at);
  }
}

const LINES_AT_ONCE = 5_000;
/** The memory overhead of each line. */
const LINE_BYTES = 32;

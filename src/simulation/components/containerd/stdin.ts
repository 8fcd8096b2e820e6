import type { ProgramInput, ProgramWait } from '../../contracts/programs.ts';
import { Signal } from '../../engine/index.ts';

const INTERRUPT = '\x03';
const END = '\x04';
const MAX_WAITING = 1_000_000;

/**
 * A process's standard input. With a TTY, it implements the kernel's line discipline: keys are echoed, a line can be
 * edited until Enter, Ctrl-C interrupts, and Ctrl-D sends EOF. Source: Linux drivers/tty/n_tty.c, in canonical mode.
 */
export class Stdin implements ProgramInput {
  readonly tty: boolean;
  private text = '';
  private ended = false;
  private isEditing = false;
  private handlers: readonly (() => boolean)[] = [];
  /** The line being typed, which the program hasn't received yet. */
  private typed = '';
  private readonly changed = new Signal();
  readonly echo: (text: string) => void;

  constructor(tty: boolean, echo: (text: string) => void) {
    this.tty = tty;
    this.echo = echo;
  }

  readonly onInterrupt = (handler: () => boolean): (() => void) => {
    this.handlers = [handler, ...this.handlers];
    return () => void (this.handlers = this.handlers.filter((one) => one !== handler));
  };

  readonly editLine = function* (this: Stdin): Generator<ProgramWait, string | undefined, unknown> {
    this.isEditing = true;
    try {
      return yield* this.line();
    } finally {
      this.isEditing = false;
    }
  }.bind(this);

  /** Whether the program has left so much unread that further input is dropped. A real pipe would block the writer. */
  get isFull(): boolean {
    return this.text.length > MAX_WAITING;
  }

  /** Accepts input from the client. Null means EOF. */
  take(data: string | null): void {
    if (this.ended) return;
    if (data === null) this.end();
    else if (!this.tty) this.give(data);
    else for (const key of data) this.key(key);
  }

  readonly line = function* (this: Stdin): Generator<ProgramWait, string | undefined, unknown> {
    for (;;) {
      const end = this.text.search(this.tty ? /[\n\x03]/ : /\n/);
      if (end >= 0 || (this.ended && this.text !== '')) {
        const line = end < 0 ? this.text : this.text.slice(0, end + 1);
        this.text = this.text.slice(line.length);
        return line;
      }
      if (this.ended) return undefined;
      yield this.changed as ProgramWait;
    }
  }.bind(this);

  private end(): void {
    this.text += this.typed;
    this.typed = '';
    this.ended = true;
    this.changed.notify();
  }

  private give(text: string): void {
    if (this.isFull) return;
    this.text += text;
    this.changed.notify();
  }

  private key(key: string): void {
    switch (key) {
      case '\r':
      case '\n':
        this.echo('\r\n');
        this.give(`${this.typed}\n`);
        this.typed = '';
        return;
      case '\x7f':
      case '\b':
        if (this.typed !== '') this.echo('\b \b');
        this.typed = [...this.typed].slice(0, -1).join('');
        return;
      case INTERRUPT:
        this.echo('^C\r\n');
        this.typed = '';
        if (this.isEditing || !this.handlers.some((handler) => handler())) this.give(INTERRUPT);
        return;
      case END:
        return this.typed === '' ? this.end() : (this.give(this.typed), void (this.typed = ''));
      default:
        // Arrow keys and other escape sequences have no effect in canonical mode.
        if (key < ' ' && key !== '\t') return;
        this.echo(key);
        this.typed += key;
    }
  }
}

import { copyText } from '../../ui/index.ts';
import type { Emulator } from './emulator.ts';

const END = '\u0004';
const QUIT = '\u001c';
const BACKSPACE = '\u007f';
/** Characters that take two columns. */
const WIDE = /[\p{Script=Hangul}\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/u;

/** The sequence that erases text before the cursor. */
const erasing = (text: string): string => [...text].map((one) => '\b \b'.repeat(WIDE.test(one) ? 2 : 1)).join('');

/** Key handling that the line editor lacks: completion, history search, word keys and input for running commands. */
export class Keyboard {
  private search: { what: string; from: number; readonly before: string } | undefined;
  /** Input typed for a running command but not yet submitted. */
  pending = '';
  /** True if the last key was Escape, so that Tab moves focus out of the terminal. */
  private leaving = false;
  private readonly emulator: Emulator;

  constructor(emulator: Emulator) {
    this.emulator = emulator;
  }

  get isSearching(): boolean {
    return this.search !== undefined;
  }

  /** Returns true if xterm and the line editor should also handle the key. */
  handle(event: KeyboardEvent): boolean {
    if (event.type !== 'keydown') return !this.isOurs(event);
    const leaves = this.leaving && event.key === 'Tab';
    this.leaving = event.key === 'Escape' || (this.leaving && event.key === 'Shift');
    if (leaves) return false;
    if (event.ctrlKey && event.shiftKey && event.key === 'C') return this.copy(event);
    if (event.ctrlKey && !event.shiftKey && event.key === 'c' && this.emulator.terminal.hasSelection())
      return this.copy(event);
    // The browser pastes into the text area of xterm.
    if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'v') return false;
    if (this.emulator.line === undefined) return true;
    if (event.ctrlKey && event.key === 'r') return this.searchOn(event);
    if (this.search) return this.searchKey(event);
    return this.lineKey(event);
  }

  /** Buffers and echoes input for a running command. Returns the text to send once there is any. */
  cooked(data: string): string | undefined {
    const { terminal } = this.emulator;
    if (data === END || data === QUIT) {
      const typed = data === END ? this.pending : '';
      this.pending = '';
      return typed + data;
    }
    if (data === BACKSPACE) {
      const characters = [...this.pending];
      terminal.write(erasing(characters.pop() ?? ''));
      this.pending = characters.join('');
      return undefined;
    }
    if (data.startsWith('\u001b') || data === '\u0003' || data === '\u000c') {
      if (data === '\u0003') this.pending = '';
      return undefined;
    }
    const text = data.replace(/\r\n?/g, '\n');
    terminal.write(text);
    this.pending += text;
    if (!text.includes('\n')) return undefined;
    const whole = this.pending.slice(0, this.pending.lastIndexOf('\n') + 1);
    this.pending = this.pending.slice(whole.length);
    return whole;
  }

  /** Returns and clears the input left over from a finished command, which belongs on the next line. */
  takePending(): string {
    const typed = this.pending;
    this.emulator.terminal.write(erasing(typed));
    this.pending = '';
    return typed;
  }

  private isOurs(event: KeyboardEvent): boolean {
    return event.key === 'Tab' && !this.leaving;
  }

  private copy(event: KeyboardEvent): boolean {
    event.preventDefault();
    void copyText(this.emulator.terminal.getSelection());
    this.emulator.terminal.clearSelection();
    return false;
  }

  private lineKey(event: KeyboardEvent): boolean {
    if (event.key === 'Tab') {
      event.preventDefault();
      this.emulator.complete(event.shiftKey ? -1 : 1);
      return false;
    }
    if (event.ctrlKey && event.key === 'w') {
      event.preventDefault();
      this.emulator.line = this.emulator.line!.replace(/\S+\s*$/, '');
      return false;
    }
    if (event.key === 'Escape') this.emulator.lineChanged();
    return true;
  }

  /** Handles Ctrl-R: starts a history search, or finds the next older match. */
  private searchOn(event: KeyboardEvent): boolean {
    event.preventDefault();
    if (!this.search) this.search = { what: '', from: this.emulator.history.length, before: this.emulator.line ?? '' };
    else this.find(this.search.from - 1);
    this.emulator.searching(this.search.what);
    return false;
  }

  private searchKey(event: KeyboardEvent): boolean {
    const { search, emulator } = this;
    if (event.key === 'Escape' || (event.ctrlKey && (event.key === 'g' || event.key === 'c'))) {
      emulator.line = search!.before;
      return this.endSearch(false);
    }
    if (event.key === 'Backspace') search!.what = search!.what.slice(0, -1);
    else if (event.key.length === 1 && !event.ctrlKey && !event.metaKey) search!.what += event.key;
    else if (['Shift', 'Control', 'Alt', 'Meta'].includes(event.key)) return false;
    else return this.endSearch(true);
    event.preventDefault();
    this.find(emulator.history.length - 1);
    emulator.searching(search!.what);
    return false;
  }

  private endSearch(goOn: boolean): boolean {
    this.search = undefined;
    this.emulator.searching(undefined);
    return goOn;
  }

  private find(from: number): void {
    const { search, emulator } = this;
    const at = emulator.history.slice(0, from + 1).findLastIndex((line) => line.includes(search!.what));
    if (at < 0) return;
    search!.from = at;
    emulator.line = emulator.history[at]!;
  }
}

import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import type { OutputRecord } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';
import { commandLines } from '../../ui/index.ts';
import { addressLinks } from './address-links.ts';
import { colours, font } from './colours.ts';
import { onInsertedText } from './inserted-text.ts';
import { KeyGate } from './key-gate.ts';
import { createLineEditor, isDrawingPrompt } from './line-editor.ts';
import { tableWidth } from './table-width.ts';
import { Keyboard } from './keyboard.ts';
import { objectLinks } from './object-links.ts';
import { withNonce } from './with-nonce.ts';
import { wrapProse } from './wrap-prose.ts';

export interface EmulatorEvents {
  /** Whole lines, Ctrl-C and Ctrl-D, as a terminal sends them. Calls `onRefused` if they weren't sent. */
  readonly onInput: (input: string, onRefused?: () => void) => void;
  /** Whether a wide table wraps like any other text. */
  readonly wrapsTables?: () => boolean;
  /** Requests completions for the line. */
  readonly onComplete: (line: string, turn: 1 | -1) => void;
  /** Called when the line at the prompt changes, which invalidates its completions. */
  readonly onLine: () => void;
  readonly onSearch: (what: string | undefined) => void;
}

const BLUE = '\u001b[34m';
const RED = '\u001b[31m';
const PLAIN = '\u001b[0m';
const FIRST_PROMPT = '~ $ ';
const INTERRUPT = '\u0003';
const ENTER = '\r';

/** How long the panel must keep its width before the output is wrapped again. */
const REWRAP_MS = 200;

/** In characters. The line editor processes a paste one character at a time. */
const LONGEST_PASTED = 200_000;

/** Rejects a huge paste before xterm gets it. Megabytes of text would freeze the page for minutes. */
function refuseExcess(event: ClipboardEvent): void {
  if ((event.clipboardData?.getData('text/plain').length ?? 0) <= LONGEST_PASTED) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  store().tell({ tone: 'error', key: 'excess.pasted', params: {} });
}

/** xterm with a line editor, showing the records of a transcript. */
export class Emulator {
  readonly terminal: Terminal;
  private readonly fit = new FitAddon();
  private readonly events: EmulatorEvents;
  private readonly keyboard: Keyboard;
  private readonly gate: KeyGate;
  private readline = createLineEditor();
  private records: readonly OutputRecord[] = [];
  private epoch = -1;
  private reading = false;
  /** Whether the line editor is ready for input. Until then, keys are queued in `early`. */
  private listening = false;
  private early: string[] = [];
  /** The text that the next prompt starts with. */
  private draft = '';
  /** Lines that are on the screen already and not yet confirmed by a record. */
  private unconfirmed: string[] = [];
  private readonly watcher: MutationObserver;
  private readonly place: HTMLElement;
  private seenColumns = 80;
  /** The last output didn't end with a newline. */
  private isMidLine = false;
  /** The width of the widest table on the screen, in columns. */
  private tableColumns = 0;
  /** The output was wrapped for another width. It's drawn again at a prompt, where no command is reading keys. */
  private needsRewrap = false;
  private rewrapTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(place: HTMLElement, label: string, events: EmulatorEvents) {
    this.events = events;
    this.place = place;
    const { family, size } = font(place);
    this.terminal = new Terminal({
      theme: colours(),
      fontFamily: family,
      fontSize: size,
      lineHeight: 1.06,
      cursorBlink: false,
      cursorStyle: 'bar',
      cursorWidth: 2,
      scrollback: 5_000,
      convertEol: true,
      screenReaderMode: true,
    });
    this.terminal.loadAddon(this.fit);
    withNonce(() => this.terminal.open(place));
    this.terminal.textarea?.setAttribute('aria-label', label);
    commandLines.set(this.terminal.textarea!, this);
    onInsertedText(this.terminal.textarea!, (text) => this.terminal.input(text));
    place.addEventListener('paste', refuseExcess, true);
    this.terminal.registerLinkProvider(addressLinks(this.terminal));
    this.terminal.registerLinkProvider(objectLinks(this.terminal));
    this.keyboard = new Keyboard(this);
    this.terminal.attachCustomKeyEventHandler((event) => this.keyboard.handle(event));
    this.gate = new KeyGate(this.terminal);
    this.terminal.onData((data) => this.onData(data));
    this.terminal.onCursorMove(() => this.followCursor());
    this.attach();
    this.watcher = new MutationObserver(() => (this.terminal.options.theme = colours()));
    this.watcher.observe(document.documentElement, {
      attributes: true,
      attributeFilter: ['data-theme', 'data-present'],
    });
    this.resize();
  }

  /** The line that is being typed at the prompt; undefined while something runs. */
  get line(): string | undefined {
    return this.reading && this.listening ? this.readline.getLine() : undefined;
  }

  set line(text: string) {
    if (this.reading && this.listening) this.readline.updateLine(text);
    else this.draft = text;
  }

  /** What has been typed, at the prompt or for a running command. Undefined during a history search. */
  get input(): string | undefined {
    return this.keyboard.isSearching
      ? undefined
      : (this.line ?? this.draft + this.early.join('') + this.keyboard.pending);
  }

  /** Simulates pressing Enter. */
  enter(): void {
    this.terminal.input(ENTER);
  }

  /** Types at the next prompt. A newline presses Enter. */
  typeAhead(text: string): void {
    this.early.push(...text.replaceAll('\n', ENTER));
    if (text !== '' && this.line !== undefined) this.typeEarly();
  }

  get history(): readonly string[] {
    return this.records.filter(({ kind }) => kind === 'typed').map(({ text }) => text.trimEnd());
  }

  /** The number of columns that fit in the panel. Commands use it to format their output. */
  get columns(): number {
    return this.seenColumns;
  }

  /** Simulates a key press, for keys that the user's keyboard lacks. */
  press(key: string): void {
    if (key === '\t') this.complete(1);
    else this.terminal.input(key);
  }

  resize(): void {
    // The font is larger in presentation mode.
    this.terminal.options.fontSize = font(this.place).size;
    this.widen();
    clearTimeout(this.rewrapTimer);
    if (this.needsRewrap) this.rewrapTimer = setTimeout(() => this.rewrap(), REWRAP_MS);
  }

  private rewrap(): void {
    if (!this.needsRewrap || this.line === undefined || this.keyboard.isSearching) return;
    this.showAll();
    this.readWhenPrompted(true);
  }

  /** Whether a table has made the terminal wider than its panel. */
  private get isWide(): boolean {
    return this.tableColumns > this.seenColumns;
  }

  private followCursor(): void {
    const { place, terminal, seenColumns } = this;
    if (this.isWide && this.reading)
      place.scrollLeft = ((terminal.buffer.active.cursorX - seenColumns) * place.clientWidth) / seenColumns;
  }

  /** Widens the terminal to fit its widest table, so that it scrolls horizontally instead of wrapping rows. */
  private widen(): void {
    const { place, terminal } = this;
    const screen = terminal.element;
    // A hidden terminal has no size to fit.
    if (!screen || place.clientWidth === 0) return;
    screen.style.width = '';
    const room = this.fit.proposeDimensions();
    if (!room || Number.isNaN(room.cols)) return;
    const columns = Math.max(room.cols, this.tableColumns);
    const hasChanged = columns !== terminal.cols || room.cols !== this.seenColumns;
    if (hasChanged && (this.isWide || columns > room.cols)) this.needsRewrap = true;
    this.seenColumns = room.cols;
    if (columns > room.cols) screen.style.width = `${Math.ceil((place.clientWidth * (columns + 2)) / room.cols)}px`;
    if (columns !== terminal.cols || room.rows !== terminal.rows) terminal.resize(columns, room.rows);
  }

  private makeRoom(text: string): void {
    const columns = this.events.wrapsTables?.() ? 0 : tableWidth(text);
    if (columns <= this.tableColumns) return;
    this.tableColumns = columns;
    if (columns > this.terminal.cols) this.widen();
  }

  focus(): void {
    this.terminal.focus();
  }

  dispose(): void {
    clearTimeout(this.rewrapTimer);
    this.watcher.disconnect();
    this.terminal.element?.remove();
    // The line editor still uses the terminal when its queued writes finish.
    this.terminal.write('', () => queueMicrotask(() => this.terminal.dispose()));
  }

  complete(turn: 1 | -1): void {
    if (this.line !== undefined) this.events.onComplete(this.line, turn);
  }

  /** Reports that the line at the prompt changed. */
  lineChanged(): void {
    this.events.onLine();
  }

  searching(what: string | undefined): void {
    this.events.onSearch(what);
  }

  /** Renders a transcript. If records were only appended, writes just the new ones. */
  show(records: readonly OutputRecord[], epoch: number): void {
    const grown =
      epoch === this.epoch &&
      records.length >= this.records.length &&
      records[this.records.length - 1] === this.records.at(-1);
    const fresh = grown ? records.slice(this.records.length) : records;
    this.records = records;
    this.epoch = epoch;
    if (!grown || fresh.some((record) => this.isSurprise(record))) this.showAll();
    else for (const record of fresh) this.write(record);
    if (this.needsRewrap && fresh.at(-1)?.kind === 'prompt' && this.unconfirmed.length === 0) this.showAll();
    this.readWhenPrompted(!grown);
  }

  /** Whether a record arrived while the user was typing a line. The line editor can't account for such output. */
  private isSurprise(record: OutputRecord): boolean {
    return (
      this.reading &&
      record.kind !== 'editor' &&
      record.kind !== 'editor-closed' &&
      record.kind !== 'request' &&
      record.kind !== 'tool' &&
      record.fetch === undefined &&
      !(record.kind === 'typed' && this.unconfirmed.includes(record.text))
    );
  }

  /** Draws the screen again. What is typed at the prompt stays. */
  private showAll(): void {
    this.draft = this.line ?? this.draft;
    const from = this.records.findLastIndex(({ kind }) => kind === 'clear') + 1;
    this.tableColumns = 0;
    this.unconfirmed = [];
    // Unlike `reset()`, this sequence also clears what is still queued.
    this.terminal.write('\u001bc');
    this.isMidLine = false;
    this.attach();
    for (const { kind, text } of this.records.slice(from)) if (kind === 'stdout') this.makeRoom(text);
    this.widen();
    this.needsRewrap = false;
    let prompt = from === 0 ? FIRST_PROMPT : '';
    for (const record of this.records.slice(from)) {
      this.write(record, prompt);
      if (record.kind !== 'tool') prompt = record.kind === 'prompt' ? record.text : '';
    }
  }

  private write({ kind, text }: OutputRecord, prompt = ''): void {
    // The line editor clears the line on which it draws the prompt.
    if (kind === 'prompt' && this.isMidLine) this.terminal.write('\n');
    if (kind !== 'request' && kind !== 'tool' && !kind.startsWith('fetch'))
      this.isMidLine = (kind === 'stdout' || kind === 'stderr') && !text.endsWith('\n');
    switch (kind) {
      case 'stdout':
        this.makeRoom(text);
        return this.print(text);
      case 'stderr':
        return this.print(`${RED}${text}${PLAIN}`);
      case 'clear':
        return this.terminal.write('\u001b[2J\u001b[3J\u001b[H');
      case 'typed':
        if (this.unconfirmed[0] === text) this.unconfirmed.shift();
        else this.print(`${BLUE}${prompt}${PLAIN}${text}`);
        return this.readline.appendHistory(text.trimEnd());
    }
  }

  private print(text: string): void {
    this.terminal.write(this.isWide ? wrapProse(text, this.seenColumns) : text);
  }

  private readWhenPrompted(restart: boolean): void {
    const last = this.records.findLast(({ kind }) => kind === 'prompt' || kind === 'typed');
    const prompted = (last === undefined || last.kind === 'prompt') && this.unconfirmed.length === 0;
    if (!prompted || (this.reading && !restart)) return;
    this.reading = true;
    this.listening = false;
    const pending = this.keyboard.takePending();
    if (pending !== '') this.early.unshift(pending);
    const { readline } = this;
    void readline.read(`${BLUE}${last?.text ?? FIRST_PROMPT}${PLAIN}`).then((line) => {
      if (readline === this.readline) this.submit(line);
    });
    this.listen(readline);
  }

  private listen(editor: Emulator['readline']): void {
    if (editor !== this.readline) return;
    if (isDrawingPrompt(editor)) return this.terminal.write('', () => this.listen(editor));
    this.listening = true;
    if (this.draft !== '') this.line = this.draft;
    this.draft = '';
    this.typeEarly();
  }

  /**
   * Replays queued keys one at a time, because the line editor treats several at once as a paste and doesn't run it.
   * Keys after an Enter stay queued until that line is submitted.
   */
  private typeEarly(): void {
    let key: string | undefined;
    while (key !== ENTER && (key = this.early.shift()) !== undefined) this.terminal.input(key);
  }

  private submit(line: string): void {
    this.reading = false;
    this.events.onLine();
    this.send(`${line}\n`);
    for (const key of this.early.splice(0)) this.terminal.input(key);
  }

  /** A line that is refused comes back to the prompt, unless something else is there. Its notice has it too. */
  private send(input: string): void {
    if (input.endsWith('\n')) this.unconfirmed.push(input);
    this.events.onInput(input, () => {
      if (!this.terminal.element?.isConnected) return;
      // Cancel had the focus, and is gone.
      if (document.activeElement === document.body) this.focus();
      if (this.input === '') this.line = input.trimEnd();
      this.showAll();
      this.readWhenPrompted(true);
    });
  }

  /** Creates a new line editor, because the old one may still be waiting for a line that will never be submitted. */
  private attach(): void {
    this.readline.dispose();
    this.readline = createLineEditor();
    this.reading = false;
    this.readline.activate(this.gate.connect());
    this.readline.setCtrlCHandler(() => this.events.onInput(INTERRUPT));
    // Restore our key handler, which the line editor replaces with its own.
    this.terminal.attachCustomKeyEventHandler((event) => this.keyboard.handle(event));
  }

  /** Handles input for a running command, without the prompt's line editing. */
  private cook(data: string): void {
    const line = this.keyboard.cooked(data);
    if (line !== undefined) this.send(line);
  }

  private onData(data: string): void {
    if (this.reading) this.events.onLine();
    else this.cook(data);
    if (this.reading && !this.listening) this.early.push(data);
    else this.gate.pass(data, this.reading);
  }
}

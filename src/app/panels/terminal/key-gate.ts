import type { IDisposable, Terminal } from '@xterm/xterm';

/** Controls which keys reach the line editor. Otherwise it would get new keys ahead of those still queued. */
export class KeyGate {
  private readonly terminal: Terminal;
  private readonly listeners = new Set<(data: string) => void>();
  private connections = 0;

  constructor(terminal: Terminal) {
    this.terminal = terminal;
  }

  /**
   * The terminal to give to a new line editor. Its `onData` emits only the keys that the gate passes. Earlier editors
   * are no longer called back, so they can't draw a second prompt.
   */
  connect(): Terminal {
    const connection = ++this.connections;
    const onData = (listener: (data: string) => void): IDisposable => {
      this.listeners.add(listener);
      return { dispose: () => void this.listeners.delete(listener) };
    };
    const write = (data: string, done?: () => void): void =>
      this.terminal.write(data, done && (() => void (connection === this.connections && done())));
    return Object.create(this.terminal, { onData: { value: onData }, write: { value: write } }) as Terminal;
  }

  /** Away from the prompt, only Ctrl-C and Ctrl-L pass. The line editor would add a paste to its last line and redraw it. */
  pass(data: string, isAtPrompt: boolean): void {
    if (!isAtPrompt && data !== '\u0003' && data !== '\f') return;
    for (const hear of this.listeners) hear(data);
  }
}

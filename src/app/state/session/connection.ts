import type { SessionFile } from '../../../protocol/index.ts';
import type { SessionNotice, StartOptions } from './listener.ts';

/** The initial and maximum delay before reconnecting. */
const RETRY_FIRST_MS = 250;
const RETRY_MOST_MS = 4_000;

/** Tracks the connection to a served cluster and schedules retries. Reports each disconnection once. */
export class Connection {
  private retryMs = RETRY_FIRST_MS;
  private isLost = false;
  private readOnly = false;
  private readonly tell: (notice: SessionNotice) => void;

  constructor(tell: (notice: SessionNotice) => void) {
    this.tell = tell;
  }

  lost(again: () => void): void {
    if (!this.isLost) this.tell({ about: 'disconnected' });
    this.isLost = true;
    setTimeout(again, this.retryMs);
    this.retryMs = Math.min(RETRY_MOST_MS, this.retryMs * 2);
  }

  /** Whether a session opens in this browser only. Otherwise it replaces the shared cluster for everyone. */
  opensPrivately({ topology, commands }: SessionFile, { origin }: StartOptions): boolean {
    // Imported files never leave the browser.
    if (commands.some(({ command }) => command.type === 'import')) return true;
    return this.readOnly || origin === 'lesson' || origin === 'story' || topology.storm !== undefined;
  }

  there(readOnly: boolean): void {
    this.readOnly = readOnly;
    if (this.isLost) this.tell({ about: 'connected' });
    else if (readOnly) this.tell({ about: 'read-only' });
    this.isLost = false;
    this.retryMs = RETRY_FIRST_MS;
  }
}

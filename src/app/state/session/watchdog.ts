import type { Heartbeat, HostMessage, SessionFile, ViewerMessage } from '../../../protocol/index.ts';
import { afterReset, withCommands } from './given.ts';
import type { Connect, HostListener, HostPort } from './host-port.ts';

/** After this long without progress, hang-recovery.ts is loaded and takes over. */
const SUSPECT_AFTER_MS = 1_000;

/** A connection to a worker, with what is needed to continue in another one. */
export class WatchedPort implements HostPort {
  worker: HostPort;
  session: SessionFile | undefined;
  heartbeat: Heartbeat | undefined;
  /** Commands that the worker hasn't started yet. */
  readonly pending: ViewerMessage[] = [];
  /** The last message for each setting: whether the clock runs, its speed, and which objects are shown in full. */
  readonly settings = new Map<string, ViewerMessage>();
  /** Set while a new worker replays the session. */
  restart: { readonly held: ViewerMessage[]; readonly done: () => void } | undefined;
  /** Aborted when the worker makes progress or the port is closed. */
  stall = new AbortController();
  readonly listener: HostListener;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly connect: Connect;

  constructor(connect: Connect, listener: HostListener) {
    this.connect = connect;
    this.listener = listener;
    this.worker = this.openWorker();
  }

  openWorker(): HostPort {
    return this.connect({ message: (message) => this.receive(message), failed: (why) => this.listener.failed(why) });
  }

  post(message: ViewerMessage): void {
    if (message.type === 'start') this.session = message.session;
    else if (message.type === 'command') this.pending.push(message);
    else if (message.type === 'look' || message.type === 'direct') this.settings.set(message.type, message);
    else if (message.type === 'clock') this.settings.set(message.command.type === 'speed' ? 'speed' : 'run', message);
    if (this.restart) this.restart.held.push(message);
    else this.worker.post(message);
  }

  close(): void {
    this.stopTimer();
    this.worker.close();
  }

  spare(): void {
    this.worker.spare?.();
  }

  private receive(message: HostMessage): void {
    if (message.type === 'heartbeat') return this.beat(message);
    const session = this.session!;
    if (message.type === 'logged') {
      this.pending.shift();
      this.session = withCommands(session, [message.entry]);
    } else if (message.type === 'reset') this.session = afterReset(session, message);
    else if (message.type === 'frame') this.session = { ...session, playheadUs: message.nowUs };
    // This reset is the new worker's first, and no answer to a replay.
    if (message.type === 'reset' && this.restart) this.listener.message({ type: 'abandoned', ending: 'failed' });
    this.listener.message(message);
    if (message.type === 'reset') this.restart?.done();
  }

  /** The first heartbeat starts the timer, so the time that a worker takes to load doesn't count. */
  private beat(heartbeat: Heartbeat): void {
    const isProgress = heartbeat.count !== this.heartbeat?.count;
    this.heartbeat = heartbeat;
    if (!isProgress) return;
    this.stopTimer();
    const { signal } = (this.stall = new AbortController());
    this.timer = setTimeout(() => {
      // Without a network this can fail. A worker that stays silent is then replaced by pulse.ts.
      import('./hang-recovery.ts').then(
        ({ suspect }) => suspect(this, SUSPECT_AFTER_MS, signal),
        () => undefined,
      );
    }, SUSPECT_AFTER_MS);
  }

  private stopTimer(): void {
    clearTimeout(this.timer);
    this.stall.abort();
  }
}

/**
 * Replaces a worker that hangs with one that replays the session without the command that caused the hang. The listener
 * gets a `reset`, then a `hung` message.
 */
export const withWatchdog =
  (connect: Connect): Connect =>
  (listener) =>
    new WatchedPort(connect, listener);

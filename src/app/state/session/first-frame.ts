import type { FirstFrame } from '../../../protocol/first-frame.ts';
import type { Frame, HostMessage, SessionFile, ViewerMessage } from '../../../protocol/index.ts';
import type { Connect, HostListener, HostPort } from './host-port.ts';

/** If the worker is this far behind the picture, the user is told why nothing moves. */
const SLOW_AFTER_MS = 4_000;

const NO_CHANGES = { changes: [], messages: [], fates: [], marks: [], bookmarks: [], output: [], tallies: [] };

/** A connection that can show a precomputed frame, and then holds the page's messages until the worker has caught up. */
class EarlyPort implements HostPort {
  private readonly worker: HostPort;
  private readonly listener: HostListener;
  private readonly frameOf: (session: SessionFile) => Promise<FirstFrame> | undefined;
  /** The precomputed frame, while the page is ahead of the worker. */
  private shown: Frame | undefined;
  /** The worker was faster, or the port is closed. */
  private isTooLate = false;
  private readonly held: ViewerMessage[] = [];
  private slow: ReturnType<typeof setTimeout> | undefined;

  constructor(connect: Connect, listener: HostListener, frameOf: EarlyPort['frameOf']) {
    this.listener = listener;
    this.frameOf = frameOf;
    this.worker = connect({ message: (message) => this.receive(message), failed: (why) => listener.failed(why) });
  }

  post(message: ViewerMessage): void {
    if (message.type === 'start')
      this.frameOf(message.session)?.then(
        (first) => this.show(first),
        // The worker sends the same frame.
        () => undefined,
      );
    if (!this.shown) return this.worker.post(message);
    this.held.push(message);
    const type = message.type === 'clock' && message.command.type;
    if (type === 'play' || type === 'pause') queueMicrotask(() => this.showClock(type === 'pause'));
  }

  close(): void {
    this.isTooLate = true;
    this.stopWaiting();
    this.worker.close();
  }

  private show({ reset, frame }: FirstFrame): void {
    if (this.isTooLate) return;
    this.shown = frame;
    this.slow = setTimeout(() => this.listener.message({ type: 'download', state: 'slow' }), SLOW_AFTER_MS);
    this.listener.message(reset);
    this.listener.message(frame);
  }

  /** Lets Play and Pause respond at once. */
  private showClock(paused: boolean): void {
    const { shown } = this;
    if (!shown) return;
    this.listener.message({
      ...shown,
      ...NO_CHANGES,
      rates: [],
      clock: { ...shown.clock, paused, speed: paused ? 0 : 1 },
    });
  }

  private receive(message: HostMessage): void {
    const { type } = message;
    if (type === 'reset') this.isTooLate = true;
    const isRepeated = this.shown && (type === 'progress' || type === 'reset' || type === 'frame');
    if (!isRepeated) return this.listener.message(message);
    if (type !== 'frame') return;
    this.stopWaiting();
    for (const held of this.held.splice(0)) this.worker.post(held);
  }

  private stopWaiting(): void {
    this.shown = undefined;
    clearTimeout(this.slow);
  }
}

/**
 * Shows a session's precomputed first frame while the worker is still computing it. This happens only for the page's
 * first session, so that a worker that keeps failing is never taken for one that runs.
 */
export function withFirstFrame(connect: Connect, session: SessionFile, load: () => Promise<FirstFrame>): Connect {
  let isUsed = false;
  return (listener) => {
    if (isUsed) return connect(listener);
    isUsed = true;
    const isSame = (other: SessionFile): boolean => JSON.stringify(other) === JSON.stringify(session);
    return new EarlyPort(connect, listener, (started) => (isSame(started) ? load() : undefined));
  };
}

import type { HostMessage, SessionFile } from '../../../protocol/index.ts';
import type { Connect } from './host-port.ts';

/** Each calls back once: at the start of the browser's next frame, or after the current frame is done. */
interface FrameCallbacks {
  readonly beforeFrame: (callback: () => void) => void;
  readonly afterFrame: (callback: () => void) => void;
}

/** A host sends its first frame before it gets the page's request to play. The paused controls would flash. */
const asPlaying = (message: HostMessage): HostMessage =>
  message.type === 'frame' ? { ...message, clock: { ...message.clock, paused: false } } : message;

/**
 * Wraps a connection so that a host's frame is delivered at the start of a browser frame. The page then does all the
 * work for a frame at once, and not while the previous one is being displayed. Order is preserved, because any later
 * message flushes the held frame. The first frame after a reset is never held. `pictured` is the session of the
 * static picture, which already shows a running clock.
 */
export function withFrameTiming(
  connect: Connect,
  { beforeFrame, afterFrame }: FrameCallbacks,
  pictured?: SessionFile,
): Connect {
  return (listener) => {
    let held: HostMessage | undefined;
    let [isFirst, isSkipping] = [true, false];
    let [isPictured, isAskedToPlay] = [false, false];
    const release = (): void => {
      const frame = held;
      held = undefined;
      if (frame) listener.message(frame);
    };
    let isClosed = false;
    const port = connect({
      message: (message) => {
        release();
        if (isClosed) return;
        const waits = message.type === 'frame' && !isFirst;
        if (message.type === 'frame' || message.type === 'reset') isFirst = message.type === 'reset';
        if (message.type === 'reset') isAskedToPlay = false;
        if (waits && isSkipping) {
          // A lesson must see each step of its skip, but the user needn't, so the next step doesn't wait for a paint.
          listener.message(message);
          return void (isClosed || port.post({ type: 'ack', seq: message.seq }));
        }
        if (!waits) return listener.message(isPictured && isAskedToPlay ? asPlaying(message) : message);
        held = message;
        beforeFrame(release);
      },
      failed: (reason) => {
        release();
        listener.failed(reason);
      },
    });
    return {
      post: (message) => {
        if (message.type === 'start') isPictured = message.session === pictured;
        if (message.type === 'direct') isSkipping = message.direction?.skips === true;
        if (message.type === 'clock') isAskedToPlay = message.command.type === 'play';
        // Delay the ack, because waking the host during a frame may take CPU time from rendering.
        if (message.type === 'ack') afterFrame(() => isClosed || port.post(message));
        else port.post(message);
      },
      close: () => {
        [held, isClosed] = [undefined, true];
        port.close();
      },
    };
  };
}

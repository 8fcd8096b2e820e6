import type { HostMessage } from '../../../protocol/index.ts';
import type { Connect } from './host-port.ts';

/**
 * Wraps a connection so that the page draws as little as possible while the static picture covers it. Progress isn't
 * passed on. If a node was dragged in the picture, the first frame waits for the second, which has the drag's effect.
 */
export function underPicture(connect: Connect, isCovered: () => boolean): Connect {
  return (listener) => {
    const held: HostMessage[] = [];
    let hasFault = false;
    const release = (): void => held.splice(0).forEach((message) => listener.message(message));
    const port = connect({
      message: (message) => {
        if (message.type === 'progress' && !message.done && isCovered()) return;
        const isWaiting = held.push(message) > 1 && /^(logged|exited|result)$/.test(message.type);
        if (message.type === 'frame' && message.seq === 1 && hasFault && isCovered())
          port.post({ type: 'ack', seq: 1 });
        else if (!isWaiting) release();
      },
      failed: (reason) => (release(), listener.failed(reason)),
    });
    return {
      post: (message) => {
        hasFault ||= message.type === 'command' && message.command.type === 'fault';
        port.post(message);
      },
      close: () => (held.splice(0), port.close()),
    };
  };
}

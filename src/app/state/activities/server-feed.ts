import { createStore } from 'zustand/vanilla';
import type { ClassMessage, ClassView, DeckView, Frame, HostMessage } from '../../../protocol/index.ts';
import type { Connect } from '../session/index.ts';

/** What `kubeglass serve` has told this page besides the cluster. */
interface ServerFacts {
  /** Undefined unless the server runs a class. */
  readonly class?: ClassView;
  readonly deck?: DeckView;
  readonly readOnly?: boolean;
  /** The page sets this while it doesn't draw the cluster, so that the server sends no frames. */
  readonly skipsFrames?: boolean;
  /** Counts the connections that the page has opened. */
  readonly connection: number;
}

export const createServerFeed = (skipsFrames = false) =>
  createStore<ServerFacts>()(() => ({ connection: 0, skipsFrames }));
export type ServerFeed = ReturnType<typeof createServerFeed>;

type Fields = Record<string, unknown>;

/** Replaces the placeholders for a student's own values. */
export function putOwnValues(frame: Frame): void {
  for (const [path, value] of frame.own ?? [])
    path.slice(0, -1).reduce((holder, name) => holder[name] as Fields, frame as unknown as Fields)[path.at(-1)!] =
      value;
}

/** Wraps a connection to the server so that its class and deck messages go to `feed` instead of the session. */
export const withServerFeed =
  (connect: Connect, feed: ServerFeed): Connect =>
  (listener) => {
    feed.setState(({ connection }) => ({ connection: connection + 1 }));
    let hasClass = false;
    const port = connect({
      ...listener,
      message: (message: HostMessage | ClassMessage) => {
        if (message.type === 'deck') return feed.setState({ deck: message.view });
        if (message.type === 'class') {
          feed.setState({ class: message.view });
          // A student gets no frames until the page asks, and the class decides whether it shows the cluster.
          if (!hasClass) tell();
          hasClass = true;
          return;
        }
        if (message.type === 'reset') feed.setState({ readOnly: message.readOnly === true });
        if (message.type === 'frame') putOwnValues(message);
        listener.message(message);
      },
    });
    const tell = (): void => port.post({ type: 'frames', on: !feed.getState().skipsFrames });
    if (feed.getState().skipsFrames) tell();
    const stop = feed.subscribe((now, before) => now.skipsFrames !== before.skipsFrames && tell());
    return { ...port, close: () => (stop(), port.close()) };
  };

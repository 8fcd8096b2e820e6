import type { Stream } from './connection.ts';
import type { MessageKind } from './trace.ts';

/** Relays messages between `source` and the client of `target` until either ends. Used by proxying servers. */
export function relay(source: Stream, target: Stream, kind: MessageKind, method: string, about: string): void {
  target.onTold = (body) => source.tell(kind, method, about, body);
  target.onClosed = () => source.close();
  source.onMessage = (body) => target.send(kind, method, about, body);
  source.onClose = () => target.end();
}

import type { HostMessage, ViewerMessage } from '../../../protocol/index.ts';
import type { HostListener, HostPort } from './host-port.ts';

const NEWLINE = 10;
/** Browsers wait for minutes if a handshake gets lost. */
const CONNECT_MS = 15_000;

/** A binary message is the start of the JSON, a newline, and the rest as raw DEFLATE. */
async function inflate(data: ArrayBuffer): Promise<string> {
  const end = new Uint8Array(data).indexOf(NEWLINE);
  const rest = new Response(data.slice(end + 1)).body!.pipeThrough(new DecompressionStream('deflate-raw'));
  return new TextDecoder().decode(data.slice(0, end)) + (await new Response(rest).text());
}

/** Connects to a host, possibly shared with others, over a WebSocket. Calls `failed` when the connection is lost. */
export function socketPort(url: string, listener: HostListener): HostPort {
  const socket = new WebSocket(url);
  const waiting: ViewerMessage[] = [];
  let isClosed = false;
  let delivered = Promise.resolve();
  // Inflating is asynchronous, and messages must stay in order.
  const inOrder = (deliver: () => void | Promise<void>): void => {
    delivered = delivered.then(() => (isClosed ? undefined : deliver())).catch((error) => reportError(error));
  };
  const receive = async (data: string | ArrayBuffer): Promise<void> => {
    const text = typeof data === 'string' ? data : await inflate(data);
    if (!isClosed) listener.message(JSON.parse(text) as HostMessage);
  };
  const send = (message: ViewerMessage): void => socket.send(JSON.stringify(message));
  const timeout = setTimeout(() => socket.close(), CONNECT_MS);
  socket.binaryType = 'arraybuffer';
  socket.onopen = () => (clearTimeout(timeout), waiting.splice(0).forEach(send));
  socket.onmessage = ({ data }: MessageEvent<string | ArrayBuffer>) => inOrder(() => receive(data));
  socket.onclose = ({ reason }) => inOrder(() => listener.failed(reason || 'the connection was lost'));
  return {
    post: (message) => void (socket.readyState === WebSocket.CONNECTING ? waiting.push(message) : send(message)),
    close: () => {
      isClosed = true;
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close();
    },
  };
}

import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { constants, deflateRawSync } from 'node:zlib';
import { type WebSocket, WebSocketServer } from 'ws';
import { parseViewerMessage } from '../../../protocol/index.ts';
import { Budget } from '../budget.ts';
import type { Seat } from '../plugin.ts';
import { MIN_DEFLATED_BYTES } from './compact-frames.ts';
import type { Viewer, ViewerWire } from './viewer.ts';
import type { Viewers } from './viewers.ts';

export const VIEWER_PATH = '/kubeglass/v1/viewer';
const COMPACT_PATH = `${VIEWER_PATH}?compact`;
export const isViewerUrl = (url: string | undefined): boolean => url === VIEWER_PATH || url === COMPACT_PATH;
/** The largest message that a page sends is a session file. */
const MAX_FRAME_BYTES = 32 * 1024 * 1024;
/**
 * The limit for students and guests. It exceeds the command size limit, so that a large command gets an error message.
 */
const MAX_STUDENT_FRAME_BYTES = 2 * 1024 * 1024;
const PING_EVERY_MS = 15_000;

/** Accepts viewer connections. Each page has one WebSocket, which carries protocol messages as JSON. */
export class ViewerHandler {
  private readonly server = new WebSocketServer({ noServer: true, maxPayload: MAX_FRAME_BYTES });
  private readonly limitedServer = new WebSocketServer({ noServer: true, maxPayload: MAX_STUDENT_FRAME_BYTES });
  private readonly viewers: Viewers;
  private readonly timer: ReturnType<typeof setInterval>;
  private readonly silent = new Set<WebSocket>();

  constructor(viewers: Viewers) {
    this.viewers = viewers;
    this.timer = setInterval(() => this.ping(), PING_EVERY_MS);
    this.timer.unref();
  }

  /** Upgrades a connection to a WebSocket. A `readOnly` viewer can't change the cluster. */
  upgrade(incoming: IncomingMessage, socket: Duplex, head: Buffer, readOnly: boolean, seat?: Seat): void {
    const server = seat?.allowance ? this.limitedServer : this.server;
    // The teacher's page always gets the whole history.
    const isCompact = incoming.url === COMPACT_PATH && seat?.allowance !== undefined;
    server.handleUpgrade(incoming, socket, head, (client) => this.welcome(client, readOnly, seat, isCompact));
  }

  close(): void {
    clearInterval(this.timer);
    for (const client of this.clients) client.terminate();
    this.server.close();
    this.limitedServer.close();
  }

  private get clients(): readonly WebSocket[] {
    return [...this.server.clients, ...this.limitedServer.clients];
  }

  private welcome(client: WebSocket, readOnly: boolean, seat: Seat | undefined, isCompact: boolean): void {
    const viewer = this.viewers.add(wireOf(client, isCompact), readOnly, seat, isCompact);
    client.on('error', () => client.terminate());
    client.on('pong', () => this.silent.delete(client));
    client.once('close', () => {
      this.silent.delete(client);
      this.viewers.remove(viewer);
    });
    // Each message counts as one, plus one per KB. A page acknowledges up to 60 frames per second.
    const messages = seat?.allowance && new Budget(3_000, 200);
    client.on('message', (data: Buffer, isBinary) => {
      if (messages && (client.readyState !== client.OPEN || !messages.take(1 + data.length / 1_000)))
        return client.terminate();
      this.hear(viewer, client, isBinary ? '' : data.toString());
    });
  }

  private hear(viewer: Viewer, client: WebSocket, text: string): void {
    const said = read(text);
    const message = parseViewerMessage(said);
    if (message.ok) return this.viewers.receive(viewer, message.value);
    const { type, id } = (said ?? {}) as { type?: unknown; id?: unknown };
    if (type === 'command' && typeof id === 'number') return this.viewers.refuse(viewer, id, message.refusal);
    client.close(1007, message.refusal.field.slice(0, 100));
  }

  /** Pings all clients, and disconnects those that didn't answer the previous ping. */
  private ping(): void {
    for (const client of this.clients) {
      if (this.silent.has(client)) client.terminate();
      else {
        this.silent.add(client);
        client.ping();
      }
    }
  }
}

function read(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A binary message is the start of the JSON, which may be empty, a newline, and the rest as raw DEFLATE. */
const wireOf = (client: WebSocket, isCompact: boolean): ViewerWire => ({
  send: (message) => {
    if (client.readyState !== client.OPEN) return;
    const text = JSON.stringify(message);
    const isDeflated = isCompact && text.length >= MIN_DEFLATED_BYTES;
    client.send(isDeflated ? Buffer.concat([Buffer.from('\n'), deflateRawSync(text)]) : text);
  },
  close: (reason) => client.close(1008, reason),
  // Send two fragments, so that the shared bytes aren't copied for each page.
  sendFrame: (seq, rest, personal, isDeflated = false) => {
    if (client.readyState !== client.OPEN) return;
    const head = `{"type":"frame","seq":${seq},`;
    const fields = personal ? `${JSON.stringify(personal).slice(1, -1)},` : '';
    // After a sync flush, another DEFLATE stream can continue this one.
    const start =
      isDeflated && fields.length >= MIN_DEFLATED_BYTES
        ? Buffer.concat([Buffer.from(`${head}\n`), deflateRawSync(fields, { finishFlush: constants.Z_SYNC_FLUSH })])
        : `${head}${fields}${isDeflated ? '\n' : ''}`;
    client.send(start, { fin: false, binary: isDeflated });
    client.send(rest, { binary: isDeflated });
  },
  get waitingBytes() {
    return client.bufferedAmount;
  },
});

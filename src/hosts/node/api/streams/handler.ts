import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { createWebSocketStream, type WebSocket, WebSocketServer } from 'ws';
import { badRequest, type Status } from '../../../../simulation/cluster/api.ts';
import type { ServerHost } from '../../server-host.ts';
import { isTrue } from '../query.ts';
import { statusReply } from '../reply.ts';
import { channelOutlet, channelProtocols } from './channels.ts';
import { Forwards } from './forward.ts';
import { servePortChannels } from './port-channels.ts';
import { type ReadingRequest, readingRequest, type StreamRequest, streamRequest } from './request.ts';
import { Session } from './session.ts';
import { SpdyConnection } from './spdy.ts';
import { servePorts, serveSession } from './spdy-session.ts';
import { readerProtocols, serveReading } from './watch.ts';

const MAX_FRAME_BYTES = 1024 * 1024;
const MAX_PORTS = 100;
/** kubectl since 1.31: SPDY inside a WebSocket. */
const TUNNEL = 'SPDY/3.1+portforward.k8s.io';
const SPDY = /^SPDY\/3\.1$/i;
/**
 * Delay before the first output. kubectl v1.32 drops data that arrives before it has created its streams, and no real
 * container runtime starts a process faster than this.
 */
const FIRST_WORD_MS = 50;

/** Handles exec, attach and port-forward over WebSocket and SPDY, and watches and logs over WebSocket. */
export class StreamHandler {
  private readonly sockets = new Set<Duplex>();
  private readonly server = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_FRAME_BYTES,
    handleProtocols: (offered) =>
      [TUNNEL, ...channelProtocols, 'portforward.k8s.io', ...readerProtocols].find((protocol) =>
        offered.has(protocol),
      ) ?? false,
  });
  private readonly serverHost: ServerHost;
  private readonly forwards: Forwards;

  constructor(serverHost: ServerHost) {
    this.serverHost = serverHost;
    this.forwards = new Forwards(serverHost);
  }

  /** Handles an HTTP upgrade request. Returns false if it isn't for a supported endpoint. */
  upgrade(incoming: IncomingMessage, socket: Duplex, head: Buffer): boolean {
    const stream = streamRequest(incoming);
    const reading = stream === undefined ? readingRequest(incoming) : undefined;
    if (stream === undefined && reading === undefined) return false;
    this.sockets.add(socket);
    socket.once('close', () => this.sockets.delete(socket));
    if (stream === undefined) this.read(reading!, incoming, socket, head);
    else if (stream.kind === 'portforward') this.ports(stream, incoming, socket, head);
    else this.session(stream, incoming, socket, head);
    return true;
  }

  close(): void {
    for (const client of this.server.clients) client.terminate();
    for (const socket of this.sockets) socket.destroy();
    this.server.close();
  }

  private read({ request, form }: ReadingRequest, incoming: IncomingMessage, socket: Duplex, head: Buffer): void {
    serveReading(this.serverHost, request, form, {
      socket,
      accept: (then) => this.accept(incoming, socket, head, then),
      refuse: (status) => refuse(socket, status),
    });
  }

  private session(stream: StreamRequest, incoming: IncomingMessage, socket: Duplex, head: Buffer): void {
    const wanted = ['stdin', 'stdout', 'stderr'].filter((name) => isTrue(stream.url.searchParams.get(name) ?? 'false'));
    const session = new Session(this.serverHost, stream, (session, refusal) => {
      if (refusal === 'gone') socket.destroy();
      else if (refusal !== undefined) refuse(socket, refusal);
      else if (wanted.length === 0) refuse(socket, badRequest('you must specify at least 1 of stdin, stdout, stderr'));
      else this.connect(session, wanted, incoming, socket, head);
    });
    socket.once('close', () => session.hangUp());
  }

  private connect(
    session: Session,
    wanted: readonly string[],
    incoming: IncomingMessage,
    socket: Duplex,
    head: Buffer,
  ): void {
    if (isSpdy(incoming)) return serveSession(beginSpdy(incoming, socket, head), session, ['error', ...wanted]);
    this.accept(incoming, socket, head, (client) => {
      const outlet = channelOutlet(client, wanted, (data) => session.hear(data));
      setTimeout(() => (outlet.begin(), session.connect(outlet)), FIRST_WORD_MS);
    });
  }

  private ports({ request, url }: StreamRequest, incoming: IncomingMessage, socket: Duplex, head: Buffer): void {
    if (isSpdy(incoming)) return servePorts(beginSpdy(incoming, socket, head), this.forwards, request);
    if (incoming.headers['sec-websocket-protocol']?.includes(TUNNEL)) {
      return this.accept(incoming, socket, head, (client) =>
        servePorts(new SpdyConnection(createWebSocketStream(client)), this.forwards, request),
      );
    }
    const ports = portsOf(url);
    if (typeof ports === 'string') return refuse(socket, badRequest(ports));
    this.accept(incoming, socket, head, (client) => servePortChannels(client, this.forwards, request, ports));
  }

  private accept(incoming: IncomingMessage, socket: Duplex, head: Buffer, then: (client: WebSocket) => void): void {
    this.server.handleUpgrade(incoming, socket, head, (client) => {
      client.on('error', () => client.terminate());
      then(client);
    });
  }
}

const isSpdy = ({ headers }: IncomingMessage): boolean => SPDY.test(headers.upgrade ?? '');

/** The protocols supported over SPDY, in order of preference. */
const spdyProtocols = ['v5.channel.k8s.io', 'v4.channel.k8s.io', 'portforward.k8s.io'];

function beginSpdy({ headers }: IncomingMessage, socket: Duplex, head: Buffer): SpdyConnection {
  const offered = headers['x-stream-protocol-version']?.toString() ?? '';
  const protocol = spdyProtocols.find((one) => offered.includes(one));
  socket.write(
    `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n${protocol === undefined ? '' : `X-Stream-Protocol-Version: ${protocol}\r\n`}\r\n`,
  );
  if (head.length > 0) socket.unshift(head);
  return new SpdyConnection(socket);
}

function portsOf(url: URL): number[] | string {
  const texts = url.searchParams.getAll('ports').flatMap((text) => text.split(','));
  if (texts.length === 0 || texts.length > MAX_PORTS) return 'query parameter "ports" is required';
  const ports = texts.map(Number);
  return ports.some((port) => !Number.isInteger(port) || port < 1 || port > 65_535)
    ? `unable to parse ${texts.join(',')} as a port`
    : ports;
}

/** Rejects an upgrade request with an HTTP error response. */
function refuse(socket: Duplex, status: Status): void {
  const { code, body } = statusReply(status);
  socket.end(
    `HTTP/1.1 ${code} ${status.reason ?? ''}\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body as string}`,
  );
}

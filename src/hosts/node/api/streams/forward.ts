import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { type Duplex, duplexPair } from 'node:stream';
import {
  type ApiRequest,
  bytesOfContent,
  isStatusFailure,
  type PacketAnswer,
} from '../../../../simulation/cluster/api.ts';
import type { ServerHost } from '../../server-host.ts';
import { MAX_BODY_BYTES, readBody } from '../body.ts';
import { forwardedRequest } from '../forwarded.ts';
import { headersOf } from '../reply.ts';

/** A port of a pod. */
export interface Target {
  readonly request: ApiRequest;
  readonly port: number;
}

/**
 * Port-forward connections to pods. Simulated programs handle requests, not bytes, so Node's HTTP server parses the
 * client's data and each request goes through the simulation. A non-HTTP program accepts the connection and sends
 * nothing.
 */
export class Forwards {
  private readonly targets = new WeakMap<object, Target>();
  private readonly server: Server;
  private readonly serverHost: ServerHost;

  constructor(serverHost: ServerHost) {
    this.serverHost = serverHost;
    this.server = createServer({ keepAliveTimeout: 0 }, (incoming, outgoing) => void this.answer(incoming, outgoing));
  }

  /** Connects to the port. Returns an error message on failure. */
  async open(target: Target): Promise<Duplex | string> {
    const packet = await this.ask(target);
    if (typeof packet === 'string') return packet;
    const {
      port,
      request: { name },
    } = target;
    if (packet.outcome !== 'open')
      return `error forwarding port ${port} to pod ${name}: failed to connect to localhost:${port} inside namespace: dial tcp4 127.0.0.1:${port}: connect: ${packet.outcome === 'refused' ? 'connection refused' : 'no route to host'}`;
    const [near, far] = duplexPair();
    if (!packet.speaksHttp) far.resume();
    else {
      this.targets.set(far, target);
      this.server.emit('connection', far);
    }
    return near;
  }

  private async answer(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const { method = 'GET', url = '/', headers } = incoming;
    const sent = await readBody(incoming, MAX_BODY_BYTES);
    if (typeof sent === 'string') return void outgoing.writeHead(413, { connection: 'close' }).end();
    const target = this.targets.get(incoming.socket)!;
    const packet = await this.ask(target, { path: url, request: forwardedRequest(method, headers, sent) });
    if (typeof packet === 'string' || packet.outcome !== 'open' || !packet.http) return void incoming.socket.destroy();
    const bytes = bytesOfContent(packet.http.body);
    outgoing.writeHead(packet.http.status, { ...headersOf(packet.http), 'content-length': bytes.length }).end(bytes);
  }

  private ask({ request, port }: Target, http?: object): Promise<PacketAnswer | string> {
    return new Promise((resolve) => {
      this.serverHost.call(
        { ...request, body: { port, ...http } },
        {
          onAnswer: ({ code, body }) =>
            resolve(
              code === 0
                ? 'the server is gone'
                : isStatusFailure(body)
                  ? (body.message ?? 'refused')
                  : (body as PacketAnswer),
            ),
          onEvent: () => {},
          onEnd: () => {},
        },
      );
    });
  }
}

import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { type Duplex, duplexPair } from 'node:stream';
import { type ApiRequest, isStatusFailure } from '../../../../simulation/cluster/api.ts';
import type { ServerHost } from '../../server-host.ts';
import { typeOfPage } from '../reply.ts';

/** A port of a pod. */
export interface Target {
  readonly request: ApiRequest;
  readonly port: number;
}

interface Packet {
  readonly outcome?: 'refused' | 'no-route' | 'open';
  readonly http?: { readonly status: number; readonly body: string };
  readonly speaksHttp?: true;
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
    incoming.resume();
    const target = this.targets.get(incoming.socket)!;
    const packet = await this.ask(target, incoming.url ?? '/');
    if (typeof packet === 'string' || packet.http === undefined) return void incoming.socket.destroy();
    const { status, body } = packet.http;
    outgoing.writeHead(status, {
      'content-type': typeOfPage(body),
      'content-length': Buffer.byteLength(body),
    });
    outgoing.end(body);
  }

  private ask({ request, port }: Target, path?: string): Promise<Packet | string> {
    return new Promise((resolve) => {
      this.serverHost.call(
        { ...request, body: { port, ...(path === undefined ? {} : { path }) } },
        {
          onAnswer: ({ code, body }) =>
            resolve(
              code === 0
                ? 'the server is gone'
                : isStatusFailure(body)
                  ? (body.message ?? 'refused')
                  : (body as Packet),
            ),
          onEvent: () => {},
          onEnd: () => {},
        },
      );
    });
  }
}

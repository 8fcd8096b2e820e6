import type { HttpAnswer, PacketAnswer, PacketRequest, ProgramIo } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { failOnLimit } from '../nginx/patterns.ts';
import type { Endpoint } from '../reverse-proxy/endpoints.ts';
import { Upstreams } from '../reverse-proxy/upstreams.ts';
import { locationFor, rewritten, serverFor } from './find.ts';
import { accessLine, type Noted } from './log.ts';
import { page, plainAtTls } from '../reverse-proxy/pages.ts';
import { recordRoute } from '../reverse-proxy/record-route.ts';
import { routeOf } from './route.ts';
import type { Location, Server, Site, Upstream } from './site.ts';

const HTTPS = 443;
const HEALTH = 10254;
/** CPU time per request. */
const REQUEST_CPU_US = 60;

/** The controller's current routing state. */
export interface Known {
  readonly site: Site;
  readonly endpoints: (upstream: Upstream) => readonly Endpoint[];
}

/** The controller's nginx. It proxies requests directly to pods, bypassing their Services' cluster IPs. */
export class Gate {
  private readonly io: ProgramIo;
  private readonly known: () => Known;
  private readonly upstreams: Upstreams;
  private connections = 0;

  constructor(io: ProgramIo, known: () => Known) {
    this.io = io;
    this.known = known;
    this.upstreams = new Upstreams(io);
  }

  answer(packet: PacketRequest): PacketAnswer | Process<PacketAnswer> {
    const { port, protocol, path, secure } = packet;
    if (port === HEALTH) return { outcome: 'open', http: path === '/healthz' ? { status: 200, body: '' } : page(404) };
    if (protocol !== 'HTTP') return { outcome: 'open', speaksHttp: true };
    if (port === HTTPS && !secure) return { outcome: 'open', http: plainAtTls };
    return this.serve(packet);
  }

  private *serve(packet: PacketRequest): Process<PacketAnswer> {
    const { requests = 1, port } = packet;
    const connection = (this.connections += requests);
    yield this.io.work(REQUEST_CPU_US * requests);
    const host = packet.host ?? (port === 80 ? packet.ip : `${packet.ip}:${port}`);
    const { site } = this.known();
    const server = serverFor(site, host);
    const passing: Noted = {
      packet,
      host,
      server: server.host,
      upstream: '',
      connection,
      beganUs: this.io.nowUs(),
      tried: [],
    };
    const http = yield* failOnLimit(this.route(server, passing), this.io.print, () => page(500));
    const line = accessLine(this.io, passing, http);
    for (let i = 0; i < requests; i++) this.io.print(line);
    return { outcome: 'open', http, ...(packet.secure ? { secure: true } : {}) };
  }

  private *route(server: Server, passing: Noted): Process<HttpAnswer> {
    const { packet, host } = passing;
    const location = locationFor(server, packet.path.split('?')[0]);
    recordRoute(packet, routeOf(this.known().site, location));
    passing.upstream = location?.upstream?.name ?? '';
    return redirected(server, location, packet, host) ?? (yield* this.pass(location, passing));
  }

  private *pass(location: Location | undefined, passing: Noted): Process<HttpAnswer> {
    if (!location?.upstream) return page(404);
    const { upstream, wishes } = location;
    const way = {
      name: upstream.name,
      uri: rewritten(location, passing.packet.path),
      isSecure: wishes?.isSecureBehind === true,
    };
    return yield* this.upstreams.ask(this.known().endpoints(upstream), way, passing);
  }
}

/**
 * Returns the redirect for a request that shouldn't reach a pod, or undefined. Source: ingress-nginx v1.12
 * rootfs/etc/nginx/lua/lua_ingress.lua, rewrite.
 */
function redirected(
  { certificate }: Server,
  location: Location | undefined,
  { secure, path }: PacketRequest,
  host: string,
): HttpAnswer | undefined {
  const { wishes } = location ?? {};
  if (!wishes) return undefined;
  const { forceSslRedirect, sslRedirect, redirect, appRoot } = wishes;
  if (!secure && (forceSslRedirect || (sslRedirect && certificate !== undefined)))
    return page(308, `https://${host.replace(/:\d+$/, '')}${path}`);
  if (redirect) return page(redirect.status, redirect.location);
  return appRoot !== '' && path === '/' ? page(302, `${secure ? 'https' : 'http'}://${host}${appRoot}`) : undefined;
}

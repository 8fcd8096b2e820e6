import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { Duplex } from 'node:stream';
import { getRequestListener, type HttpBindings } from '@hono/node-server';
import { Hono } from 'hono';
import { differenceLines } from '../../protocol/sessions/differences.ts';
import { SECOND_US } from '../../protocol/time.ts';
import { forbidden, internalError, type Status } from '../../simulation/cluster/api.ts';
import { bare, isLoopback, outsideAddress, outsideNames, urlOf } from './address.ts';
import { knock } from './api/handler.ts';
import { statusReply } from './api/reply.ts';
import { StreamHandler } from './api/streams/handler.ts';
import { type Identity, makePki, type Pki } from './auth/certificates.ts';
import { Authenticator, VIEWERS_ONLY_WATCH } from './auth/authenticator.ts';
import { hasSecrets } from './auth/secret-access.ts';
import { controlRoutes } from './control/routes.ts';
import { ServerHost } from './server-host.ts';
import { type Door, refusal } from './guard.ts';
import { listen } from './listen.ts';
import type { ServeOptions } from './options.ts';
import { pageRoutes } from './page.ts';
import type { AccessControl, PluginStorage, ServerHooks, ServerPlugin } from './plugin.ts';
import { isViewerUrl, ViewerHandler } from './viewers/handler.ts';
import { Viewers } from './viewers/viewers.ts';

export interface RunningServer {
  readonly port: number;
  /** `http://127.0.0.1:8001` */
  readonly url: string;
  /** The API URL with admin access, for use in a kubeconfig. */
  readonly apiUrl: string;
  /** With --tls: the certificates. */
  readonly pki: Pki | undefined;
  /** What the plug-ins added. */
  readonly hooks: readonly ServerHooks[];
  /** Milliseconds since the cluster started. */
  virtualTimeMs(): number;
  close(): Promise<void>;
}

export interface ServerSurroundings {
  /** The folder of the built page. If it's undefined or doesn't exist, no page is served. */
  readonly appFolder?: string;
  /** Called when the simulation violates an invariant. The simulation has stopped. */
  readonly onCrash: (error: unknown) => void;
  /** What features add to the server. By default, nothing. */
  readonly plugins?: readonly ServerPlugin[];
  readonly storage?: PluginStorage;
  /** Called before the host's clock first runs. */
  readonly onHost?: (serverHost: ServerHost) => void;
  /** With --tls: the certificate authority of an earlier start. */
  readonly authority?: Identity;
  /** Whether a page's connection may change the cluster. By default, all may. */
  readonly mayTouch?: (incoming: IncomingMessage) => boolean;
}

/** Clients reuse connections for longer than Node's default of 5 s, and notice too late that one was closed. */
const KEEP_ALIVE_MS = 120_000;
/** Idle time before TCP keepalive probes, which detect a client that vanished (such as a closed laptop). */
const PROBE_MS = 30_000;

/** Starts a cluster and resolves once the server is listening. Rejects with an Error that says what to do. */
export async function startServer(options: ServeOptions, surroundings: ServerSurroundings): Promise<RunningServer> {
  const serverHost = await ServerHost.start(options.session, options.speed, surroundings.onCrash);
  surroundings.onHost?.(serverHost);
  const { astrayUs, divergence } = serverHost.run;
  if (astrayUs !== undefined)
    console.error(
      `serve: ${options.data === undefined ? '--scenario' : '--data'}: at ${astrayUs / SECOND_US} s this session differs from the one that was saved, because the simulation has changed`,
    );
  for (const line of divergence ? differenceLines(divergence) : []) console.error(`  ${line}`);
  const streams = new StreamHandler(serverHost);
  const pki = options.tls === true ? await makePki(namesOf(options.host), surroundings.authority) : undefined;
  const { plugins = [], storage } = surroundings;
  const hooks = plugins.map((plugin) => plugin({ serverHost, options, pki, storage }));
  const access = hooks.find((one) => one.access)?.access;
  // Otherwise nothing would protect the server, because --class doesn't require --token.
  if (options.class && !access) {
    serverHost.stop();
    throw new Error("--class: this build of Kubeglass can't run a class");
  }
  const viewers = new ViewerHandler(new Viewers(serverHost, hooks));
  const scheme = pki === undefined ? 'http' : 'https';
  const credentials = {
    token: access?.token ?? options.token,
    identify: access && ((key: string) => access.identify(key)),
  };
  const gate: Gate = {
    keeper: new Authenticator(credentials, () => hasSecrets(serverHost.run)),
    access,
    door: { anyName: !isLoopback(options.host), scheme },
  };
  const server = serverFor(pki, listenerFor(serverHost, gate, hooks, pageOf(options, surroundings)));
  const doors: Doors = { gate, streams, viewers, mayTouch: surroundings.mayTouch ?? (() => true) };
  server.on('upgrade', (incoming, socket, head) => upgrade(doors, incoming, socket, head));
  try {
    const port = await listen(server, options);
    const url = urlOf(scheme, options.host, port);
    return {
      port,
      pki,
      url,
      hooks,
      apiUrl: pki === undefined ? url + gate.keeper.adminPath : url,
      virtualTimeMs: () => serverHost.nowUs / 1000,
      close: () => (streams.close(), viewers.close(), close(serverHost, server)),
    };
  } catch (error) {
    viewers.close();
    serverHost.stop();
    throw error;
  }
}

const apiPath = /^\/(api|apis|openapi|version|healthz|livez|readyz|metrics|logs|debug|\.well-known)(\/|\?|$)/;

/** At `/`, a browser gets the page and `kubectl get --raw /` gets the list of API paths. */
const asksForJson = ({ headers }: IncomingMessage): boolean => headers.accept?.startsWith('application/json') === true;

/** The checks that apply to every request. */
interface Gate {
  readonly keeper: Authenticator;
  readonly door: Door;
  readonly access: AccessControl | undefined;
}

/** The names in the server certificate. */
const namesOf = (host: string): readonly string[] => [
  ...new Set([
    '127.0.0.1',
    'localhost',
    '::1',
    ...(isLoopback(host) ? [bare(host)] : outsideNames(host)),
    'kubernetes',
    'kubernetes.default',
    'kubernetes.default.svc',
  ]),
];

function serverFor(pki: Pki | undefined, listener: RequestListener): Server {
  const options = { keepAliveTimeout: KEEP_ALIVE_MS, keepAlive: true, keepAliveInitialDelay: PROBE_MS };
  if (pki === undefined) return createServer(options, listener);
  // A client without a certificate can still connect, as an anonymous user.
  const server = createTlsServer(
    {
      ...options,
      cert: pki.server.certificate,
      key: pki.server.key,
      ca: pki.authority,
      requestCert: true,
      rejectUnauthorized: false,
    },
    listener,
  );
  // A certificate with a wrong signature leaves an error in OpenSSL's queue, and Node's next read then closes the
  // connection before the request is answered. Reading the certificate clears the queue.
  return server.on('secureConnection', (socket) => void (socket.authorized || socket.getPeerCertificate()));
}

/** Returns undefined if only the API is served. */
const pageOf = (
  { headless, framedBy, host, class: isClass }: ServeOptions,
  { appFolder }: ServerSurroundings,
): Hono | undefined =>
  headless || appFolder === undefined ? undefined : pageRoutes(appFolder, framedBy, outsideAddress(host), isClass);

function listenerFor(
  serverHost: ServerHost,
  { keeper, door, access }: Gate,
  hooks: readonly ServerHooks[],
  page: Hono | undefined,
): RequestListener {
  const rest = getRequestListener(routesFor(serverHost, hooks, page).fetch);
  return (incoming, outgoing) => {
    const { host, origin } = incoming.headers;
    const { right, cookie, redirect } = keeper.admit(incoming);
    const api = apiPath.test(incoming.url!) || (incoming.url === '/' && (page === undefined || asksForJson(incoming)));
    const idle =
      !access &&
      !Authenticator.looks(incoming) &&
      !hooks.some((one) => one.allowsWrite?.(incoming)) &&
      (right === 'viewer' || (right === 'subject' && !api))
        ? VIEWERS_ONLY_WATCH
        : undefined;
    const problem = refusal(host, origin, door) ?? idle;
    if (problem !== undefined) return refuse(outgoing, forbidden('', '', '', problem));
    const denial = access?.refusal(incoming, api);
    if (denial) return refuse(outgoing, denial);
    if (cookie !== undefined) outgoing.setHeader('set-cookie', cookie);
    if (redirect !== undefined)
      return void outgoing.writeHead(303, { location: redirect, 'cache-control': 'no-store' }).end();
    const maxBytes = right !== 'admin' ? access?.maxBodyBytes : undefined;
    if (api)
      return void knock(serverHost, incoming, outgoing, maxBytes).catch((error: unknown) => fail(outgoing, error));
    return void rest(incoming, outgoing);
  };
}

/** Handles an error in the HTTP layer. Only this request fails. */
function fail(outgoing: ServerResponse, error: unknown): void {
  console.error(error instanceof Error ? error.stack : String(error));
  if (outgoing.headersSent) return void outgoing.destroy();
  const { code, headers, body } = statusReply(internalError('the server could not process the request'));
  outgoing.writeHead(code, headers).end(body);
}

function refuse(outgoing: ServerResponse, status: Status): void {
  const { code, headers, body } = statusReply(status);
  outgoing.writeHead(code, headers).end(body);
}

function routesFor(
  serverHost: ServerHost,
  hooks: readonly ServerHooks[],
  page: Hono | undefined,
): Hono<{ Bindings: HttpBindings }> {
  const app = new Hono<{ Bindings: HttpBindings }>();
  app.route('/kubeglass/v1', controlRoutes(serverHost, hooks));
  if (page !== undefined) app.route('/', page);
  app.all('/*', (c) => c.text('404 page not found\n', 404));
  return app;
}

interface Doors {
  readonly gate: Gate;
  readonly streams: StreamHandler;
  readonly viewers: ViewerHandler;
  readonly mayTouch: (incoming: IncomingMessage) => boolean;
}

/** Handles an HTTP upgrade request (WebSocket or SPDY). */
function upgrade(
  { gate, streams, viewers, mayTouch }: Doors,
  incoming: IncomingMessage,
  socket: Duplex,
  head: Buffer,
): void {
  socket.on('error', () => socket.destroy());
  const { host, origin } = incoming.headers;
  const { right } = gate.keeper.admit(incoming);
  if (refusal(host, origin, gate.door) !== undefined) return turnAway(socket, '403 Forbidden');
  const { access } = gate;
  const denial = access?.refusal(incoming, !isViewerUrl(incoming.url));
  if (denial) return turnAway(socket, `${denial.code} ${denial.reason}`);
  if (isViewerUrl(incoming.url)) {
    const seat = access?.seatFor(incoming);
    if (access && !seat) return turnAway(socket, '429 Too Many Requests');
    return viewers.upgrade(incoming, socket, head, right !== 'admin' || !mayTouch(incoming), seat);
  }
  if (right === 'viewer' || !streams.upgrade(incoming, socket, head))
    turnAway(socket, right === 'viewer' ? '403 Forbidden' : '404 Not Found');
}

function turnAway(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}

function close(serverHost: ServerHost, server: Server): Promise<void> {
  serverHost.stop();
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}

import type { KubeObject } from '../../../apimachinery/meta.ts';
import { badRequest, isStatusFailure } from '../../../apimachinery/status.ts';
import { isConnectionFailure } from '../../../client-go/index.ts';
import { apiRequestOf } from '../../../apimachinery/http-request.ts';
import type { HttpAnswer, PacketRequest } from '../../../contracts/programs.ts';
import { type Process, Signal } from '../../../engine/index.ts';
import { bool, text } from '../arguments/flags.ts';
import type { Command } from '../command.ts';
import { fail, KubectlError } from '../errors.ts';
import { LocalPorts } from '../listen.ts';
import type { Request, Session } from '../session.ts';
import { rawLog, textOf } from './raw.ts';

const LOCAL_HOST = /^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/;
const REJECTED_PATH = /^\/api\/.*\/pods\/.*\/(exec|attach)/;
const MATCH_ALL = /^\^?\.?\*\$?$/;

/**
 * Serves the Kubernetes API on a local port, with kubectl's credentials. Source: kubectl pkg/proxy/proxy_server.go.
 * Differs: `kubectl proxy` doesn't stream watches or logs, serve files or use Unix sockets, and `--accept-hosts` only
 * takes a pattern that matches every host.
 */
export const proxy: Command = {
  name: 'proxy',
  flags: [
    text('port', 'p', '8001'),
    text('address', undefined, '127.0.0.1'),
    text('api-prefix', undefined, '/'),
    text('accept-hosts'),
    bool('disable-filter'),
    text('www', 'w'),
    text('unix-socket', 'u'),
  ],
  *run(session, { flags }) {
    const hosts = flags.text('accept-hosts');
    if (hosts !== '' && !MATCH_ALL.test(hosts)) fail(`only --accept-hosts='.*' is simulated`);
    const [address, wanted] = [flags.text('address'), flags.text('port')];
    if (!/^\d+$/.test(wanted) || Number(wanted) > 65_535) fail(`listen tcp: address ${wanted}: invalid port`);
    const isAllowed = ({ host = 'localhost', path }: PacketRequest): boolean =>
      flags.bool('disable-filter') || ((hosts !== '' || LOCAL_HOST.test(host)) && !REJECTED_PATH.test(path));
    const ports = new LocalPorts(session, 'proxy', [address]);
    try {
      const port = ports.listen(Number(wanted), function* (packet) {
        if (packet.protocol !== 'HTTP') return { outcome: 'open', speaksHttp: true };
        const http = isAllowed(packet) ? yield* answer(session, packet) : { status: 403, body: 'Forbidden\n' };
        return { outcome: 'open', http };
      });
      if (port === undefined) fail(`listen tcp ${address}:${wanted}: bind: address already in use`);
      session.line(`Starting to serve on ${address === '0.0.0.0' ? '[::]' : address}:${port}`);
      yield* new Signal().wait();
    } finally {
      ports.close();
    }
  },
};

function* answer(session: Session, packet: PacketRequest): Process<HttpAnswer> {
  try {
    const request = apiRequestOf(packet);
    if (request) return 'code' in request ? json(request) : yield* resource(session, request, packet.path);
    const { code, body } = yield* session.fetch(packet.path);
    return typeof body === 'string' ? { status: code, body } : json(body, code);
  } catch (error) {
    if (error instanceof KubectlError) return json(badRequest(error.message));
    throw error;
  }
}

function* resource(session: Session, request: Request, uri: string): Process<HttpAnswer> {
  const { verb, subresource } = request;
  if (verb === 'watch' || (subresource === 'log' && /[?&]follow=(1|true)/.test(uri)))
    return { status: 501, body: 'Streaming through kubectl proxy is not simulated. Use kubectl get -w or logs -f.\n' };
  if (subresource === 'log') {
    const text = yield* rawLog(session, request, uri);
    return typeof text === 'string' ? { status: 200, body: text } : json(text);
  }
  const reply = yield* session.send(request);
  if (isStatusFailure(reply)) return json(reply);
  if (subresource === 'proxy') return (reply as unknown as { readonly http: HttpAnswer }).http;
  return json(JSON.parse(textOf(reply as KubeObject)), verb === 'create' ? 201 : 200);
}

/** The API server indents JSON for curl, wget and browsers. */
function json(body: unknown, status = 200): HttpAnswer {
  if (isStatusFailure(body) && isConnectionFailure(body))
    return { status: 502, body: `error trying to reach the API server: ${body.message}\n` };
  return { status: isStatusFailure(body) ? body.code : status, body: JSON.stringify(body, undefined, 2) };
}

import type { Endpoints, Node, Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject, Typed } from '../../../apimachinery/meta.ts';
import type { ApiResponse } from '../../../apimachinery/request.ts';
import {
  badRequest,
  failure,
  isStatusFailure,
  notFound,
  serviceUnavailable,
  type Status,
} from '../../../apimachinery/status.ts';
import type { HttpCall } from '../../../apimachinery/http-request.ts';
import { refuses } from '../../../contracts/leniency.ts';
import type { HttpAnswer, PacketAnswer } from '../../../contracts/programs.ts';
import { isNetworkFailure, type Process } from '../../../engine/index.ts';
import { kernelOf } from '../../../linux/index.ts';
import { dialProblems, readyBackends } from '../backends.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';

const TIMEOUT_US = 30_000_000;
const KUBELET_PORT = '10250';

/** The destination of a proxied request. */
interface Location {
  readonly ip: string;
  readonly port: number;
  readonly secure: boolean;
}

/** `[scheme:]name[:port]`, which is how the object is named in the path. */
interface Named {
  readonly scheme: string;
  readonly name: string;
  readonly port: string;
}

/**
 * Proxies an HTTP request to a pod, a Service's pod, or a node. The request body is an `HttpCall`, and the response is
 * `{http}`. Source: kubernetes v1.32 pkg/registry/core/{pod,service,node}, ResourceLocation; apimachinery
 * pkg/util/proxy/transport.go, RoundTrip. Differs: the API server's proxy adds no `X-Forwarded` headers, and
 * doesn't rewrite links in HTML. A kubelet answers only GET and HEAD.
 */
export function* proxy(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const { path, method, agent, headers, data } = (scope.request.body ?? {}) as Partial<HttpCall>;
  const call = { path: path || '/', method, agent, headers, data };
  const { resource } = scope.resource.kind;
  const named = nameOf(scope.name);
  if (named === undefined) return respond(badRequest(`invalid ${resource.slice(0, -1)} request "${scope.name}"`));
  if (resource === 'nodes' && (named.port === '' || named.port === KUBELET_PORT))
    return respond(yield* askKubelet(server, named.name, call));
  const location = locationOf(server, scope, resource, named);
  return respond(isStatusFailure(location) ? location : yield* askPort(server, scope, location, call));
}

/** Source: apimachinery pkg/util/net/port_split.go, SplitSchemeNamePort. */
function nameOf(text: string): Named | undefined {
  const parts = text.split(':');
  const [scheme, name, port = ''] = parts.length === 3 ? parts : ['', ...parts];
  return parts.length > 3 || !['', 'http', 'https'].includes(scheme) || name === ''
    ? undefined
    : { scheme, name, port };
}

function locationOf(server: ApiServer, scope: Scope, resource: string, named: Named): Location | Status {
  const object = <T>(kind: string, namespace = scope.namespace): Typed<T> | undefined =>
    server.resources.get('', kind)?.cached(namespace, named.name) as Typed<T> | undefined;
  const at = (ip: string, port: number): Location => ({ ip, port, secure: named.scheme === 'https' });
  const found = object<KubeObject>(resource);
  if (found === undefined) return notFound('', resource, named.name);
  if (resource === 'nodes') {
    const [address] = (found as Typed<Node>).status?.addresses ?? [];
    return at(address?.address ?? '', Number(named.port));
  }
  if (resource === 'services')
    return endpointOf(server, found as Typed<Service>, object<Endpoints>('endpoints'), named.port, at);
  const { spec, status } = found as Typed<Pod>;
  if (!status?.podIP) return badRequest('address not allowed');
  const [declared] = spec?.containers.flatMap(({ ports = [] }) => ports) ?? [];
  return at(status.podIP, named.port === '' ? (declared?.containerPort ?? 80) : Number(named.port));
}

/** Picks a ready endpoint for a Service port, which is given by number or name. */
function endpointOf(
  server: ApiServer,
  { metadata, spec }: Typed<Service>,
  endpoints: Typed<Endpoints> | undefined,
  port: string,
  at: (ip: string, port: number) => Location,
): Location | Status {
  const isNumber = /^\d+$/.test(port);
  const declared = isNumber ? spec?.ports?.find((one) => one.port === Number(port)) : undefined;
  if (isNumber && declared === undefined)
    return serviceUnavailable(`no service port ${port} found for service "${metadata.name}"`);
  if (endpoints === undefined) return notFound('', 'endpoints', metadata.name!);
  const wanted = isNumber ? (declared?.name ?? '') : port;
  const places = readyBackends(endpoints, wanted).map((one) => at(one.ip, one.port));
  if (places.length === 0) return serviceUnavailable(`no endpoints available for service "${metadata.name}"`);
  return places[server.self.engine.random.stream(`${server.self.id}/proxy`).int(places.length)];
}

type Answer = { readonly http: HttpAnswer } | Status;

function* askPort(server: ApiServer, scope: Scope, { ip, port, secure }: Location, call: HttpCall): Process<Answer> {
  const { engine, machine } = server.self;
  const { about } = scope.place();
  const packet = { ip, port, protocol: 'HTTP', secure, ...call };
  const reply = (yield* kernelOf(engine, machine).routing.send('', packet, about, TIMEOUT_US)) as
    PacketAnswer | { readonly outcome: 'timeout' };
  if (reply.outcome === 'open' && reply.http !== undefined) return { http: redirected(reply.http, scope, ip) };
  return unreachable(reply.outcome === 'open' ? 'EOF' : `dial tcp ${ip}:${port}: ${dialProblems[reply.outcome]}`);
}

/** Keeps a redirect to the same pod inside the proxy. Source: apimachinery pkg/util/proxy/transport.go, rewriteURL. */
function redirected(http: HttpAnswer, { resource, namespace, name }: Scope, ip: string): HttpAnswer {
  const [, host = ip, path] = /^(?:(?:https?:)?\/\/([^/:]+)(?::\d+)?)?(\/(?!\/).*)$/.exec(http.location ?? '') ?? [];
  if (path === undefined || host !== ip) return http;
  const prefix = `/api/v1${namespace ? `/namespaces/${namespace}` : ''}/${resource.kind.resource}/${name}/proxy`;
  return { ...http, location: path.startsWith(prefix) ? path : prefix + path };
}

const unreachable = (why: string): Status => serviceUnavailable(`error trying to reach service: ${why}`);

function* askKubelet(server: ApiServer, node: string, { path, method = 'GET' }: HttpCall): Process<Answer> {
  if (method !== 'GET' && method !== 'HEAD' && refuses(server.self.engine.leniency, 9))
    return failure(405, 'MethodNotAllowed', `Kubeglass doesn't simulate a ${method} request to a kubelet`);
  const kubelet = server.options.kubelet?.(node);
  if (kubelet === undefined) return notFound('', 'nodes', node);
  const reply = yield* server.self.engine.network.call<HttpAnswer>(server.self, kubelet, 'http', `GET ${path}`, path, {
    about: `nodes/${node}`,
    timeoutUs: TIMEOUT_US,
  });
  return isNetworkFailure(reply) ? unreachable(`dial tcp ${node}:${KUBELET_PORT}: i/o timeout`) : { http: reply };
}

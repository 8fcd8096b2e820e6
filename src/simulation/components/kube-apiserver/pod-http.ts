import { readJson } from '../../apimachinery/json-syntax.ts';
import type { ApiQuery, ApiRequest, PatchType } from '../../apimachinery/request.ts';
import { parsePath, type ResourcePath, verbOf } from '../../apimachinery/request-path.ts';
import { badRequest, failure, isStatusFailure, type Status, unauthorized } from '../../apimachinery/status.ts';
import type { Leniency } from '../../contracts/leniency.ts';
import type { HttpAnswer, PacketRequest } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { fieldOrderModule } from '../../kinds/schema/lazy.ts';
import { serviceAccountOf } from './authentication.ts';
import type { Discovery } from './discovery/discovery.ts';
import { loopbackContext } from './loopback.ts';
import type { ApiServer } from './server.ts';

export function* ask(server: ApiServer, discovery: Discovery, packet: PacketRequest): Process<HttpAnswer> {
  const { token, agent = '' } = packet;
  const who = { user: '', userAgent: agent, credential: token === undefined ? {} : { token } };
  if (token !== undefined && isForeignToken(server, token, packet.source)) return written(unauthorized());
  const [path, search = ''] = packet.path.split(/\?(.*)/s);
  const place = placeIn(path);
  if (place === 'malformed') return written(badRequest('invalid URL escape'));
  if (place === undefined) {
    const { code, body } = yield* discovery.handle({ path, search, accept: '*/*', ...who });
    return { status: code, body: typeof body === 'string' ? body : JSON.stringify(body, undefined, 2) };
  }
  const request = requestOf(packet, place, search, server.self.engine.leniency);
  if ('code' in request) return written(request);
  const { code, body } = yield* server.handle({ ...request, ...who }, loopbackContext(server));
  if (place.subresource === 'proxy' && code === 200) return (body as { readonly http: HttpAnswer }).http;
  const { inGoOrder } = yield* fieldOrderModule.load();
  return { status: code, body: JSON.stringify(inGoOrder(body as object), undefined, 2) };
}

/** Whether tokens are isolated, and this one doesn't come from a pod in its ServiceAccount's namespace. */
function isForeignToken({ access, resources, options }: ApiServer, token: string, source = ''): boolean {
  const role = options.tokenIsolationRole;
  if (role === undefined || !resources.get('rbac.authorization.k8s.io', 'clusterroles')?.cached('', role)) return false;
  const user = access.identify({ user: '', credential: { token } });
  const namespace = isStatusFailure(user) ? undefined : serviceAccountOf(user.name)?.namespace;
  if (namespace === undefined) return true;
  return !resources
    .get('', 'pods')!
    .cacher.shelves.list(namespace)
    .some(({ spec, status }) => !spec.hostNetwork && status?.podIP === source && status.phase === 'Running');
}

const written = (status: Status): HttpAnswer => ({
  status: status.code,
  body: JSON.stringify(status, undefined, 2),
});

function placeIn(path: string): ResourcePath | undefined | 'malformed' {
  try {
    return parsePath(path);
  } catch {
    return 'malformed';
  }
}

type Asked = Omit<ApiRequest, 'user' | 'userAgent'>;

/** Converts an HTTP method and path to an API request. Returns a Status if it isn't supported. */
function requestOf(
  { method = 'GET', agent, data, headers }: PacketRequest,
  place: ResourcePath,
  search: string,
  { dropsRequestOptions }: Leniency,
): Asked | Status {
  const { behind, watched: _watched, ...path } = place;
  const verb = verbOf(method === 'HEAD' ? 'GET' : method, path, false);
  if (verb === undefined)
    return failure(405, 'MethodNotAllowed', 'the server does not allow this method on the requested resource', {});
  if (verb === 'connect') return badRequest('Upgrade request required');
  if (behind !== undefined)
    return {
      ...path,
      verb,
      body: { path: search ? `${behind}?${search}` : behind, request: { method, agent, data, headers } },
    };
  const patchType = (!dropsRequestOptions && headers?.['content-type']) || 'application/merge-patch+json';
  const body = data === undefined ? { value: undefined } : readJson(data);
  if ('error' in body) return badRequest(body.error);
  return {
    ...path,
    verb,
    query: queryOf(search, dropsRequestOptions),
    ...(verb === 'patch' ? { contentType: patchType as PatchType } : {}),
    body: body.value,
  };
}

/** Parses a query string. */
function queryOf(search: string, dropsOptions = false): ApiQuery {
  const values = new Map(search.split('&').map((part) => part.split(/=(.*)/s) as [string, string]));
  const text = (name: keyof ApiQuery): ApiQuery => {
    const value = values.get(name);
    return value === undefined ? {} : { [name]: value.replace(/%([0-9A-Fa-f]{2})/g, unescaped) };
  };
  const limit = Number(values.get('limit'));
  const selection = { ...text('labelSelector'), ...text('fieldSelector'), ...(limit > 0 ? { limit } : {}) };
  if (dropsOptions) return selection;
  const dryRun = values.has('dryRun') && { dryRun: [values.get('dryRun')!] };
  const force = values.get('force') === 'true' && { force: true };
  return {
    ...selection,
    ...text('continue'),
    ...text('fieldManager'),
    ...text('propagationPolicy'),
    ...dryRun,
    ...force,
  };
}

const unescaped = (_: string, digits: string): string => String.fromCharCode(parseInt(digits, 16));

import type { ApiRequest } from '../../apimachinery/request.ts';
import { isStatusFailure, type Status, unauthorized } from '../../apimachinery/status.ts';
import { apiRequestOf } from '../../apimachinery/http-request.ts';
import type { HttpAnswer, PacketRequest } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { fieldOrderModule } from '../../kinds/schema/lazy.ts';
import { serviceAccountOf } from './authentication.ts';
import type { Discovery } from './discovery/discovery.ts';
import { loopbackContext } from './loopback.ts';
import type { ApiServer } from './server.ts';

/** Answers an HTTP request from a pod. Differs: `curl` in a pod can't watch resources. */
export function* ask(server: ApiServer, discovery: Discovery, packet: PacketRequest): Process<HttpAnswer> {
  const { token, agent = '' } = packet;
  const who = { user: '', userAgent: agent, credential: token === undefined ? {} : { token } };
  if (token !== undefined && isForeignToken(server, token, packet.source)) return written(unauthorized());
  const asked = apiRequestOf(packet);
  if (asked === undefined) {
    const [path, search = ''] = packet.path.split('?');
    const { code, body } = yield* discovery.handle({ path, search, accept: '*/*', ...who });
    return { status: code, body: typeof body === 'string' ? body : JSON.stringify(body, undefined, 2) };
  }
  if ('code' in asked) return written(asked);
  const whole = { ...asked, ...who };
  const request = server.self.engine.leniency.dropsRequestOptions ? withoutOptions(whole) : whole;
  if (request.verb === 'watch') return { status: 501, body: 'A watch over HTTP from a pod is not simulated.\n' };
  const { code, body } = yield* server.handle(request, loopbackContext(server));
  if (request.subresource === 'proxy' && code === 200) return (body as { readonly http: HttpAnswer }).http;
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

function withoutOptions(request: ApiRequest): ApiRequest {
  const { labelSelector, fieldSelector, limit } = request.query ?? {};
  const patchType = request.verb === 'patch' && ({ contentType: 'application/merge-patch+json' } as const);
  const verb = request.verb === 'watch' ? 'list' : request.verb;
  return { ...request, verb, query: { labelSelector, fieldSelector, limit }, ...patchType };
}

import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiResponse } from '../../../apimachinery/request.ts';
import { badRequest, failure, isStatusFailure, notFound, type Status } from '../../../apimachinery/status.ts';
import type { KubeletAnswer, KubeletCall } from '../../../contracts/kubelet.ts';
import { isNetworkFailure, type Process, relay, type Stream } from '../../../engine/index.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';

/**
 * Proxies logs, exec, attach and port-forward to the pod's kubelet. Source: kubernetes v1.32
 * pkg/registry/core/pod/rest/log.go and subresources.go.
 */
export function* connectToKubelet(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const pod = scope.cached;
  if (pod === undefined) return respond(scope.notFound());
  const call = kubeletCall(scope, pod);
  if (isStatusFailure(call)) return respond(call);
  const { nodeName } = pod.spec as PodSpec;
  if (!nodeName)
    return respond(
      call.method === 'containerLogs' ? { lines: [] } : badRequest(`pod ${scope.name} does not have a host assigned`),
    );
  const kubelet = server.options.kubelet?.(nodeName);
  // The kubelet's address comes from its Node object.
  if (kubelet === undefined) return respond(notFound('', 'nodes', nodeName));
  const { about } = scope.place();
  const reply = yield* server.self.engine.network.call<KubeletAnswer>(
    server.self,
    kubelet,
    'kubelet',
    scope.subresource,
    call,
    { about },
  );
  if (isNetworkFailure(reply))
    return respond(
      failure(
        500,
        'InternalError',
        `Get "https://${nodeName}:10250/${call.method}/${scope.namespace}/${scope.name}": ${reply.reason}`,
      ),
    );
  if ('message' in reply) return respond(refusal(reply.code, reply.message));
  return respond('stream' in reply ? passOn(scope, reply.stream as Stream, about) : reply);
}

/** Relays a stream between the kubelet and the client. */
function passOn(scope: Scope, source: Stream, about: string): { readonly stream: Stream } {
  const stream = scope.context.openStream();
  relay(source, stream, 'response', scope.subresource, about);
  return { stream };
}

const methods: Readonly<Record<string, KubeletCall['method']>> = {
  log: 'containerLogs',
  exec: 'exec',
  attach: 'attach',
  portforward: 'portForward',
};

function kubeletCall(scope: Scope, pod: KubeObject): KubeletCall | Status {
  const place = { method: methods[scope.subresource], namespace: scope.namespace, pod: scope.name };
  const options = (scope.request.body ?? {}) as { readonly container?: string; readonly command?: readonly string[] };
  if (place.method === 'portForward') return { ...options, ...place } as KubeletCall;
  const container = containerOf(pod, options.container);
  if (typeof container !== 'string') return container;
  if (place.method === 'exec' && !options.command?.length)
    return badRequest('you must specify at least 1 command for the container');
  return { ...options, ...place, container } as KubeletCall;
}

const namesOf = (containers: readonly { readonly name: string }[] | undefined): string[] =>
  (containers ?? []).map(({ name }) => name);

/** Source: kubernetes v1.32 pkg/registry/core/pod/strategy.go, LogLocation and streamLocation. */
function containerOf({ metadata, spec }: KubeObject, wanted: string | undefined): string | Status {
  const { containers, initContainers, ephemeralContainers } = spec as PodSpec;
  const names = namesOf(containers);
  const all = [...names, ...namesOf(initContainers), ...namesOf(ephemeralContainers)];
  if (wanted)
    return all.includes(wanted) ? wanted : badRequest(`container ${wanted} is not valid for pod ${metadata.name}`);
  if (names.length === 1) return names[0];
  const also = initContainers?.length ? ` or one of the init containers: [${namesOf(initContainers).join(' ')}]` : '';
  return badRequest(
    `a container name must be specified for pod ${metadata.name}, choose one of: [${names.join(' ')}]${also}`,
  );
}

const refusal = (code: number, message: string): Status =>
  code === 400 ? badRequest(message) : failure(code, code === 404 ? 'NotFound' : 'InternalError', message);

import type { ApiResponse, ApiVerb } from '../../../apimachinery/request.ts';
import { methodNotSupported, type Status } from '../../../apimachinery/status.ts';
import { servedSubresources } from '../../../kinds/kind.ts';
import { methodNotAllowed, unknownPath } from '../errors.ts';
import type { Process } from '../../../engine/index.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { bindPod, createBinding } from '../registry/pod-binding.ts';
import { evictPod } from '../registry/pod-eviction.ts';
import { getScale, patchScale, updateScale } from '../registry/scale.ts';
import { finalizeNamespace } from '../registry/namespace-lifecycle.ts';
import type { Operation } from '../admission/plugin.ts';
import { admissionRequest } from '../admission-request.ts';
import { answerComputed, isComputed } from '../computed/answer.ts';
import { connectToKubelet } from './connect.ts';
import { create } from './create.ts';
import { deleteCollection, deleteOne } from './delete.ts';
import { get } from './get.ts';
import { list } from './list.ts';
import { patch } from './patch.ts';
import { update } from './update.ts';
import { watch } from './watch.ts';
import { apiFeaturesModule } from '../lazy.ts';
import { reviewKinds } from '../../../kinds/review/kinds.ts';
import { createToken } from '../registry/service-account-token.ts';

type Handler = (server: ApiServer, scope: Scope) => Process<ApiResponse<unknown>>;
type Handlers = Partial<Record<ApiVerb, Handler>>;

const objectHandlers: Handlers = {
  get,
  list,
  watch,
  create,
  update,
  patch,
  delete: deleteOne,
  deletecollection: deleteCollection,
};

const proxy: Handler = (server, scope) => apiFeaturesModule.run((features) => features.proxy(server, scope));

/** Reviews only support create, which returns the result immediately. */
const reviewHandlers: Handlers = {
  create: (server, scope) => apiFeaturesModule.run((features) => features.answerReview(server, scope)),
};
const reviews = new Set(reviewKinds.map(({ group, resource }) => `${group}/${resource}`));

/** The handlers for each subresource, shared by all kinds. */
const subresourceHandlers: Readonly<Record<string, Handlers>> = {
  status: { get, update, patch },
  approval: { get, update, patch },
  scale: { get: getScale, update: updateScale, patch: patchScale },
  binding: { create: bindPod },
  eviction: { create: evictPod },
  token: { create: createToken },
  finalize: { update: finalizeNamespace },
  ephemeralcontainers: { get, update, patch },
  resize: { get, update, patch },
  log: { get: connectToKubelet, connect: connectToKubelet },
  exec: { connect: connectToKubelet, create: connectToKubelet },
  attach: { connect: connectToKubelet },
  portforward: { connect: connectToKubelet },
  proxy: { get: proxy, create: proxy, update: proxy, patch: proxy, delete: proxy },
};

/** Finds and starts the handler for a request. */
export function route(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  if (createsBinding(scope)) return createBinding(server, scope);
  if (isComputed(server, scope)) return answerComputed(server, scope);
  const known =
    scope.subresource === '' || servedSubresources(scope.resource.kind, scope.release).includes(scope.subresource);
  const handlers =
    scope.subresource === ''
      ? reviews.has(scope.resource.id)
        ? reviewHandlers
        : objectHandlers
      : subresourceHandlers[scope.subresource];
  if (!known || handlers === undefined) return refuse(unknownPath());
  if (scope.resource.terminating && scope.request.verb === 'create') return refuse(terminating(scope));
  const handler = handlers[scope.request.verb];
  if (handler === undefined) return refuse(methodNotAllowed());
  const operation = server.admission.webhooks.exist && actions[scope.subresource];
  return operation ? afterWebhooks(server, scope, operation, handler) : handler(server, scope);
}

/** The subresources that store no object of their own, and the operation that a webhook's rules know them by. */
const actions: Readonly<Record<string, Operation>> = {
  binding: 'CREATE',
  eviction: 'CREATE',
  token: 'CREATE',
  exec: 'CONNECT',
  attach: 'CONNECT',
  portforward: 'CONNECT',
  proxy: 'CONNECT',
};

function* afterWebhooks(
  server: ApiServer,
  scope: Scope,
  operation: Operation,
  handler: Handler,
): Process<ApiResponse<unknown>> {
  const calls = server.admission.webhooks.check(admissionRequest(scope, operation, undefined, undefined));
  const refusal = calls && (yield* calls);
  return refusal ? respond(refusal) : yield* handler(server, scope);
}

const createsBinding = ({ resource, request, subresource }: Scope): boolean =>
  resource.id === '/bindings' && request.verb === 'create' && subresource === '';

function* refuse(status: Status): Process<ApiResponse<unknown>> {
  return respond(status);
}

/** Source: kubernetes v1.32 apiextensions-apiserver pkg/apiserver/customresource_handler.go, ServeHTTP. */
function terminating({ resource: { kind }, request: { verb } }: Scope): Status {
  return {
    ...methodNotSupported(kind.group, kind.resource, verb),
    message: `${verb} not allowed while custom resource definition is terminating`,
  };
}

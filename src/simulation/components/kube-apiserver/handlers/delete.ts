import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiQuery, ApiResponse } from '../../../apimachinery/request.ts';
import { forbidden, isNotFound, isStatusFailure, type Status, success } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { systemPriorities } from '../../../kinds/scheduling/priority-class.ts';
import { admissionRequest } from '../admission-request.ts';
import { apiFeaturesModule } from '../lazy.ts';
import { restoreService } from '../bootstrap.ts';
import { freshEnough } from '../freshness.ts';
import { type Deletion, deleteObject } from '../registry/delete.ts';
import { deleteNamespace } from '../registry/namespace-lifecycle.ts';
import { respond, Scope } from '../scope.ts';
import { select } from '../selection.ts';
import type { ApiServer } from '../server.ts';
import { checkDeleteOptions } from './options.ts';

/** DELETE of one object. Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/endpoints/handlers/delete.go. */
export function* deleteOne(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const wrong = checkDeleteOptions(optionsOf(scope));
  if (wrong !== undefined) return respond(wrong);
  if (isSystemPriority(scope))
    return respond(
      forbidden(
        'scheduling.k8s.io',
        'priorityclasses',
        scope.name,
        'this is a system priority class and cannot be deleted',
      ),
    );
  const deletion = yield* admittedDeletion(server, scope, optionsOf(scope));
  return isStatusFailure(deletion) ? respond(deletion) : respond(answerOf(scope, deletion));
}

/**
 * System PriorityClasses can't be deleted, although deleting a collection bypasses this check. Source: kubernetes v1.32
 * pkg/registry/scheduling/priorityclass/storage/storage.go, Delete.
 */
const isSystemPriority = ({ resource, name }: Scope): boolean =>
  resource.id === 'scheduling.k8s.io/priorityclasses' && systemPriorities.has(name);

/** Deletes every object that matches the selectors, one at a time, and returns the list of deleted objects. */
export function* deleteCollection(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const wrong = checkDeleteOptions(optionsOf(scope));
  if (wrong !== undefined) return respond(wrong);
  const { labelSelector, fieldSelector, resourceVersion = '' } = scope.query;
  const selection = select(scope.resource, scope.namespace, undefined, labelSelector, fieldSelector);
  if (isStatusFailure(selection)) return respond(selection);
  const stale = yield* freshEnough(server, scope.resource, resourceVersion);
  if (stale !== undefined) return respond(stale);
  const items: KubeObject[] = [];
  for (const object of selection.list()) {
    const one = scopeOf(scope, object);
    const deletion = yield* admittedDeletion(server, one, optionsOf(scope));
    if (isNotFound(deletion)) continue;
    if (isStatusFailure(deletion)) return respond(deletion);
    items.push(deletion.object);
    scope.committedUs = one.committedUs;
  }
  const { listKind, apiVersion, cacher } = scope.resource;
  return respond({ kind: listKind, apiVersion, metadata: { resourceVersion: String(cacher.revision) }, items });
}

function* admittedDeletion(server: ApiServer, scope: Scope, options: ApiQuery): Process<Deletion | Status> {
  const request = admissionRequest(scope, 'DELETE', undefined, scope.cached);
  const refusal = server.admission.admit(request);
  if (isStatusFailure(refusal)) return refusal;
  const denied = server.admission.validate(request);
  if (denied !== undefined) return denied;
  const calls = scope.cached && server.admission.webhooks.check(request);
  const failed = calls && (yield* calls);
  if (failed) return failed;
  switch (scope.resource.id) {
    case '/namespaces':
      return yield* deleteNamespace(server, scope, options);
    case 'apiextensions.k8s.io/customresourcedefinitions':
      return yield* (yield* apiFeaturesModule.load()).deleteDefinition(server, scope, options);
    case '/services':
      if (scope.namespace === 'default' && scope.name === 'kubernetes') server.self.spawn(restoreService(server));
      return yield* deleteObject(server, scope, options);
    default:
      return yield* deleteObject(server, scope, options);
  }
}

/** DeleteOptions may come in the query or as the body. */
function optionsOf(scope: Scope): ApiQuery {
  const { body } = scope.request;
  const options = typeof body === 'object' && body !== null ? { ...scope.query, ...(body as ApiQuery) } : scope.query;
  const { orphanDependents, propagationPolicy } = options;
  return orphanDependents === undefined || propagationPolicy !== undefined
    ? options
    : { ...options, orphanDependents: undefined, propagationPolicy: orphanDependents ? 'Orphan' : 'Background' };
}

function scopeOf(scope: Scope, { metadata }: KubeObject): Scope {
  return new Scope(
    { ...scope.request, namespace: metadata.namespace, name: metadata.name },
    scope.resource,
    scope.user,
    scope.context,
    scope.conversion,
  );
}

/** Most kinds return a Status if the object is gone, or the object if it's still terminating. */
function answerOf(scope: Scope, { object, gone }: Deletion): KubeObject | Status {
  if (!gone || scope.resource.returnsDeleted) return object;
  const { group, resource } = scope.resource.kind;
  return success({ name: scope.name, ...(group === '' ? {} : { group }), kind: resource, uid: object.metadata.uid });
}

import type { ApiResponse } from '../../../apimachinery/request.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { freshEnough } from '../freshness.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { presentOne } from '../table.ts';

/**
 * Gets one object from etcd, or from the cache if the client's resourceVersion allows it. Source: kubernetes v1.32
 * .../endpoints/handlers/get.go.
 */
export function* get(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const { resourceVersion = '' } = scope.query;
  const stale = resourceVersion === '' ? undefined : yield* freshEnough(server, scope.resource, resourceVersion);
  if (stale !== undefined) return respond(stale);
  const object = resourceVersion === '' ? yield* server.storage.get(scope.place()) : scope.cached;
  if (isStatusFailure(object)) return respond(object);
  if (object === undefined) return respond(scope.notFound());
  return respond(presentOne(scope, object, server.clock.nowUs));
}

import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiResponse } from '../../../apimachinery/request.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { methodNotAllowed } from '../errors.ts';
import { present } from '../handlers/list.ts';
import { respond, type Scope } from '../scope.ts';
import { select } from '../selection.ts';
import type { ApiServer } from '../server.ts';
import { presentOne } from '../table.ts';
import { apiServices } from './api-services.ts';
import { componentStatuses } from './component-statuses.ts';

/** Computes a resource's objects. */
type Compute = (server: ApiServer) => readonly KubeObject[];

const computed: Readonly<Record<string, Compute | undefined>> = {
  '/bindings': undefined,
  '/componentstatuses': componentStatuses,
  'apiregistration.k8s.io/apiservices': apiServices,
};

/** Returns true for a resource that's computed on request. */
export const isComputed = (resource: string): boolean => resource in computed;

/** Handles get and list for a computed resource. */
export function* answerComputed(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const { verb } = scope.request;
  const compute = computed[scope.resource.id];
  if (compute === undefined || (verb !== 'get' && verb !== 'list')) return respond(methodNotAllowed());
  const { deprecationWarning } = scope.resource.kind;
  if (deprecationWarning !== undefined) scope.warnings = [deprecationWarning];
  const objects = compute(server);
  if (verb === 'get') {
    const object = objects.find(({ metadata }) => metadata.name === scope.name);
    return respond(object === undefined ? scope.notFound() : presentOne(scope, object, server.clock.nowUs));
  }
  const selection = select(scope.resource, '', undefined, scope.query.labelSelector, scope.query.fieldSelector);
  if (isStatusFailure(selection)) return respond(selection);
  return respond(
    present(server, scope, {
      items: objects.filter((object) => selection.matches(object)),
      revision: server.resources.get('', 'namespaces')?.cacher.revision ?? 0,
    }),
  );
}

import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiResponse } from '../../../apimachinery/request.ts';
import { badRequest, isNotFound, isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { decodeStored } from '../decode.ts';
import { applyPatch } from '../field-manager/apply-patch.ts';
import { createOnUpdate, updateObject } from '../registry/update.ts';
import { respond, type Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { checkName, rulesOf } from './update.ts';

/**
 * Handles a server-side apply PATCH, creating the object if it doesn't exist. Source: kubernetes v1.32
 * .../endpoints/handlers/patch.go, applyPatcher.
 */
export function* applyConfiguration(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const config = configOf(scope);
  if (isStatusFailure(config)) return respond(config);
  const renew = (current: KubeObject): KubeObject | Status => applied(server, scope, current, config);
  const stored = yield* updateObject(server, scope, renew, rulesOf(scope));
  if (!isNotFound(stored) || scope.subresource !== '') return respond(stored);
  const made = applied(server, scope, undefined, config);
  if (isStatusFailure(made)) return respond(made);
  return respond(yield* createOnUpdate(server, scope, made), 201);
}

/** Returns the apply configuration in the storage version. */
function configOf({ request: { body }, conversion }: Scope): KubeObject | Status {
  if (typeof body !== 'object' || body === null || Array.isArray(body))
    return badRequest(
      'error decoding YAML: error unmarshaling JSON: json: cannot unmarshal into Go value of type map[string]interface {}',
    );
  return conversion === undefined ? (body as KubeObject) : conversion.toStored(body as KubeObject);
}

/** Returns the decoded, defaulted object after an Apply, and records its managers in the scope. */
function applied(
  server: ApiServer,
  scope: Scope,
  current: KubeObject | undefined,
  config: KubeObject,
): KubeObject | Status {
  const result = applyPatch(scope, server.clock, current, config);
  if (isStatusFailure(result)) return result;
  const object = result.object === current ? current : decodeStored(scope, result.object);
  if (isStatusFailure(object)) return object;
  scope.ledger = result.ledger;
  return checkName(scope, object) ?? object;
}

import { deepEqual } from '../../../apimachinery/equality.ts';
import { isConflict, isNotFound, type Status } from '../../../apimachinery/status.ts';
import { formatTime } from '../../../apimachinery/time.ts';
import { isFailure } from '../../../client-go/index.ts';
import { staleDiscoveryError } from '../../../client-go/discovery.ts';
import type { Process } from '../../../engine/index.ts';
import type { SyncResult } from '../context.ts';
import { textOf } from '../failures.ts';
import { deletionConditions } from './conditions.ts';
import { deleteContent } from './content.ts';
import type { NamespaceController, NamespaceObject } from './controller.ts';

export function* syncNamespace(controller: NamespaceController, name: string): Process<SyncResult> {
  if (!controller.namespaces.get('', name)?.metadata.deletionTimestamp) return undefined;
  const namespace = yield* controller.door.get('', name);
  if (isFailure(namespace)) return isNotFound(namespace) ? undefined : textOf(namespace);
  if (!namespace.metadata.deletionTimestamp) return undefined;
  const terminating =
    namespace.status?.phase === 'Terminating'
      ? namespace
      : yield* controller.door.updateStatus({ ...namespace, status: { ...namespace.status, phase: 'Terminating' } });
  if (isFailure(terminating)) return textOf(terminating);
  if ((terminating.spec?.finalizers ?? []).length === 0) return undefined;
  return yield* empty(controller, terminating);
}

function* empty(controller: NamespaceController, namespace: NamespaceObject): Process<SyncResult> {
  const name = namespace.metadata.name!;
  const remains = yield* deleteContent(controller.context.client, name);
  const left = [...remains.resources.values()].reduce((sum, count) => sum + count, 0);
  const conditions = deletionConditions(namespace.status?.conditions, remains, formatTime(controller.context.nowUs));
  const written = deepEqual(conditions, namespace.status?.conditions)
    ? namespace
    : yield* writeConditions(controller, namespace, conditions);
  if (isFailure(written)) return textOf(written);
  controller.context.why('namespace.emptied', `namespaces/${name}`, {
    namespace: name,
    remaining: left,
    estimateSeconds: remains.estimateSeconds,
  });
  if (remains.errors.length > 0) return remains.errors.join(', ');
  if (left > 0) return comeBack(controller, name, remains.estimateSeconds, left);
  if (remains.undiscovered.length > 0) {
    controller.context.why('namespace.undiscovered', `namespaces/${name}`, {
      namespace: name,
      apis: remains.undiscovered.join(', '),
    });
    return staleDiscoveryError(remains.undiscovered);
  }
  const finalized = yield* finalize(controller, written);
  return finalized && !isNotFound(finalized) ? textOf(finalized) : undefined;
}

function* writeConditions(
  controller: NamespaceController,
  namespace: NamespaceObject,
  conditions: readonly unknown[],
): Process<NamespaceObject | Status> {
  const status = { ...namespace.status, conditions } as NamespaceObject['status'];
  const reply = yield* controller.door.updateStatus({ ...namespace, status });
  if (!isFailure(reply) || !isConflict(reply)) return reply;
  const fresh = yield* controller.door.get('', namespace.metadata.name!);
  return isFailure(fresh) ? fresh : yield* controller.door.updateStatus({ ...fresh, status });
}

/**
 * Requeues the namespace after half of the pods' estimated termination time. Source: namespace_controller.go, worker.
 */
function comeBack(controller: NamespaceController, name: string, estimateSeconds: number, left: number): SyncResult {
  if (estimateSeconds === 0) return `unexpected items still remain in namespace: ${name}`;
  controller.queue.addAfter(name, (Math.floor(estimateSeconds / 2) + 1) * 1_000_000);
  controller.context.note(name, `${left}`);
  return undefined;
}

/** Takes our finalizer out of spec; the API server then removes the namespace. */
function* finalize(controller: NamespaceController, namespace: NamespaceObject): Process<Status | undefined> {
  const finalizers = (namespace.spec?.finalizers ?? []).filter((finalizer) => finalizer !== 'kubernetes');
  const body = { ...namespace, spec: { ...namespace.spec, finalizers } };
  const { name } = namespace.metadata;
  const response = yield* controller.context.client.send<NamespaceObject>({
    verb: 'update',
    group: '',
    version: 'v1',
    resource: 'namespaces',
    name,
    subresource: 'finalize',
    body,
  });
  if (isFailure(response.body)) return response.body;
  controller.context.why('namespace.finalized', `namespaces/${name}`, { namespace: name! });
  return undefined;
}

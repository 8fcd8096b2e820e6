import type { KubeList } from '../../../apimachinery/meta.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { conditionOf, type Definition, isConditionTrue } from '../../../kinds/apiextensions/version.ts';
import { loopbackContext, SELF } from '../loopback.ts';
import type { ApiServer } from '../server.ts';
import { withCondition } from './conditions.ts';
import { CLEANUP_FINALIZER } from './delete-definition.ts';

const POLL_US = 5_000_000;
const GIVE_UP_US = 60_000_000;

type UpdateStatus = (definition: Definition) => Process<void>;

/**
 * Deletes the objects of a terminating definition, then removes its finalizer. Source: kubernetes v1.32
 * apiextensions-apiserver pkg/controller/finalizer/crd_finalizer.go, sync.
 */
export function* finalize(server: ApiServer, definition: Definition, updateStatus: UpdateStatus): Process<void> {
  if (!definition.metadata.finalizers?.includes(CLEANUP_FINALIZER)) return;
  const say = (status: 'True' | 'False', reason: string, message: string): Definition =>
    withCondition(definition, { type: 'Terminating', status, reason, message }, server.clock.now());
  if (conditionOf(definition, 'Terminating')?.reason === 'InstanceDeletionPending')
    return yield* updateStatus(say('True', 'InstanceDeletionInProgress', 'CustomResource deletion is in progress'));
  const failed = isConditionTrue(definition, 'Established') ? yield* deleteInstances(server, definition) : undefined;
  if (failed !== undefined) {
    yield* updateStatus(say('True', 'InstanceDeletionFailed', failed));
    yield POLL_US;
    return;
  }
  const done = say('False', 'InstanceDeletionCompleted', 'removed all instances');
  yield* updateStatus({
    ...done,
    metadata: { ...done.metadata, finalizers: done.metadata.finalizers!.filter((one) => one !== CLEANUP_FINALIZER) },
  });
}

/** Deletes all the custom objects and waits until they're gone. Returns an error message on failure. */
function* deleteInstances(server: ApiServer, definition: Definition): Process<string | undefined> {
  const items = yield* listInstances(server, definition);
  if (isStatusFailure(items)) return `could not list instances: ${items.message ?? ''}`;
  const namespaces = [...new Set(items.map(({ metadata }) => metadata.namespace ?? ''))];
  for (const namespace of namespaces) {
    const { body } = yield* server.handle(
      { ...placeOf(definition), verb: 'deletecollection', namespace, ...SELF },
      loopbackContext(server),
    );
    if (isStatusFailure(body)) return `could not issue all deletes: ${body.message ?? ''}`;
  }
  for (let waitedUs = 0; ; waitedUs += POLL_US) {
    const left = yield* listInstances(server, definition);
    if (!isStatusFailure(left) && left.length === 0) return undefined;
    if (waitedUs >= GIVE_UP_US)
      return 'could not confirm zero CustomResources remaining: timed out waiting for the condition';
    yield POLL_US;
  }
}

function placeOf({ spec }: Definition): {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
} {
  const version = spec.versions.find(({ served }) => served)?.name ?? spec.versions[0]!.name;
  return { group: spec.group, version, resource: spec.names.plural };
}

function* listInstances(server: ApiServer, definition: Definition): Process<KubeList['items'] | Status> {
  const { body } = yield* server.handle({ ...placeOf(definition), verb: 'list', ...SELF }, loopbackContext(server));
  return isStatusFailure(body) ? body : (body as KubeList).items;
}

import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiQuery } from '../../../apimachinery/request.ts';
import { conflict, isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import type { Definition } from '../../../kinds/apiextensions/version.ts';
import { type Deletion, deleteObject } from '../registry/delete.ts';
import type { Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { withCondition } from './conditions.ts';

/** Keeps a CustomResourceDefinition until its objects are deleted. */
export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

/**
 * Marks a CustomResourceDefinition for deletion. It's removed after its last object is deleted. Source: kubernetes
 * v1.32 apiextensions-apiserver pkg/registry/customresourcedefinition/etcd.go, Delete.
 */
export function* deleteDefinition(server: ApiServer, scope: Scope, options: ApiQuery): Process<Deletion | Status> {
  const { cached } = scope;
  if (cached?.metadata.deletionTimestamp !== undefined) return yield* deleteObject(server, scope, options);
  const uid = options.preconditions?.uid;
  const mark = (current: KubeObject | undefined): KubeObject | Status => {
    if (current === undefined) return scope.notFound();
    if (uid !== undefined && current.metadata.uid !== uid) {
      const { group, resource } = scope.resource.kind;
      return conflict(
        group,
        resource,
        scope.name,
        `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${current.metadata.uid}`,
      );
    }
    return marked(current as Definition, server.clock.now());
  };
  const outcome = scope.dryRun ? mark(cached) : yield* server.storage.guaranteedUpdate(scope.place(), cached, mark);
  scope.committedUs = server.clock.nowUs;
  return isStatusFailure(outcome) ? outcome : { object: outcome, gone: false };
}

function marked(definition: Definition, now: string): Definition {
  const { finalizers = [] } = definition.metadata;
  const metadata = {
    ...definition.metadata,
    deletionTimestamp: definition.metadata.deletionTimestamp ?? now,
    deletionGracePeriodSeconds: 0,
    finalizers: finalizers.includes(CLEANUP_FINALIZER) ? finalizers : [...finalizers, CLEANUP_FINALIZER],
  };
  const message = 'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon';
  return withCondition(
    { ...definition, metadata },
    { type: 'Terminating', status: 'True', reason: 'InstanceDeletionPending', message },
    now,
  );
}

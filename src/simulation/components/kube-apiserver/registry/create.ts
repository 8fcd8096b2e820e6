import type { KubeObject, ObjectMeta } from '../../../apimachinery/meta.ts';
import { generateName, generateUid } from '../../../apimachinery/names.ts';
import {
  alreadyExists,
  failure,
  generateNameConflict,
  invalid,
  isAlreadyExists,
  isStatusFailure,
  type Status,
} from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { admissionRequest, settle } from '../admission-request.ts';
import { noteCreate } from '../field-manager/field-manager.ts';
import { stampLedger } from '../field-manager/ledger.ts';
import type { Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { allocatorFor } from './allocation.ts';
import { checkCidrs } from './ambiguous-cidrs.ts';

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, maxNameGenerationCreateAttempts. */
const NAME_ATTEMPTS = 8;

/**
 * Stores a new, admitted object.
 * Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, Create; registry/rest/create.go, BeforeCreate.
 */
export function* createObject(server: ApiServer, scope: Scope, admitted: KubeObject): Process<KubeObject | Status> {
  scope.ledger ??= noteCreate(scope, server.clock, admitted);
  if (admitted.metadata.resourceVersion)
    return failure(500, '', 'resourceVersion should not be set on objects to be created');
  for (let attempt = 1; ; attempt++) {
    const stored = yield* store(server, scope, admitted);
    if (admitted.metadata.name || attempt === NAME_ATTEMPTS || !isAlreadyExists(stored)) return stored;
  }
}

/** Makes one attempt to store the object, with one name. */
function* store(server: ApiServer, scope: Scope, admitted: KubeObject): Process<KubeObject | Status> {
  const { kind } = scope.resource;
  // A strategy may need the new name and uid: a Job selects its pods by them.
  const metadata = newMetadata(server, scope, admitted.metadata);
  stampLedger(metadata, scope.ledger);
  const named = kind.strategy.prepareForCreate({ ...admitted, metadata }, server.strategyContext);
  const allocation = allocatorFor(server, scope.resource)?.forCreate(named);
  if (isStatusFailure(allocation)) return allocation;
  const object = allocation?.object ?? named;
  const refusal = refuse(server, scope, object) ?? (yield* settle(server, scope, 'CREATE', object, undefined));
  const ttlSeconds = refusal ? undefined : kind.ttlSeconds?.(object);
  const lease = ttlSeconds === undefined || scope.dryRun ? 0 : yield* server.leases.leaseFor(ttlSeconds);
  let stored: KubeObject | undefined | Status = refusal;
  if (isStatusFailure(lease)) stored = lease;
  else if (scope.dryRun) stored ??= scope.resource.cached(scope.namespace, object.metadata.name!) ? undefined : object;
  else if (refusal === undefined) {
    stored = yield* server.storage.create(scope.place(object.metadata.name), object, lease);
    scope.committedUs = server.clock.nowUs;
  }
  if (stored === undefined || scope.dryRun || isStatusFailure(stored)) allocation?.revert();
  return stored ?? taken(scope, object.metadata.name!, admitted.metadata.name === object.metadata.name);
}

/** Runs validation and validating admission, and returns the first rejection. */
function refuse(server: ApiServer, scope: Scope, object: KubeObject): Status | undefined {
  const { group, kind, strategy } = scope.resource.kind;
  const own = strategy.validate(object, scope.release);
  const errors = own.length > 0 ? own : checkCidrs(scope, object);
  if (errors.length > 0) return invalid(group, kind, object.metadata.name ?? '', errors);
  if (strategy.warningsOnCreate)
    scope.warnings = [...scope.warnings, ...strategy.warningsOnCreate(object, scope.release)];
  return server.admission.validate(admissionRequest(scope, 'CREATE', object, undefined));
}

/** The fields of metadata that the server gives a new object. */
function newMetadata(server: ApiServer, scope: Scope, metadata: ObjectMeta): ObjectMeta {
  const given = metadata.deletionTimestamp === undefined ? metadata : notDeleted(metadata);
  const { naming } = server.self.engine;
  const { kind } = scope.resource;
  const place = `${kind.resource}/${scope.namespace}/`;
  const asked = place + (given.name || given.generateName);
  const name =
    given.name || (given.generateName && generateName(given.generateName, naming.next('kube-apiserver/names', asked)));
  // Assign fields individually. Metadata objects have many shapes, which makes a literal with a spread slow.
  const made: { -readonly [K in keyof ObjectMeta]: ObjectMeta[K] } = { ...given };
  made.name = name;
  // Events are numerous and have a timestamp in their name, so their UIDs need no per-name counter.
  made.uid = generateUid(
    kind.ttlSeconds === undefined
      ? naming.next('kube-apiserver/uid', asked)
      : naming.same('kube-apiserver/uid', place + name),
  );
  made.creationTimestamp = server.clock.now();
  return made;
}

/** Clears the deletion fields, which a new object can't have. */
function notDeleted({ deletionTimestamp: _, deletionGracePeriodSeconds: __, ...rest }: ObjectMeta): ObjectMeta {
  return rest;
}

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/registry/rest/create.go, CheckGeneratedNameError. */
function taken(scope: Scope, name: string, given: boolean): Status {
  const { kind } = scope.resource;
  if (!given) return generateNameConflict(kind.group, kind.resource, name, 1);
  const refusal = alreadyExists(kind.group, kind.resource, name);
  const deleting = scope.resource.cached(scope.namespace, name)?.metadata.deletionTimestamp !== undefined;
  return deleting ? { ...refusal, message: `object is being deleted: ${refusal.message}` } : refusal;
}

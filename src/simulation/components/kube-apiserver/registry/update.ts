import { goText, invalid as invalidField, path } from '../../../apimachinery/field.ts';
import type { KubeObject, ObjectMeta } from '../../../apimachinery/meta.ts';
import { conflict, failure, forbidden, invalid, isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { admissionRequest, settle } from '../admission-request.ts';
import { noteCreate, noteUpdate } from '../field-manager/field-manager.ts';
import { withLedger } from '../field-manager/ledger.ts';
import { attributesOf } from '../request-attributes.ts';
import { refuseCreation } from '../request-attributes.ts';
import type { Scope } from '../scope.ts';
import type { ApiServer } from '../server.ts';
import { type Allocation, allocatorFor } from './allocation.ts';
import { checkCidrs } from './ambiguous-cidrs.ts';
import { createObject } from './create.ts';
import { deleteNow } from './delete.ts';

/** Builds the new object from the current one, by patching or replacing it. Only system metadata may be missing. */
type Renew = (current: KubeObject) => KubeObject | Status;

/** Selects which of the kind's update strategies applies. */
export type UpdateRules = 'object' | 'status' | 'none';

/** A sentinel meaning that asynchronous admission must finish before the object is stored. */
const UNSETTLED: Status = failure(0, '', 'admission has not had its last word');

/** A sentinel meaning that the last finalizer was removed, so the object must be deleted now. */
const EMPTIED: Status = failure(0, '', 'the last finalizer was removed');

/**
 * Runs an object through `renew`, the kind's strategy and admission, then stores it. Retries on conflict. Source:
 * kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, Update;
 * registry/rest/update.go, BeforeUpdate.
 */
export function* updateObject(
  server: ApiServer,
  scope: Scope,
  renew: Renew,
  rules: UpdateRules,
): Process<KubeObject | Status> {
  let allocation: Allocation | undefined;
  let released: KubeObject | undefined;
  let unsettled: { readonly next: KubeObject; readonly current: KubeObject } | undefined;
  let settledAt: string | undefined;
  const { webhooks } = server.admission;
  let needsWebhooks = webhooks.exist;
  let calls: Process<Status | undefined> | undefined;
  const change = (current: KubeObject | undefined): KubeObject | Status => {
    if (current === undefined) return scope.notFound();
    allocation?.revert();
    allocation = undefined;
    const next = renewed(server, scope, current, renew, rules);
    if (isStatusFailure(next)) return next;
    calls = needsWebhooks ? webhooks.check(admissionRequest(scope, 'UPDATE', next, current)) : undefined;
    if (calls) return UNSETTLED;
    if (mayGo(next, current)) {
      released = next;
      return EMPTIED;
    }
    if (rules === 'object' && !isSettled(server, scope, next, current, settledAt)) {
      unsettled = { next, current };
      return UNSETTLED;
    }
    const allocated = rules === 'object' ? allocatorFor(server, scope.resource)?.forUpdate(next, current) : undefined;
    if (isStatusFailure(allocated)) return allocated;
    allocation = allocated;
    return allocated?.object ?? next;
  };
  let stored: KubeObject | Status;
  for (;;) {
    stored = scope.dryRun
      ? dryRun(scope, change)
      : yield* server.storage.guaranteedUpdate(scope.place(), scope.cached, change);
    if (stored !== UNSETTLED) break;
    const refusal = yield* calls ?? settle(server, scope, 'UPDATE', unsettled!.next, unsettled!.current);
    if (refusal !== undefined) return refusal;
    if (calls) needsWebhooks = false;
    else settledAt = unsettled!.current.metadata.resourceVersion;
  }
  if (scope.dryRun) return stored;
  scope.committedUs = server.clock.nowUs;
  if (stored === EMPTIED) {
    const deleted = yield* deleteNow(server, scope);
    // The client that removed the last finalizer gets back the object that it wrote.
    return isStatusFailure(deleted) ? deleted : released!;
  }
  if (isStatusFailure(stored)) (allocation as Allocation | undefined)?.revert();
  return stored;
}

/**
 * Creates an object through a PUT or an Apply, if the user is authorized to create it. Source:
 * .../endpoints/handlers/create.go, withAuthorization.
 */
export function* createOnUpdate(server: ApiServer, scope: Scope, object: KubeObject): Process<KubeObject | Status> {
  const refused = refuseCreation(server.access, scope);
  if (refused !== undefined) return refused;
  const { group, resource } = scope.resource.kind;
  const { decision, reason } = server.access.authorize({ ...attributesOf(scope.request, scope.user), verb: 'create' });
  if (decision !== 'allow') return forbidden(group, resource, scope.name, reason);
  scope.ledger ??= noteCreate(scope, server.clock, object);
  const admitted = yield* server.admission.admitPatiently(admissionRequest(scope, 'CREATE', object, undefined));
  return isStatusFailure(admitted) ? admitted : yield* createObject(server, scope, admitted!);
}

/** Returns whether admission has nothing to wait for, or has already approved this change at this resource version. */
function isSettled(
  server: ApiServer,
  scope: Scope,
  next: KubeObject,
  current: KubeObject,
  settledAt: string | undefined,
): boolean {
  return (
    settledAt === current.metadata.resourceVersion ||
    server.admission.settle(admissionRequest(scope, 'UPDATE', next, current)) === undefined
  );
}

function renewed(
  server: ApiServer,
  scope: Scope,
  current: KubeObject,
  renew: Renew,
  rules: UpdateRules,
): KubeObject | Status {
  scope.ledger = undefined;
  const made = renew(current);
  if (isStatusFailure(made)) return made;
  const refusal = refuseStale(scope, made, current);
  if (refusal !== undefined) return refusal;
  const ledger = scope.ledger ?? noteUpdate(scope, server.clock, current, made);
  const admitted = server.admission.admit(admissionRequest(scope, 'UPDATE', withSystemFields(made, current), current));
  if (isStatusFailure(admitted)) return admitted;
  const next = prepare(server, scope, admitted!, current, rules);
  if (isStatusFailure(next)) return next;
  return (
    server.admission.validate(admissionRequest(scope, 'UPDATE', next, current)) ??
    (next === current && !ledger?.decided ? next : withLedger(next, ledger))
  );
}

/** Enforces optimistic concurrency: a resourceVersion in the request must match the current one. */
function refuseStale(scope: Scope, made: KubeObject, current: KubeObject): Status | undefined {
  const { kind } = scope.resource;
  const asked = made.metadata.resourceVersion ?? '';
  if (asked !== '' && asked !== '0') {
    return asked === current.metadata.resourceVersion ? undefined : conflict(kind.group, kind.resource, scope.name);
  }
  if (kind.strategy.allowUnconditionalUpdate !== false) return undefined;
  const error = invalidField(path('metadata', 'resourceVersion'), goText('0x0'), 'must be specified for an update');
  return invalid(kind.group, kind.kind, scope.name, [error]);
}

function prepare(
  server: ApiServer,
  scope: Scope,
  made: KubeObject,
  current: KubeObject,
  rules: UpdateRules,
): KubeObject | Status {
  if (rules === 'none') return made;
  const { kind } = scope.resource;
  const { strategy } = kind;
  const part = strategy.parts?.[scope.subresource]?.() ?? strategy;
  const next =
    rules === 'object'
      ? part.prepareForUpdate(made, current, server.strategyContext)
      : strategy.prepareForStatusUpdate
        ? strategy.prepareForStatusUpdate(made, current, server.strategyContext)
        : { ...current, status: made.status };
  if (next === current) return current;
  const own =
    (rules === 'object'
      ? part.validateUpdate(next, current, scope.release)
      : strategy.validateStatusUpdate?.(next, current)) ?? [];
  const errors = own.length > 0 || rules !== 'object' ? own : checkCidrs(scope, next, current);
  if (errors.length > 0) return invalid(kind.group, kind.kind, scope.name, errors);
  if (rules === 'object' && strategy.warningsOnUpdate)
    scope.warnings = [...scope.warnings, ...strategy.warningsOnUpdate(next, current, scope.release)];
  return next;
}

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** Restores the system fields that the client omitted. Clients can't clear them. */
function withSystemFields(made: KubeObject, current: KubeObject): KubeObject {
  const given = made.metadata;
  const old = current.metadata;
  if (given === old) return made;
  const metadata: Mutable<ObjectMeta> = {
    ...given,
    name: given.name || old.name,
    uid: given.uid || old.uid,
    creationTimestamp: old.creationTimestamp,
    resourceVersion: old.resourceVersion,
  };
  if (old.namespace !== undefined && !given.namespace) metadata.namespace = old.namespace;
  if (old.generation !== undefined || given.generation !== undefined) metadata.generation = old.generation;
  if (old.deletionTimestamp !== undefined) metadata.deletionTimestamp = old.deletionTimestamp;
  if (old.deletionGracePeriodSeconds !== undefined)
    metadata.deletionGracePeriodSeconds = given.deletionGracePeriodSeconds ?? old.deletionGracePeriodSeconds;
  // Empty lists are not stored: in Go's JSON they are omitted.
  if (given.ownerReferences?.length === 0) delete metadata.ownerReferences;
  if (given.finalizers?.length === 0) delete metadata.finalizers;
  return { ...made, metadata };
}

/**
 * Returns true if nothing blocks the removal of an object that's marked for deletion. Source: kubernetes v1.32
 * .../generic/registry/store.go, ShouldDeleteDuringUpdate; pkg/registry/core/namespace/storage,
 * ShouldDeleteNamespaceDuringUpdate.
 */
function mayGo(next: KubeObject, current: KubeObject): boolean {
  if (current.metadata.deletionTimestamp === undefined || next.metadata.finalizers?.length) return false;
  if (next.kind === 'Namespace' && next.apiVersion === 'v1') return !next.spec?.finalizers?.length;
  if ((current.metadata.deletionGracePeriodSeconds ?? 1) !== 0) return false;
  return (current.metadata.finalizers?.length ?? 0) > 0;
}

function dryRun(scope: Scope, change: (current: KubeObject | undefined) => KubeObject | Status): KubeObject | Status {
  const next = change(scope.cached);
  return next === EMPTIED ? scope.cached! : next;
}

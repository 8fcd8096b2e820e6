import { apiVersionOf } from '../../../apimachinery/group.ts';
import { FieldSet } from '../../../apimachinery/managed-fields/field-set.ts';
import { decodeFieldsV1, encodeFieldsV1 } from '../../../apimachinery/managed-fields/fields-v1.ts';
import { fieldElement } from '../../../apimachinery/managed-fields/path-element.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../../apimachinery/meta.ts';
import { isConflict, isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import type { Flags } from '../arguments/parse.ts';
import { changeQuery } from '../change.ts';
import { LAST_APPLIED } from '../last-applied.ts';
import type { ManifestObject } from '../manifest/read.ts';
import { placeOf, type Request, type Session } from '../session.ts';

type Entries = readonly ManagedFieldsEntry[];

const ANNOTATION = ['metadata', 'annotations', LAST_APPLIED];
const ANNOTATION_PATH = ANNOTATION.map(fieldElement);
const KEEPER = 'kubectl-last-applied';
const ATTEMPTS_MAX = 5;

/**
 * After a server-side apply, transfers the fields managed by client-side apply to the applier, so that later applies
 * can remove them. Returns the object if it changed. Failures are only warnings. Source: kubectl cmd/apply/apply.go,
 * migrateToSSAIfNecessary.
 */
export function* migrate(
  session: Session,
  flags: Flags,
  manifest: ManifestObject,
  applied: KubeObject,
): Process<KubeObject | undefined> {
  const kept = yield* keepAnnotation(session, flags, manifest, applied);
  if (isStatusFailure(kept)) {
    session.err(
      `Warning: failed to migrate ${LAST_APPLIED} for Server-Side Apply. This is non-fatal and will be retried next time you apply. Error: ${kept.message}\n`,
    );
    return undefined;
  }
  const moved = yield* moveManagers(session, flags, manifest, kept);
  if (!isStatusFailure(moved)) return moved;
  session.err(
    `Warning: server rejected managed fields migration to Server-Side Apply. This is non-fatal and will be retried next time you apply. Error: ${moved.message}\n`,
  );
  return undefined;
}

/**
 * Gives the last-applied annotation its own manager, so that it isn't removed along with the old one. Source: apply.go,
 * saveLastApplyAnnotationIfNecessary.
 */
function* keepAnnotation(
  session: Session,
  flags: Flags,
  manifest: ManifestObject,
  applied: KubeObject,
): Process<KubeObject | Status> {
  const { mapping, name, namespace } = manifest;
  const text = applied.metadata.annotations?.[LAST_APPLIED];
  const owned = ownersOf(applied.metadata.managedFields ?? [], 'Apply').length > 0;
  if (changeQuery(flags, 'kubectl').fieldManager !== 'kubectl' || text === undefined || owned) return applied;
  const metadata = { annotations: { [LAST_APPLIED]: text }, name, ...(mapping.namespaced ? { namespace } : {}) };
  const body = { apiVersion: apiVersionOf(mapping), kind: mapping.kind, metadata };
  const query = { ...changeQuery(flags, 'kubectl'), fieldManager: KEEPER };
  return yield* session.send({
    ...placeOf(mapping, namespace),
    verb: 'patch',
    name,
    contentType: 'application/apply-patch+yaml',
    body,
    query,
    subresource: flags.text('subresource') || undefined,
  });
}

function* moveManagers(
  session: Session,
  flags: Flags,
  manifest: ManifestObject,
  applied: KubeObject,
): Process<KubeObject | undefined | Status> {
  const query = changeQuery(flags, 'kubectl');
  const names = new Set(ownersOf(applied.metadata.managedFields ?? [], 'Update').map(({ manager = '' }) => manager));
  const request: Request = {
    ...placeOf(manifest.mapping, manifest.namespace),
    verb: 'patch',
    name: manifest.name,
    contentType: 'application/json-patch+json',
    query,
    subresource: flags.text('subresource') || undefined,
  };
  let object = applied;
  for (let attempt = 1; ; attempt++) {
    const before = object.metadata.managedFields ?? [];
    const after = [...names].reduce<Entries>((entries, name) => upgraded(entries, name, query.fieldManager), before);
    if (deepEqual(before, after)) return undefined;
    // Use `replace` instead of `test`, so that the server returns a conflict after a concurrent write.
    const body = [
      { op: 'replace', path: '/metadata/managedFields', value: after },
      { op: 'replace', path: '/metadata/resourceVersion', value: object.metadata.resourceVersion },
    ];
    const moved: KubeObject | Status = yield* session.send({ ...request, body });
    if (!isStatusFailure(moved) || !isConflict(moved) || attempt >= ATTEMPTS_MAX) return moved;
    const fresh: KubeObject | Status = yield* session.get(manifest.mapping, manifest.namespace, manifest.name);
    if (isStatusFailure(fresh)) return fresh;
    object = fresh;
  }
}

const fieldsOf = (entry: ManagedFieldsEntry): FieldSet => decodeFieldsV1(entry.fieldsV1) ?? FieldSet.empty;

/** Returns the managers that own the annotation. */
function ownersOf(entries: Entries, operation: string): ManagedFieldsEntry[] {
  return entries.filter((entry) => entry.operation === operation && fieldsOf(entry).has(ANNOTATION_PATH));
}

/** Source: client-go util/csaupgrade/upgrade.go. */
function upgraded(entries: Entries, clientSide: string, serverSide: string): Entries {
  const isClientSide = (entry: ManagedFieldsEntry): boolean =>
    entry.manager === clientSide && entry.operation === 'Update' && !entry.subresource;
  const applier = entries.find(
    (entry) => entry.manager === serverSide && entry.operation === 'Apply' && !entry.subresource,
  );
  const target = applier ?? entries.find(isClientSide);
  if (target === undefined) return entries;
  const source = entries.find((entry) => isClientSide(entry) && entry.apiVersion === target.apiVersion);
  const set = fieldsOf(target)
    .union(source === undefined ? FieldSet.empty : fieldsOf(source))
    .minus(FieldSet.fields(ANNOTATION));
  const merged: ManagedFieldsEntry = {
    ...target,
    manager: serverSide,
    operation: 'Apply',
    fieldsV1: encodeFieldsV1(set),
  };
  return entries.flatMap((entry) => (entry === target ? [merged] : isClientSide(entry) ? [] : [entry]));
}

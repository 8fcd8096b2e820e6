import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { isNotFound, isStatusFailure } from '../../../../apimachinery/status.ts';
import type { Process } from '../../../../engine/index.ts';
import { bool, changeFlags, fileFlags } from '../../arguments/flags.ts';
import type { Flags } from '../../arguments/parse.ts';
import { dryRunOf, printChange } from '../../change.ts';
import type { Command } from '../../command.ts';
import { fail, failWith } from '../../errors.ts';
import { type ManifestObject, readManifestsOrFail } from '../../manifest/read.ts';
import { placeOf, type Session } from '../../session.ts';
import { createMissingNamespace } from './missing-namespace.ts';
import { type Listed, reconciled, type Reconciliation } from './reconciliation.ts';

const GROUP = 'rbac.authorization.k8s.io';

/** Source: kubectl cmd/auth/reconcile.go. */
export const reconcile: Command = {
  name: 'reconcile',
  flags: [...changeFlags, ...fileFlags, bool('remove-extra-permissions'), bool('remove-extra-subjects')],
  *run(session, { args, flags }) {
    if (args.length > 0) fail('no arguments are allowed');
    if (flags.list('filename').length === 0 && flags.text('kustomize') === '') fail('must specify one of -f and -k');
    for (const manifest of yield* readManifestsOrFail(session, flags)) {
      // Skip objects that aren't roles or bindings.
      if (manifest.mapping.group === GROUP) yield* reconcileOne(session, flags, manifest);
    }
  },
};

function* reconcileOne(session: Session, flags: Flags, manifest: ManifestObject): Process<void> {
  const { mapping, namespace, name } = manifest;
  // kubectl looks up the manifest's namespace even if the manifest doesn't specify one.
  if (mapping.namespaced && !manifest.placed) fail('resource name may not be empty');
  if (mapping.namespaced) yield* createMissingNamespace(session, namespace);
  const found = yield* session.get(mapping, namespace, name);
  if (isStatusFailure(found) && !isNotFound(found)) failWith(found);
  const result = reconciled(
    manifest.object,
    isStatusFailure(found) ? undefined : (found as KubeObject),
    flags.bool('remove-extra-permissions'),
    flags.bool('remove-extra-subjects'),
  );
  const stored = yield* store(session, flags, manifest, result);
  printChange(session, flags, mapping, stored, 'reconciled');
  if (flags.text('output') === '') tell(session, result);
}

function* store(
  session: Session,
  flags: Flags,
  { mapping, namespace, name }: ManifestObject,
  { operation, object }: Reconciliation,
): Process<KubeObject> {
  if (operation === 'none' || dryRunOf(flags) === 'client') return object;
  const query = dryRunOf(flags) === 'server' ? { dryRun: true } : undefined;
  const place = placeOf(mapping, namespace);
  if (operation === 'recreate') {
    const gone = yield* session.send({ ...place, verb: 'delete', name, query });
    if (isStatusFailure(gone)) failWith(gone);
  }
  const reply = yield* session.send(
    operation === 'update'
      ? { ...place, verb: 'update', name, body: object, query }
      : { ...place, verb: 'create', body: object, query },
  );
  if (isStatusFailure(reply)) failWith(reply);
  return reply as KubeObject;
}

function tell(
  session: Session,
  { operation, missingRules, extraRules, missingSubjects, extraSubjects, removed }: Reconciliation,
): void {
  if (operation === 'none') return;
  session.err(`\treconciliation required ${operation}\n`);
  const list = (words: string, entries: readonly Listed[]): void => {
    if (entries.length > 0) session.err(`\t${words}:\n${entries.map((entry) => `\t\t${entry.text}\n`).join('')}`);
  };
  list('missing rules added', missingRules);
  if (removed.rules) list('extra rules removed', extraRules);
  list('missing subjects added', missingSubjects);
  if (removed.subjects) list('extra subjects removed', extraSubjects);
}

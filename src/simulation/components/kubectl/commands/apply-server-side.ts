import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import type { Flags } from '../arguments/parse.ts';
import { changeQuery, printChange } from '../change.ts';
import { type Failure } from '../errors.ts';
import type { ManifestObject } from '../manifest/read.ts';
import { placeOf, type Request, type Session } from '../session.ts';
import { migrate } from './apply-migration.ts';

/** `kubectl apply --server-side`. Source: kubectl cmd/apply/apply.go, applyOneObject. */
export function* serverSideApply(
  session: Session,
  flags: Flags,
  manifest: ManifestObject,
): Process<Failure | undefined> {
  const { mapping, namespace, name, object } = manifest;
  if (name === '') return { text: 'resource name may not be empty' };
  const query = { ...changeQuery(flags, 'kubectl'), force: flags.bool('force-conflicts') };
  const request: Request = {
    ...placeOf(mapping, namespace),
    verb: 'patch',
    name,
    contentType: 'application/apply-patch+yaml',
    body: object,
    query,
    subresource: flags.text('subresource') || undefined,
  };
  const applied = yield* session.send(request);
  if (!isStatusFailure(applied)) {
    printChange(
      session,
      flags,
      mapping,
      yield* migrated(session, flags, manifest, request, applied as KubeObject),
      'serverside-applied',
    );
    return undefined;
  }
  if (applied.reason !== 'Conflict') return { status: applied };
  return { text: `${applied.message}\n${CONFLICT_ADVICE}` };
}

/** Transfers client-side apply's fields to this manager, then applies again so that dropped fields are removed. */
function* migrated(
  session: Session,
  flags: Flags,
  manifest: ManifestObject,
  request: Request,
  applied: KubeObject,
): Process<KubeObject> {
  const moved = yield* migrate(session, flags, manifest, applied);
  if (moved === undefined) return applied;
  const again = yield* session.send(request);
  if (!isStatusFailure(again)) return again as KubeObject;
  session.err(
    `Warning: failed to re-apply configuration after performing Server-Side Apply migration. This is non-fatal and will be retried next time you apply. Error: ${again.message}\n`,
  );
  return moved;
}

const CONFLICT_ADVICE = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

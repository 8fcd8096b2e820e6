import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../../apimachinery/status.ts';
import type { Process } from '../../../../engine/index.ts';
import type { Flags } from '../../arguments/parse.ts';
import { changeQuery, dryRunOf, noteProblems, printChange } from '../../change.ts';
import { unversioned } from '../../create-object.ts';
import type { Failure } from '../../errors.ts';
import { withLastApplied } from '../../last-applied.ts';
import type { ManifestObject } from '../../manifest/read.ts';
import { recorded } from '../../record.ts';
import { placeOf, type Session } from '../../session.ts';

/** Creates one object from a manifest, or prints what a dry run would do. */
export function* createOne(session: Session, flags: Flags, manifest: ManifestObject): Process<Failure[]> {
  const { mapping, namespace: place, source } = manifest;
  const object = recorded(
    session,
    unversioned(flags.bool('save-config') ? withLastApplied(manifest.object) : manifest.object),
  );
  const query = changeQuery(flags, 'kubectl-create');
  if (dryRunOf(flags) === 'client') {
    printChange(session, flags, mapping, object, 'created');
    return [];
  }
  const reply = yield* session.send({ ...placeOf(mapping, place), verb: 'create', body: object, query });
  if (isStatusFailure(reply)) {
    noteProblems(session, manifest, reply);
    return [{ status: reply, context: `error when creating "${source}": ` }];
  }
  printChange(session, flags, mapping, reply as KubeObject, 'created');
  return [];
}

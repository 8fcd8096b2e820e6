import type { KubeObject } from '../../../apimachinery/meta.ts';
import { createThreeWayJsonMergePatch, createTwoWayMergePatch } from '../../../apimachinery/patch/three-way.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { bool, fileFlags, outputFlags, text, validateFlag } from '../arguments/flags.ts';
import { groupResourceOf, printedKind } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { type Info, readInfos, targetsOf } from '../arguments/targets.ts';
import { changeQuery, printChange } from '../change.ts';
import type { Command } from '../command.ts';
import { meansTheSame, openEditor, preserved, withHeader, withoutComments } from '../edit/editor.ts';
import { failWithAll } from '../errors.ts';
import { decodeManifest } from '../manifest/decode.ts';
import { listOf } from '../printers/printer.ts';
import { toYaml } from '../../../../yaml/index.ts';
import { recordFlag } from '../record.ts';
import { placeOf, type Session } from '../session.ts';
import { isBuiltIn } from './apply.ts';

/** Source: kubectl cmd/edit and cmd/util/editor/editoptions.go. */
export const edit: Command = {
  name: 'edit',
  flags: [
    ...outputFlags,
    ...fileFlags,
    validateFlag,
    text('field-manager'),
    bool('save-config'),
    bool('output-patch'),
    bool('windows-line-endings'),
    recordFlag,
    text('subresource'),
  ],
  *run(session, { args, flags }) {
    const found = yield* targetsOf(session, args, flags);
    const subresource = flags.text('subresource') || undefined;
    const { infos, failures } = yield* readInfos(
      session,
      subresource === undefined
        ? found
        : { ...found, targets: found.targets.map((target) => ({ ...target, subresource })) },
    );
    failWithAll(failures);
    yield* editAll(session, flags, infos);
  },
};

const shown = ({ metadata, ...object }: KubeObject): KubeObject => {
  const { managedFields: _, ...bare } = metadata;
  return { ...object, metadata: bare } as KubeObject;
};

function* editAll(session: Session, flags: Flags, infos: readonly Info[]): Process<void> {
  const objects = infos.map(({ object }) => shown(object));
  const original = toYaml(objects.length === 1 ? objects[0] : listOf(objects));
  let [body, reasons, refused] = [original, [] as string[], undefined as string | undefined];
  for (;;) {
    const written = yield* openEditor(session, withHeader(body, reasons));
    const bare = withoutComments(written);
    if (refused !== undefined && meansTheSame(refused, bare))
      preserved(session, written, 'Edit cancelled, no valid changes were saved.');
    if (meansTheSame(bare, original)) return session.err('Edit cancelled, no changes made.\n');
    reasons = yield* save(session, flags, infos, objects, written, bare);
    if (reasons.length === 0) return;
    [body, refused] = [bare, bare];
  }
}

/** Sends the changes and returns any error messages. */
function* save(
  session: Session,
  flags: Flags,
  infos: readonly Info[],
  objects: readonly KubeObject[],
  written: string,
  bare: string,
): Process<string[]> {
  const edited = editedObjects(bare);
  if (typeof edited === 'string') return invalid(session, infos[0], [edited]);
  const found = objects.map((object) =>
    edited.find(
      (one) =>
        one.kind === object.kind && one.apiVersion === object.apiVersion && one.metadata?.name === object.metadata.name,
    ),
  );
  if (found.includes(undefined)) preserved(session, written, 'At least one of apiVersion, kind and name was changed');
  for (const [i, info] of infos.entries()) {
    const reply = yield* send(session, flags, info, objects[i], found[i]!);
    if (isStatusFailure(reply)) return invalid(session, info, causesOf(reply));
  }
  return [];
}

function editedObjects(text: string): readonly KubeObject[] | string {
  const [decoded] = decodeManifest(text);
  if (decoded === undefined) return 'the file is empty';
  if ('error' in decoded) return decoded.error;
  const object = decoded.value as KubeObject;
  return object.kind === 'List' ? (object.items as readonly KubeObject[]) : [object];
}

function* send(
  session: Session,
  flags: Flags,
  info: Info,
  original: KubeObject,
  edited: KubeObject,
): Process<KubeObject | Status> {
  const builtIn = isBuiltIn(info.mapping);
  const body = builtIn
    ? createTwoWayMergePatch(original, edited, info.mapping.kind)
    : createThreeWayJsonMergePatch(original, edited, original);
  if (Object.keys(body).length === 0) {
    session.line(`${printedKind(info.mapping)}/${info.name} skipped`);
    return info.object;
  }
  const contentType = builtIn
    ? ('application/strategic-merge-patch+json' as const)
    : ('application/merge-patch+json' as const);
  const request = {
    ...placeOf(info.mapping, info.namespace),
    verb: 'patch' as const,
    name: info.name,
    contentType,
    body,
    subresource: flags.text('subresource') || undefined,
  };
  const reply = yield* session.send({ ...request, query: changeQuery(flags, 'kubectl-edit') });
  if (!isStatusFailure(reply)) printChange(session, flags, info.mapping, reply as KubeObject, 'edited');
  return reply;
}

function causesOf({ details, message }: Status): string[] {
  const causes = details?.causes ?? [];
  return causes.length === 0 ? [message ?? ''] : causes.map((cause) => `${cause.field}: ${cause.message}`);
}

/** Prints the error immediately, and returns the lines to show when the file is reopened. */
function invalid(session: Session, info: Info, causes: readonly string[]): string[] {
  const what = `${groupResourceOf(info.mapping)} "${info.name}"`;
  session.err(`error: ${what} is invalid\n`);
  return [`${what} was not valid:`, ...causes.map((cause) => `* ${cause}`), ''];
}

import { apiVersionOf } from '../../../apimachinery/group.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { applyJsonPatch } from '../../../apimachinery/patch/json-patch.ts';
import { applyMergePatch } from '../../../apimachinery/patch/merge-patch.ts';
import { applyStrategicMergePatch } from '../../../apimachinery/patch/strategic.ts';
import type { PatchType } from '../../../apimachinery/request.ts';
import { readJson } from '../../../apimachinery/json-syntax.ts';
import { badRequest, isStatusFailure } from '../../../apimachinery/status.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';
import { tryYaml } from '../../../../yaml/index.ts';
import { bool, changeFlags, fileFlags, text } from '../arguments/flags.ts';
import { type Mapping, printedKind } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { localInfos } from '../arguments/local-infos.ts';
import { readInfos, targetsOf } from '../arguments/targets.ts';
import { changeQuery, dryRunOf, printChange } from '../change.ts';
import type { Command } from '../command.ts';
import { fail, type Failure, failWith, failWithAll } from '../errors.ts';
import { nameOf, printerFor } from '../printers/printer.ts';
import { recordAfter, recordFlag } from '../record.ts';
import { placeOf, type Session } from '../session.ts';
import { isBuiltIn } from './apply.ts';

const types = new Map<string, PatchType>([
  ['json', 'application/json-patch+json'],
  ['merge', 'application/merge-patch+json'],
  ['strategic', 'application/strategic-merge-patch+json'],
]);

export const patch: Command = {
  name: 'patch',
  flags: [
    ...changeFlags,
    ...fileFlags,
    text('patch', 'p'),
    text('patch-file'),
    text('type', undefined, 'strategic'),
    bool('local'),
    text('field-manager'),
    text('subresource'),
    recordFlag,
  ],
  *run(session, { args, flags }) {
    const contentType =
      types.get(flags.text('type')) ??
      fail(`--type must be one of [json merge strategic], not "${flags.text('type')}"`);
    if (flags.text('patch') === '' && flags.text('patch-file') === '')
      fail('must specify --patch or --patch-file containing the contents of the patch');
    if (flags.text('patch') !== '' && flags.text('patch-file') !== '')
      fail('cannot specify --patch and --patch-file together');
    const body = patchBody(
      flags.changed('patch')
        ? flags.text('patch')
        : (session.context.readFile?.(flags.text('patch-file')) ??
            fail(`unable to read patch file: open ${flags.text('patch-file')}: no such file or directory`)),
      flags.bool('local'),
    );
    const subresource = flags.text('subresource') || undefined;
    const { targets, ...rest } = yield* targetsOf(session, args, flags);
    const found = { ...rest, targets: targets.map((target) => ({ ...target, subresource })) };
    const { infos, failures } = flags.bool('local') ? localInfos(found) : yield* readInfos(session, found);
    const all: Failure[] = [...failures];
    if (infos.length + all.length === 0) fail('no objects passed to patch');
    for (const info of infos) {
      if (contentType === 'application/strategic-merge-patch+json' && !isBuiltIn(info.mapping))
        fail(unsupported(apiVersionOf(info.mapping), info.mapping.kind));
      const query = { ...changeQuery(flags, 'kubectl-patch'), fieldValidation: undefined };
      if (flags.bool('local') || dryRunOf(flags) === 'client') {
        printPatched(
          session,
          flags,
          info.mapping,
          applied(info.object, body, contentType, info.mapping.kind),
          'patched',
        );
        continue;
      }
      const reply = yield* session.send({
        ...placeOf(info.mapping, info.namespace),
        verb: 'patch',
        name: info.name,
        contentType,
        body,
        subresource,
        query,
      });
      if (isStatusFailure(reply)) {
        all.push({ status: reply });
        continue;
      }
      const after = (yield* recordAfter(session, info)) ?? (reply as KubeObject);
      printPatched(
        session,
        flags,
        info.mapping,
        after,
        changed(info.object, reply as KubeObject) ? 'patched' : 'patched (no change)',
      );
    }
    failWithAll(all);
  },
};

function applied(object: KubeObject, body: unknown, contentType: PatchType, kind: string): KubeObject {
  const result =
    contentType === 'application/json-patch+json'
      ? applyJsonPatch(object, body)
      : contentType === 'application/merge-patch+json'
        ? applyMergePatch(object, body)
        : applyStrategicMergePatch(object, body, kind);
  return isStatusFailure(result) ? failWith(result) : (result as KubeObject);
}

/** Prints the response's own kind, such as Scale for that subresource. kubectl doesn't mention a dry run here. */
function printPatched(session: Session, flags: Flags, mapping: Mapping, object: KubeObject, word: string): void {
  const printer = printerFor(session, flags);
  if (printer || !object.kind || object.kind === mapping.kind)
    return printer
      ? printChange(session, flags, mapping, object, word, undefined, true)
      : session.line(`${printedKind(mapping)}/${object.metadata.name ?? ''} ${word}`);
  session.line(`${nameOf(object)} ${word}`);
}

/** Converts YAML to JSON. Text that starts like JSON is sent as it is, so the server rejects it if it's invalid. */
function patchBody(source: string, isLocal: boolean): unknown {
  if (/^\s*\{/.test(source)) {
    const json = readJson(source);
    if ('value' in json) return json.value;
    return isLocal ? fail('invalid JSON document') : failWith(badRequest(json.error));
  }
  const read = tryYaml(source);
  return 'value' in read ? read.value : fail(`unable to parse "${source}": ${read.error.message}`);
}

const unsupported = (version: string, kind: string): string =>
  `application/strategic-merge-patch+json is not supported by ${version}, Kind=${kind}: the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml`;

function changed(before: KubeObject, after: KubeObject): boolean {
  return before !== after && !deepEqual(before, after);
}

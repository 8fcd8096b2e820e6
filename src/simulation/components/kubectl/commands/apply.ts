import { apiVersionOf } from '../../../apimachinery/group.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { applyMergePatch } from '../../../apimachinery/patch/merge-patch.ts';
import { applyStrategicMergePatch } from '../../../apimachinery/patch/strategic.ts';
import { createThreeWayJsonMergePatch, createThreeWayMergePatch } from '../../../apimachinery/patch/three-way.ts';
import type { ApiQuery } from '../../../apimachinery/request.ts';
import { isNotFound, isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { isLaterKind } from '../../../kinds/later-kind-names.ts';
import {
  bool,
  changeFlags,
  duration,
  fileFlags,
  int,
  selectorFlag,
  text,
  texts,
  validateFlag,
} from '../arguments/flags.ts';
import { groupResourceOf, type Mapping } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { changeQuery, dryRunOf, noteProblems, printChange } from '../change.ts';
import type { Command } from '../command.ts';
import { unversioned } from '../create-object.ts';
import { fail, type Failure, failWithAll } from '../errors.ts';
import { LAST_APPLIED, lastAppliedText, withLastApplied, withoutLastApplied } from '../last-applied.ts';
import { type ManifestObject, readManifests } from '../manifest/read.ts';
import { goJson } from '../printers/json.ts';
import { listOf, printerFor } from '../printers/printer.ts';
import { recorded, recordFlag } from '../record.ts';
import { placeOf, type Session } from '../session.ts';
import { waitForDeletion } from '../wait-for-deletion.ts';
import { serverSideApply } from './apply-server-side.ts';
import { prune, pruneOf } from './apply-prune.ts';
import { applyViews } from './apply-last-applied.ts';
import { kindByKind } from '../../../kinds/registry.ts';

const WEEK_US = 7 * 24 * 3_600_000_000;

export const apply: Command = {
  name: 'apply',
  flags: [
    ...changeFlags,
    ...fileFlags,
    selectorFlag,
    validateFlag,
    text('field-manager'),
    bool('server-side'),
    bool('force-conflicts'),
    bool('force'),
    bool('all'),
    bool('prune'),
    bool('overwrite', undefined, true),
    bool('wait'),
    int('grace-period', -1),
    duration('timeout'),
    text('cascade', undefined, 'background'),
    bool('openapi-patch', undefined, true),
    texts('prune-allowlist'),
    text('subresource'),
    text('applyset'),
    recordFlag,
  ],
  subcommands: applyViews,
  *run(session, { args, flags, path }) {
    if (args.length > 0) fail(`Unexpected args: [${args.join(' ')}]\nSee '${path} -h' for help and examples`);
    if (flags.list('filename').length === 0 && flags.text('kustomize') === '') fail('must specify one of -f and -k');
    checkModes(flags);
    const pruner = pruneOf(flags);
    changeQuery(flags, '');
    const { objects, failures } = yield* readManifests(session, flags);
    if (objects.length === 0 && failures.length === 0) fail('no objects passed to apply');
    const all: Failure[] = [...failures];
    session.collected = [];
    for (const manifest of objects) all.push(...(yield* applyOne(session, flags, manifest)));
    if (pruner && all.length === 0) all.push(...(yield* prune(session, flags, objects, pruner)));
    const { collected } = session;
    if (collected.length > 0)
      session.out(
        printerFor(session, flags)!(
          (collected.length === 1 ? collected[0] : { ...listOf(collected), metadata: {} }) as KubeObject,
        ),
      );
    failWithAll(all);
  },
};

function checkModes(flags: Flags): void {
  if (flags.bool('force-conflicts') && !flags.bool('server-side'))
    fail('--force-conflicts only works with --server-side');
  if (dryRunOf(flags) === 'client' && flags.bool('server-side'))
    fail(`--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)`);
  if (flags.bool('force') && flags.bool('server-side')) fail('--force cannot be used with --server-side');
  if (flags.bool('force') && dryRunOf(flags) === 'server') fail('--dry-run=server cannot be used with --force');
  if (flags.text('subresource') !== '' && !flags.bool('server-side'))
    fail('--subresource can only be specified for --server-side');
}

function* applyOne(session: Session, flags: Flags, read: ManifestObject): Process<Failure[]> {
  const manifest = session.cause === undefined ? read : { ...read, object: recorded(session, read.object) };
  const base = manifest.object.metadata.generateName;
  if (manifest.name === '' && base) return [{ text: `from ${base}: cannot use generate name with apply` }];
  const failure = flags.bool('server-side')
    ? yield* serverSideApply(session, flags, manifest)
    : yield* clientSideApply(session, flags, manifest);
  if (!failure) return [];
  if (failure.status) noteProblems(session, manifest, failure.status);
  return [failure];
}

/** Source: kubectl cmd/apply/apply.go, applyOneObject. */
function* clientSideApply(session: Session, flags: Flags, manifest: ManifestObject): Process<Failure | undefined> {
  const { mapping, namespace, name, source } = manifest;
  if (name === '')
    return {
      text: `error when retrieving current configuration of:\n${infoText(manifest)}\nfrom server for: "${source}": resource name may not be empty`,
    };
  const live = yield* session.get(mapping, namespace, name);
  if (isNotFound(live)) return yield* createOne(session, flags, manifest);
  if (isStatusFailure(live))
    return {
      status: live,
      context: `error when retrieving current configuration of:\n${infoText(manifest)}\nfrom server for: "${source}": `,
    };
  if (dryRunOf(flags) === 'client' && !session.release.has('DryRunApplyMerges'))
    return void printChange(session, flags, mapping, live as KubeObject, 'configured');
  warnUnmanaged(session, manifest, live as KubeObject);
  const patch = patchFor(manifest, live as KubeObject);
  if (Object.keys(patch).length === 0) {
    printChange(session, flags, mapping, live as KubeObject, 'unchanged');
    return undefined;
  }
  return yield* patchOne(session, flags, manifest, patch, live as KubeObject);
}

function* createOne(session: Session, flags: Flags, manifest: ManifestObject): Process<Failure | undefined> {
  const { mapping, namespace, source } = manifest;
  const object = unversioned(withLastApplied(manifest.object));
  if (dryRunOf(flags) === 'client') {
    printChange(session, flags, mapping, object, 'created');
    return undefined;
  }
  const query = changeQuery(flags, 'kubectl-client-side-apply');
  const created = yield* session.send({ ...placeOf(mapping, namespace), verb: 'create', body: object, query });
  if (isStatusFailure(created)) return { status: created, context: `error when creating "${source}": ` };
  printChange(session, flags, mapping, created as KubeObject, 'created');
  return undefined;
}

function warnUnmanaged(session: Session, { mapping, name }: ManifestObject, live: KubeObject): void {
  if (live.metadata.annotations?.[LAST_APPLIED] !== undefined) return;
  session.warn(
    `resource ${groupResourceOf(mapping).replace(/\..*/, '')}/${name} is missing the ${LAST_APPLIED} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
  );
}

/** Built-in kinds get a strategic merge patch, which merges list items. Other kinds replace whole lists. */
export function patchFor(
  { mapping, object }: ManifestObject,
  live: KubeObject,
  annotate = true,
): Readonly<Record<string, unknown>> {
  const text = lastAppliedText(live);
  const original = text === undefined ? undefined : (JSON.parse(text) as object);
  const modified = annotate ? withLastApplied(object) : withoutLastApplied(object);
  if (!isBuiltIn(mapping)) return createThreeWayJsonMergePatch(original, modified, live);
  const patch = createThreeWayMergePatch(original, modified, live, mapping.kind);
  return mapping.kind === 'PodDisruptionBudget' && object.spec?.selector
    ? withSelector(patch, object.spec.selector as object)
    : patch;
}

/** A field whose patch strategy is `replace` is in every patch, changed or not. Source: apimachinery util/strategicpatch, handleMapDiff. */
const withSelector = (
  patch: Readonly<Record<string, unknown>>,
  selector: object,
): Readonly<Record<string, unknown>> => ({ ...patch, spec: { ...(patch.spec as object | undefined), selector } });

export const isBuiltIn = (mapping: Mapping): boolean =>
  kindByKind(mapping.group, mapping.kind) !== undefined || isLaterKind(mapping);

function* patchOne(
  session: Session,
  flags: Flags,
  manifest: ManifestObject,
  patch: object,
  live: KubeObject,
): Process<Failure | undefined> {
  const { mapping, namespace, name, source } = manifest;
  if (dryRunOf(flags) === 'client') {
    const merged = isBuiltIn(mapping)
      ? applyStrategicMergePatch(live, patch, mapping.kind)
      : applyMergePatch(live, patch);
    return isStatusFailure(merged)
      ? { status: merged }
      : void printChange(session, flags, mapping, merged, 'configured');
  }
  const contentType = isBuiltIn(mapping) ? 'application/strategic-merge-patch+json' : 'application/merge-patch+json';
  const query = changeQuery(flags, 'kubectl-client-side-apply');
  let patched: KubeObject | Status = yield* session.send({
    ...placeOf(mapping, namespace),
    verb: 'patch',
    name,
    contentType,
    body: patch,
    query,
  });
  if (
    isStatusFailure(patched) &&
    [409, 422].includes(patched.code) &&
    flags.bool('force') &&
    !session.leniency.dropsFlagValues
  )
    patched = yield* recreate(session, manifest, live, query);
  if (isStatusFailure(patched))
    return {
      status: patched,
      context: `error when applying patch:\n${goJson(patch)}\nto:\n${infoText(manifest)}\nfor: "${source}": `,
    };
  printChange(session, flags, mapping, patched, 'configured');
  return undefined;
}

/**
 * `--force`: deletes an object that can't be patched and creates it again. If the new object is refused, restores the
 * old one. Source: kubectl cmd/apply/patcher.go, deleteAndCreate.
 */
function* recreate(
  session: Session,
  { mapping, namespace, name, object }: ManifestObject,
  live: KubeObject,
  query: ApiQuery,
): Process<KubeObject | Status> {
  const place = placeOf(mapping, namespace);
  const deleted = yield* session.send({ ...place, verb: 'delete', name, query: { propagationPolicy: 'Background' } });
  if (isStatusFailure(deleted)) return deleted;
  yield* waitForDeletion(session, mapping, namespace, name, live.metadata.uid, WEEK_US);
  const created = yield* session.send({ ...place, verb: 'create', body: unversioned(withLastApplied(object)), query });
  if (isStatusFailure(created)) yield* session.send({ ...place, verb: 'create', body: unversioned(live), query });
  return created;
}

/** How cli-runtime prints an Info. */
function infoText({ mapping, name, namespace }: ManifestObject): string {
  const version = apiVersionOf(mapping).includes('/') ? apiVersionOf(mapping) : `/${mapping.version}`;
  return `Resource: "${version}, Resource=${mapping.resource}", GroupVersionKind: "${version}, Kind=${mapping.kind}"\nName: "${name}", Namespace: "${namespace}"`;
}

// What the user has applied to the running cluster since its files ran, and how to get that into the files.
import { dump } from 'js-yaml';
import { parse } from '../../../../app/export/imported-values.ts';
import { compact } from '../../../../app/guide/document/model.ts';
import type { Translate } from '../../../../app/i18n/index.ts';
import { lastApply } from '../../../../app/state/commands/act-and-notify.ts';
import { store, type World } from '../../../../app/state/index.ts';
import { nameOf } from '../../../../diagnosis/sides.ts';
import { shortLabel } from '../../../../diagnosis/words.ts';
import { memoized } from '../../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { parseTime } from '../../../../protocol/time.ts';
import { LAST_APPLIED } from '../../../../read-cluster/objects.ts';
import { deepEqual } from '../../../../simulation/apimachinery/equality.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import { tryYaml } from '../../../../yaml/index.ts';
import { type ImportFile, isRendered, type ObjectName } from '../../logic/types.ts';
import { findEntry, isSameObject, type Lines, outlineOf } from '../../logic/user-files/outline.ts';
import { changeFiles, draft, merged, outlineOfAll, ownFiles, saveFiles, withoutSecrets } from '../editor/files.ts';
import { copyToTerminal } from '../editor/open-files.ts';
import { importOf, type Run } from '../editor/last-run.ts';
import { keyIn } from '../editor/link.ts';
import { runFiles } from '../editor/run.ts';
import type { Finding } from './finding.ts';

const IMMUTABLE = /immutable|Forbidden: (pod )?updates|may not change|cannot change roleRef|can ?not be less than/;
const ADDED_FILE = 'applied.yaml';

const lastAppliedOf = (object?: KubeObject): string | undefined => object?.metadata?.annotations?.[LAST_APPLIED];

const objectsIn = memoized(({ manifest }: { manifest: string }) =>
  ([parse(manifest)].flat() as (KubeObject | undefined)[]).filter((one): one is KubeObject => Boolean(one?.metadata)),
);

/** What the open cluster's import created. */
export const importedObjects = (): readonly KubeObject[] => compact(importOf(store().session.file)).flatMap(objectsIn);

const differsFromImport = memoized((record: ObjectRecord): boolean => {
  const live = record.object as KubeObject;
  const imported = importedObjects().find((one) => isSameObject(nameOf(one), nameOf(live)));
  return !imported || lastAppliedOf(imported) !== lastAppliedOf(live);
});

/** Whether the cluster has a version of the object that didn't come from the import. */
export function isAppliedSinceImport(world: World, name: ObjectName): boolean {
  const key = keyIn(world, name);
  return key !== undefined && differsFromImport(world.object(key)!);
}

const textAt = (text: string, { line, lastLine }: Lines): string =>
  text
    .split(/\r?\n/)
    .slice(line - 1, lastLine)
    .join('\n');

const documentsOf = (text: string) =>
  outlineOf({ path: '', text }).flatMap((entry) =>
    entry.isListItem ? [] : { object: entry.object, text: textAt(text, entry) },
  );

/** Without what kubectl adds to the annotation. */
function asWritten({ metadata: { annotations, namespace, ...metadata }, ...object }: KubeObject): object {
  const own = {
    ...(namespace && namespace !== 'default' && { namespace }),
    ...(Object.keys(annotations ?? {}).length > 0 && { annotations }),
  };
  const { apiVersion, kind, ...rest } = object;
  return { apiVersion, kind, metadata: { ...metadata, ...own }, ...rest };
}

function isSameContent(a: string, b: string): boolean {
  const [first, second] = [tryYaml(a), tryYaml(b)].map(
    (read) => 'value' in read && asWritten(read.value as KubeObject),
  );
  return deepEqual(first, second);
}

/** The object as it was applied, in the user's own formatting if it came from Manifest. */
function appliedText(live: KubeObject): string {
  const applied = parse(lastAppliedOf(live)!) as KubeObject | undefined;
  const text = applied?.metadata ? dump(asWritten(applied), { lineWidth: -1 }) : '';
  return (
    (text && documentsOf(lastApply.getState()?.manifest ?? '').find((one) => isSameContent(one.text, text))?.text) ||
    text
  );
}

/** Puts an object in place of its earlier version, or else into a file of its own. */
function withDocument(
  files: readonly ImportFile[],
  { object, text }: ReturnType<typeof documentsOf>[number],
): readonly ImportFile[] {
  const entry = findEntry(outlineOfAll(files), object);
  const isInPlace = entry && !entry.isListItem && !isRendered(entry.path);
  const file = files.find(({ path }) => path === (isInPlace ? entry.path : ADDED_FILE));
  if (!isInPlace)
    return merged(files, [{ path: ADDED_FILE, text: `${file ? `${file.text}\n---\n` : ''}${text}\n`, isChosen: true }]);
  if (isSameContent(textAt(file!.text, entry), text)) return files;
  const lines = file!.text.split('\n').toSpliced(entry.line - 1, entry.lastLine - entry.line + 1, text);
  return merged(files, [{ ...file!, text: lines.join('\n') }]);
}

function runWith(texts: readonly string[]): void {
  saveFiles();
  if (draft.isWork) draft.addEarlier(draft.text);
  changeFiles({ files: texts.flatMap(documentsOf).reduce(withDocument, ownFiles.getState().files) });
  runFiles();
}

/** The error of the last `kubectl apply`, in Manifest or in the terminal, if it's about a field that can't change. */
function refusal(nowUs: number): { readonly stderr: string; readonly manifest?: string } | undefined {
  const { transcript, session } = store();
  const { records } = transcript.getState();
  const since = records.slice(
    records.findLastIndex(({ kind, text }) => kind === 'typed' && /\b(apply|replace|delete)\b/.test(text)) + 1,
  );
  const printed = since.findLast(({ kind, text }) => kind === 'stderr' && IMMUTABLE.test(text));
  const logged = session.file.commands.findLast(
    ({ command }) => command.type === 'apply' || command.type === 'delete-manifest',
  );
  if (printed && printed.atUs >= (logged?.atUs ?? 0))
    return printed.atUs <= nowUs ? { stderr: printed.text } : undefined;
  const last = lastApply.getState();
  const isLast = logged?.command.type === 'apply' && logged.command.manifest === last?.manifest && logged.atUs <= nowUs;
  return isLast && IMMUTABLE.test(last.stderr) ? last : undefined;
}

/** Says that a change was refused, or that the cluster no longer matches the files. Each offers a fresh cluster. */
export function appliedFindings(run: Run, nowUs: number, isCured: boolean, t: Translate<'ownYaml'>): Finding[] {
  const { world, session } = store();
  if (session.file.commands.length <= run.commands || !run.summary.written) return [];
  const isUsers = (object: KubeObject): boolean =>
    parseTime(object.metadata.creationTimestamp) >= run.startUs - 1_000_000 ||
    importedObjects().some((one) => isSameObject(nameOf(one), nameOf(object)) && lastAppliedOf(one));
  const changed = ([...world.tables.objects.values()] as ObjectRecord[])
    .filter((one) => lastAppliedOf(one.object as KubeObject) && differsFromImport(one))
    .map(({ object }) => object as KubeObject)
    .filter(isUsers);
  const refused = refusal(nowUs);
  const take = {
    label: t('applied.take'),
    primary: !isCured,
    run: () => runWith([...changed.map(appliedText), refused?.manifest ?? '']),
  };
  if (refused) {
    const detail = refused.stderr
      .split('\n')
      .find((line) => IMMUTABLE.test(line))!
      .replace(/Invalid value: .{80,}: /, 'Invalid value: …: ');
    const text = t(refused.manifest ? 'applied.refusedText' : 'applied.refusedInTerminal');
    return [
      {
        tone: 'bad',
        title: t('applied.refused'),
        text,
        detail,
        actions: refused.manifest ? [{ ...take, primary: true }] : [],
      },
    ];
  }
  const text = t(isCured ? 'applied.cured' : 'applied.notCured', {
    names: changed.map((one) => shortLabel(nameOf(one))).join(', '),
  });
  if (changed.length > 0) return [{ tone: 'done', title: t('applied.title'), text, actions: [take] }];
  const isEdit = ({ atUs, key }: (typeof world.userWrites)[number]): boolean =>
    atUs >= run.startUs && atUs <= nowUs && !/^(pods|nodes|jobs)\//.test(key);
  return world.userWrites.some(isEdit)
    ? [{ tone: 'done', title: t('applied.changed'), text: t('applied.byCommand') }]
    : [];
}

/** The user has just named one of the editor's files in the terminal, which has files of its own. */
export function terminalFindings(t: Translate<'ownYaml'>): Finding[] {
  const { records } = store().transcript.getState();
  const { files } = ownFiles.getState();
  const errors = records
    .slice(records.findLastIndex(({ kind }) => kind === 'typed') + 1)
    .filter(({ kind, text }) => kind === 'stderr' && /does not exist|No such file/.test(text));
  const file = files.find(({ path }) =>
    errors.some(({ text, atUs }) => text.includes(path) && store().session.file.commands.at(-1)!.atUs <= atUs),
  );
  const copies = file && withoutSecrets(files);
  const actions = copies ? [{ label: t('menu.toTerminal'), run: () => copyToTerminal(copies) }] : [];
  return file ? [{ tone: 'done', title: t('notInTerminal', { path: file.path }), actions }] : [];
}

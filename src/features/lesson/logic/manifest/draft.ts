// Keeps a goal's manifest in step with its source, which is a file or objects in the cluster.
import type { SimulationCommand, Tables } from '../../../../protocol/index.ts';
import { LAST_APPLIED } from '../../../../read-cluster/objects.ts';
import { deepEqual } from '../../../../simulation/apimachinery/equality.ts';
import { isObject, type JsonObject } from '../../../../simulation/apimachinery/patch/json-value.ts';
import { splitDocuments, tryYaml } from '../../../../yaml/index.ts';
import { findObjects } from '../conditions/objects.ts';
import type { GoalManifest } from '../schema.ts';
import { differences, fieldOf, merged, overlap } from './differences.ts';
import { editable, yamlOf } from './editable.ts';

export interface Draft {
  /** The source as it was when the text last followed it. */
  readonly base: string;
  readonly text: string;
  /** What has changed elsewhere and would be undone by applying the text: names of fields, or `KIND/NAME`. */
  readonly conflicts: readonly string[];
}

interface Document {
  readonly text: string;
  readonly value: JsonObject;
  /** `KIND/NAME`. */
  readonly reference: string;
  readonly namespace: string;
}

function documentOf(text: string, value: JsonObject): Document {
  const { name, namespace = 'default' } = isObject(value['metadata']) ? value['metadata'] : ({} as JsonObject);
  return { text, value, reference: `${String(value['kind'])}/${String(name)}`, namespace: String(namespace) };
}

/** Undefined if the text isn't valid YAML. */
function documentsIn(text: string): Document[] | undefined {
  const read = splitDocuments(text).map((part) => {
    const result = tryYaml(`${part.text}\n`);
    return 'value' in result && documentOf(part.text.replace(/\n$/, ''), isObject(result.value) ? result.value : {});
  });
  return read.every((one) => one !== false) ? read : undefined;
}

const joined = (texts: readonly string[]): string => texts.join('\n---\n');

const sameIn = (documents: readonly Document[], { reference, namespace }: Document): Document | undefined =>
  documents.find((one) => one.reference === reference && one.namespace === namespace);

const storedAs = (tables: Tables, { reference, namespace }: Document) =>
  findObjects(tables, reference, namespace)[0]?.object;

function lastApplied(stored: ReturnType<typeof storedAs>): unknown {
  const result = tryYaml(stored?.metadata.annotations?.[LAST_APPLIED] ?? '{}');
  return 'value' in result ? result.value : {};
}

export const freshDraft = (source: string): Draft => ({ base: source, text: source, conflicts: [] });

export const isReadable = (text: string): boolean => documentsIn(text) !== undefined;

/** A file's text, without its final newline. It's empty if the file doesn't exist. */
export const fileText = (files: readonly { readonly path: string; readonly text: string }[], path: string): string =>
  (files.find((file) => file.path === path)?.text ?? '').replace(/\n$/, '');

/** The goal's objects as they are in the cluster, followed by those of `known` that exist. */
export function objectsText({ objects = [], text = '', fields }: GoalManifest, tables: Tables, known = ''): string {
  const earlier = documentsIn(known) ?? [];
  const shown = (object: object): Document => {
    const document = documentOf('', editable(object, fields));
    return { ...document, text: yamlOf(document.value, sameIn(earlier, document)?.value) };
  };
  const current = (document: Document): Document | undefined => {
    const stored = storedAs(tables, document);
    return stored && shown(stored);
  };
  const all = [
    ...objects.flatMap((reference) => findObjects(tables, reference)).map(({ object }) => shown(object)),
    ...(documentsIn(text) ?? []).map((document) => current(document) ?? document),
    ...earlier.flatMap((document) => current(document) ?? []),
  ];
  return joined(all.filter((one) => sameIn(all, one) === one).map((one) => one.text));
}

/** The learner's own comments and layout stay for as long as they say the same. */
const rewritten = (mine: Document, value: unknown): string =>
  deepEqual(editable(mine.value), editable(value as object)) ? mine.text : yamlOf(value, mine.value);

/** Takes over what has changed in the source, and keeps the learner's edits. It waits while the text is invalid. */
export function following(draft: Draft, source: string): Draft {
  if (source === draft.base) return draft;
  const [base = [], mine, theirs] = [draft.base, draft.text, source].map(documentsIn);
  const isUnedited = draft.text === draft.base || draft.text === source;
  if (isUnedited && (!theirs || base.every((one) => sameIn(theirs, one)))) return freshDraft(source);
  if (!mine) return draft;
  if (!theirs) return { ...draft, base: source, conflicts: mine.map(({ reference }) => reference) };
  const conflicts = draft.conflicts.filter((name) => !theirs.some(({ reference }) => reference === name));
  const texts = mine.map((document) => {
    const [before, now] = [sameIn(base, document)?.value, sameIn(theirs, document)?.value];
    if (before && !now) conflicts.push(document.reference);
    if (!now) return document.text;
    const value = merged(before, document.value, now);
    const changed = differences(before, now);
    for (const { path } of differences(value, now))
      if (changed.some((change) => overlap(change.path, path))) conflicts.push(fieldOf(path));
    // A Secret's `stringData` overwrites its `data`.
    if (document.value['stringData'] && changed.some(({ path }) => path[0] === 'data')) conflicts.push('data');
    return rewritten(document, value);
  });
  const added = theirs.filter((one) => !sameIn(base, one) && !sameIn(mine, one)).map(({ text }) => text);
  return { base: source, text: joined([...texts, ...added]), conflicts: [...new Set(conflicts)] };
}

/** The draft after its objects were applied. It shows what the API server stored. */
export function applied(manifest: GoalManifest, tables: Tables, text: string): Draft {
  const texts = (documentsIn(text) ?? []).map((document) => {
    const stored = storedAs(tables, document);
    return stored ? rewritten(document, editable(stored)) : document.text;
  });
  return { base: objectsText(manifest, tables, text), text: joined(texts), conflicts: [] };
}

/** The fields of a file that a command has changed in the cluster, and that applying it would set back. */
export const driftOf = (text: string, tables: Tables): string[] =>
  (documentsIn(text) ?? []).flatMap((document) => {
    const stored = storedAs(tables, document);
    const changed = stored ? differences(lastApplied(stored), stored).filter(({ before }) => before !== undefined) : [];
    return differences(document.value, stored)
      .filter(({ path }) => changed.some((change) => overlap(change.path, path)))
      .map(({ path }) => fieldOf(path));
  });

/** Whether applying the draft would do anything. */
export function isPending({ file }: GoalManifest, { base, text }: Draft, tables: Tables): boolean {
  if (file !== undefined && text !== base) return true;
  const differs = (document: Document): boolean => {
    const stored = storedAs(tables, document);
    if (!stored) return Object.keys(document.value).length > 0;
    if (file === undefined) return !deepEqual(editable(document.value), editable(stored));
    return differences(editable(document.value), stored).some(({ before }) => before !== undefined);
  };
  return documentsIn(text)?.some(differs) ?? true;
}

/** `kubectl apply` removes only fields that were applied before. These objects have lost another one in the text. */
const withUnappliedRemovals = (text: string, tables: Tables): JsonObject[] =>
  (documentsIn(text) ?? []).flatMap((document) => {
    const stored = storedAs(tables, document);
    const removedIn = (value: unknown) =>
      differences(editable(stored!), value).filter(({ after }) => after === undefined);
    const isNeeded = ({ path }: { readonly path: readonly string[] }): boolean =>
      removedIn(lastApplied(stored)).some((unapplied) => overlap(unapplied.path, path));
    return stored && removedIn(document.value).some(isNeeded) ? [editable(stored)] : [];
  });

/** The commands that make the cluster match the text. The last one sends it. */
export function applyCommands(
  { file, replace, force }: GoalManifest,
  text: string,
  tables: Tables,
): SimulationCommand[] {
  const manifest = `${text}\n`;
  const send: SimulationCommand =
    replace || force
      ? { type: 'kubectl', line: `kubectl ${replace ? 'replace' : 'apply'} --force -f -`, stdin: manifest }
      : { type: 'apply', manifest };
  if (file !== undefined) return [{ type: 'write-files', files: [{ path: file, text: manifest }] }, send];
  const stdin = joined(withUnappliedRemovals(text, tables).map((object) => JSON.stringify(object)));
  const line = 'kubectl apply set-last-applied --create-annotation -f -';
  return replace || stdin === '' ? [send] : [{ type: 'kubectl', line, stdin }, send];
}

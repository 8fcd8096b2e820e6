import { isSelectorError, parseSelector } from '../../../apimachinery/label-selector-parser.ts';
import { parseApiVersion } from '../../../apimachinery/group.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import { strictDecode } from '../../../kinds/schema/decode.ts';
import type { StructSchema } from '../../../kinds/schema/structure.ts';
import { releaseOf } from '../../../versions/index.ts';
import { type Mapping, mappingOfType } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { fail, type Failure, failWithAll, KubectlError } from '../errors.ts';
import { goJson } from '../printers/json.ts';
import type { Session } from '../session.ts';
import type { DocumentText } from '../../../../yaml/index.ts';
import { decodeManifest, type Decoded } from './decode.ts';
import { noBreakKeyIn, pasteMistakeAt } from '../../../../yaml/paste-mistakes.ts';
import { notePasteMistake } from './paste-notes.ts';
import { kustomizeModule } from '../lazy.ts';

/** One object of a manifest. */
export interface ManifestObject {
  readonly mapping: Mapping;
  /** The object, including the namespace that it will be sent to. */
  readonly object: KubeObject;
  readonly namespace: string;
  readonly name: string;
  /** 'STDIN' or the file's path. */
  readonly source: string;
  readonly document: DocumentText;
  /** Whether the manifest itself names the namespace. */
  readonly placed: boolean;
}

export interface Manifests {
  readonly objects: readonly ManifestObject[];
  readonly failures: readonly Failure[];
}

interface File {
  readonly source: string;
  readonly text: string;
}

/** Reads the manifests from `-f` and `-k` in order, and keeps those that `-l` selects. Fails if a file doesn't exist. */
export function* readManifests(session: Session, flags: Flags): Process<Manifests> {
  const objects: ManifestObject[] = [];
  const failures: Failure[] = [];
  const validate = !['false', 'ignore'].includes(flags.text('validate')) && flags.text('validate') !== '';
  for (const file of yield* filesOf(session, flags)) {
    for (const decoded of decodeManifest(file.text, session.release)) {
      if ('error' in decoded) throw parseError(session, file, decoded);
      notePasteMistake(session, decoded.document, noBreakKeyIn(decoded.document, decoded.value));
      yield* collect(session, file, decoded.document, decoded.value, validate, objects, failures);
    }
  }
  const selector = parseSelector(session.leniency.ignoresManifestSelector ? '' : flags.text('selector'));
  if (isSelectorError(selector)) return fail(selector.error);
  return { objects: objects.filter(({ object }) => selector.matches(object.metadata?.labels ?? {})), failures };
}

/** As `readManifests`, but the first failure ends the command. */
export function* readManifestsOrFail(session: Session, flags: Flags): Process<readonly ManifestObject[]> {
  const { objects, failures } = yield* readManifests(session, flags);
  failWithAll(failures);
  return objects;
}

function* filesOf(session: Session, flags: Flags): Process<File[]> {
  const folder = flags.text('kustomize');
  if (folder !== '' && flags.list('filename').length > 0) fail('only one of -f or -k can be specified');
  refuseMissing(session, flags.list('filename'));
  const files: File[] = [];
  for (const path of flags.list('filename'))
    files.push(
      ...(ADDRESS.test(path) ? [yield* download(session, path)] : filesAt(session, path, flags.bool('recursive'))),
    );
  if (folder === '') return files;
  const { kustomize } = yield* kustomizeModule.load();
  return [...files, { source: folder, text: kustomize(session, folder) }];
}

/**
 * Fails if paths are missing. Several errors are listed without the "error:" prefix. Source: cli-runtime
 * resource/builder.go; cmd/util, MultipleErrors.
 */
function refuseMissing({ context }: Session, paths: readonly string[]): void {
  const missing = paths.filter(
    (path) =>
      path !== '-' &&
      !ADDRESS.test(path) &&
      context.readFile?.(path) === undefined &&
      context.listFiles?.(path) === undefined,
  );
  if (missing.length > 1) throw new KubectlError(missing.map((path) => `the path "${path}" does not exist`).join('\n'));
}

const ADDRESS = /^https?:\/\//;

/** Source: cli-runtime resource/visitor.go, readHttpWithRetries. */
function* download({ context }: Session, url: string): Process<File> {
  const file = context.download ? yield* context.download(url) : { error: 'Use a local file instead.' };
  if ('error' in file) {
    const { status, error } = file;
    const reported =
      status === undefined ? '' : `, server reported ${status}${STATUS_TEXTS[status] ?? ''}, status code=${status}`;
    return fail(`unable to read URL "${url}"${reported}\n${error}`);
  }
  if (file.note !== undefined) context.onNote?.(file.note);
  return { source: url, text: file.text };
}

const STATUS_TEXTS: Readonly<Record<number, string>> = { 401: ' Unauthorized', 403: ' Forbidden', 404: ' Not Found' };

function filesAt(session: Session, path: string, recursive: boolean): File[] {
  if (path === '-') return [{ source: 'STDIN', text: session.stdin ?? '' }];
  const text = session.context.readFile?.(path);
  if (text !== undefined) return [{ source: path, text }];
  const folder = session.context.listFiles?.(path);
  if (folder === undefined) fail(`the path "${path}" does not exist`);
  const inside = folder.map((name) => `${path.replace(/\/$/, '')}/${name}`);
  const found = inside.flatMap((one) =>
    /\.(json|ya?ml)$/.test(one)
      ? filesAt(session, one, recursive)
      : recursive && session.context.listFiles?.(one)
        ? filesBelow(session, one)
        : [],
  );
  if (found.length === 0) fail(`error reading [${path}]: recognized file extensions are [.json .yaml .yml]`);
  return found;
}

function filesBelow(session: Session, path: string): File[] {
  const inside = (session.context.listFiles?.(path) ?? []).map((name) => `${path}/${name}`);
  return inside.flatMap((one) =>
    /\.(json|ya?ml)$/.test(one)
      ? filesAt(session, one, true)
      : session.context.listFiles?.(one)
        ? filesBelow(session, one)
        : [],
  );
}

function parseError(session: Session, file: File, decoded: Extract<Decoded, { error: string }>): KubectlError {
  const { document, error, position } = decoded;
  session.problems.push({ message: error, document: document.index, ...position });
  if (position) notePasteMistake(session, document, pasteMistakeAt(document, position.line));
  return new KubectlError(`error: error parsing ${file.source}: ${error}`);
}

function* collect(
  session: Session,
  file: File,
  document: DocumentText,
  value: unknown,
  validate: boolean,
  objects: ManifestObject[],
  failures: Failure[],
): Process<void> {
  if (value === null || value === undefined) return;
  const object = value as KubeObject;
  const unreadable = metadataError(value);
  if (unreadable !== undefined) return void failures.push({ text: `unable to decode "${file.source}": ${unreadable}` });
  const complaint = validate ? typeError(session, file, document, value) : undefined;
  if (complaint !== undefined) return void failures.push({ text: complaint });
  if (typeof object.kind !== 'string' || object.kind === '')
    refuse(session, document, `unable to decode "${file.source}": Object 'Kind' is missing in '${goJson(value)}'`);
  if (isList(object)) {
    for (const item of object.items as readonly unknown[])
      yield* collect(session, file, document, item, validate, objects, failures);
    return;
  }
  yield* collectOne(session, file, document, object, objects, failures);
}

const metadataOnly: StructSchema = {
  name: 'metadataOnlyObject',
  goName: 'metadataOnlyObject',
  release: releaseOf(),
  fields: new Map([
    [
      'metadata',
      { name: 'metadata', type: { kind: 'struct', struct: 'ObjectMeta' }, required: false, omitsZero: false },
    ],
  ]),
};

/**
 * kubectl decodes the metadata by itself before anything else. Source: apimachinery runtime/serializer/json, meta.go.
 */
function metadataError(value: unknown): string | undefined {
  const metadata = typeof value === 'object' && value !== null ? (value as Partial<KubeObject>).metadata : undefined;
  return metadata === undefined ? undefined : strictDecode(metadataOnly, { metadata }).error;
}

const isList = (object: KubeObject): boolean => object.kind.endsWith('List') && Array.isArray(object.items);

function typeError(session: Session, file: File, document: DocumentText, value: unknown): string | undefined {
  const complaint = typeComplaint(value);
  if (complaint === undefined) return undefined;
  session.problems.push({ message: complaint, document: document.index, line: document.firstLine, column: 1 });
  return `error validating "${file.source}": error validating data: ${complaint}; if you choose to ignore these errors, turn validation off with --validate=false`;
}

function typeComplaint(value: unknown): string | undefined {
  if (typeof value !== 'object' || Array.isArray(value) || value === null) return 'invalid object to validate';
  const { apiVersion, kind } = value as Partial<KubeObject>;
  for (const [field, text] of [
    ['apiVersion', apiVersion],
    ['kind', kind],
  ] as const)
    if (text && typeof text !== 'string')
      return `json: cannot unmarshal ${typeof text} into Go struct field TypeMeta.${field} of type string`;
  const missing = [...(apiVersion ? [] : ['apiVersion not set']), ...(kind ? [] : ['kind not set'])];
  return missing.length === 2 ? `[${missing.join(', ')}]` : missing[0];
}

function refuse(session: Session, document: DocumentText, text: string, message = text): never {
  session.problems.push({ message, document: document.index, line: document.firstLine, column: 1 });
  fail(text);
}

function* collectOne(
  session: Session,
  file: File,
  document: DocumentText,
  object: KubeObject,
  objects: ManifestObject[],
  failures: Failure[],
): Process<void> {
  const { source } = file;
  const { group, version } = parseApiVersion(String(object.apiVersion ?? ''));
  const metadata = (typeof object.metadata === 'object' ? object.metadata : undefined) ?? {};
  const mapping = yield* mappingOfType(session, group, version, object.kind);
  if (!mapping) {
    const missing = `no matches for kind "${object.kind}" in version "${object.apiVersion}"`;
    session.problems.push({ message: missing, document: document.index, field: 'kind' });
    const text = `resource mapping not found for name: "${metadata.name ?? ''}" namespace: "${metadata.namespace ?? ''}" from "${source}": ${missing}`;
    failures.push({ text: `${text}\nensure CRDs are installed first` });
    return;
  }
  const namespace = namespaceFor(session, mapping, metadata.namespace);
  const placed = mapping.namespaced && metadata.namespace !== namespace ? { ...metadata, namespace } : metadata;
  objects.push({
    mapping,
    object: { ...object, metadata: placed },
    namespace,
    name: metadata.name ?? '',
    source,
    document,
    placed: Boolean(metadata.namespace),
  });
}

function namespaceFor(session: Session, mapping: Mapping, own: string | undefined): string {
  if (!mapping.namespaced) return '';
  if (!own) return session.namespace;
  if (session.namespaceGiven && own !== session.namespace) {
    fail(
      `the namespace from the provided object "${own}" does not match the namespace "${session.namespace}". You must pass '--namespace=${own}' to perform this operation.`,
    );
  }
  return own;
}

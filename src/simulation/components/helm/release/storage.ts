import { toBase64 } from '@exodus/bytes/base64.js';
import { gzipSync } from 'fflate';
import { bytesOfContent } from '../../../apimachinery/binary.ts';
import { decodeBase64, encodeBase64 } from '../../../apimachinery/base64.ts';
import type { Dict } from '../../../apimachinery/go-template/values.ts';
import { gunzipContent, isGzip } from '../../../apimachinery/gzip.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isNotFound } from '../../../apimachinery/status.ts';
import { isDNS1123Subdomain } from '../../../apimachinery/validation.ts';
import type { Process } from '../../../engine/index.ts';
import { builtIn } from '../../kubectl/arguments/mapping.ts';
import { goJson } from '../../kubectl/printers/json.ts';
import { placeOf } from '../../kubectl/session.ts';
import { type Chart, dataFiles, type Metadata } from '../chart/chart.ts';
import type { Hook } from '../chart/manifests.ts';
import { computeValues } from '../chart/values.ts';
import { checked, type Helm } from '../command.ts';
import { fail } from '../error.ts';
import { unixSeconds } from '../functions/dates.ts';
import { tryJson } from '../functions/encodings.ts';
import { hasCredentials } from './own-values.ts';

export type ReleaseStatus =
  | 'deployed'
  | 'failed'
  | 'superseded'
  | 'uninstalled'
  | 'uninstalling'
  | `pending-${'install' | 'upgrade' | 'rollback'}`;

interface StoredFile {
  readonly name: string;
  /** In base64. */
  readonly data: string;
}

/** One revision of a release, with the field names of Helm's JSON. */
export interface Release {
  readonly name: string;
  readonly namespace: string;
  readonly version: number;
  readonly info: {
    readonly first_deployed: string;
    readonly last_deployed: string;
    readonly notes?: string | undefined;
    deleted?: string;
    description: string;
    status: ReleaseStatus;
  };
  readonly chart: {
    readonly metadata: Metadata;
    readonly values: Dict | null;
    readonly templates: readonly StoredFile[];
    readonly files: readonly StoredFile[];
  };
  /** The values that the user gave. */
  readonly config?: Dict | undefined;
  readonly manifest: string;
  readonly hooks: readonly Hook[];
  /** Server-side or client-side apply. Helm 3 writes nothing here, and uses the latter. */
  readonly apply_method?: 'ssa' | 'csa';
  /** The labels of its Secret. They aren't part of the JSON. */
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

const secrets = builtIn('', 'secrets');
const secretName = ({ name, version }: Release): string => `sh.helm.release.v1.${name}.v${version}`;

export function storedChart(chart: Chart): Release['chart'] {
  const stored = (files: Iterable<[string, string]>): StoredFile[] =>
    [...files].map(([name, text]) => ({ name, data: encodeBase64(text) }));
  const templates = stored([...chart.files].filter(([path]) => path.startsWith('templates/')));
  return { metadata: chart.metadata, templates, values: computeValues(chart, {}), files: stored(dataFiles(chart)) };
}

/** Like Helm, this skips a Secret that isn't a release. */
function releaseIn({ data, metadata }: KubeObject): Release[] {
  const bytes = decodeBase64(decodeBase64(String(data?.release ?? '')));
  const parsed = tryJson(isGzip(bytes) ? gunzipContent(bytes).content : bytes);
  const release = ('value' in parsed ? parsed.value : null) as Partial<Release> | null;
  return release?.info?.status && release.chart?.metadata
    ? [{ manifest: '', hooks: [], ...release, labels: metadata.labels } as Release]
    : [];
}

/** The revisions that a label selector matches, oldest first. The namespace '' stands for all. */
export function* listRevisions({ session }: Helm, namespace: string, selector = ''): Process<Release[]> {
  const found = yield* session.list(secrets, namespace, {
    labelSelector: ['owner=helm', selector].filter(Boolean).join(),
  });
  return checked(found, 'list: failed to list')
    .flatMap(releaseIn)
    .sort((a, b) => a.version - b.version);
}

export function checkReleaseName(name: string): void {
  if (name.length > 53 || isDNS1123Subdomain(name).length > 0)
    fail(
      `release name "${name}": invalid release name, must be at most 53 lowercase letters, digits, "-" and ".", and start and end with a letter or digit`,
    );
}

export function* historyOf(helm: Helm, name: string): Process<Release[]> {
  checkReleaseName(name);
  return yield* listRevisions(helm, helm.session.namespace, `name=${name}`);
}

/** The revision in `--revision`, or the latest. */
export function* findRevision(helm: Helm, name: string): Process<Release> {
  const wanted = helm.flags.int('revision');
  return (
    (yield* historyOf(helm, name)).findLast(({ version }) => wanted === 0 || version === wanted) ??
    fail('release: not found')
  );
}

/** Writes a revision's Secret: JSON, compressed with gzip, in base64 within the Secret's own base64. */
export function* saveRevision(helm: Helm, release: Release, verb: 'create' | 'update' = 'update'): Process<void> {
  const { session } = helm;
  const { labels: { createdAt: _created, modifiedAt: _modified, ...labels } = {}, ...record } = release;
  const data = { release: encodeBase64(toBase64(gzipSync(bytesOfContent(goJson(record)), { mtime: 0 }))) };
  if (!hasCredentials(release)) helm.context.onGenerated([data.release]);
  const metadata = {
    name: secretName(release),
    labels: {
      ...labels,
      [verb === 'create' ? 'createdAt' : 'modifiedAt']: String(unixSeconds(session.nowUs)),
      name: release.name,
      owner: 'helm',
      status: release.info.status,
      version: String(release.version),
    },
  };
  const body = { apiVersion: 'v1', kind: 'Secret', type: 'helm.sh/release.v1', metadata, data };
  const request = {
    ...placeOf(secrets, release.namespace),
    verb,
    body,
    name: verb === 'update' ? metadata.name : undefined,
  };
  checked(yield* session.send({ ...request, query: { fieldManager: 'helm' } }), `${verb}: failed to ${verb}`);
}

export function* deleteRevision({ session }: Helm, release: Release): Process<void> {
  const reply = yield* session.send({
    ...placeOf(secrets, release.namespace),
    verb: 'delete',
    name: secretName(release),
  });
  if (!isNotFound(reply)) checked(reply, 'delete: failed to delete');
}

export const supersede = (helm: Helm, release: Release, description = release.info.description): Process<void> =>
  saveRevision(helm, { ...release, info: { ...release.info, status: 'superseded', description } });

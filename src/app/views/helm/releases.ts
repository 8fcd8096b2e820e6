// Reads Helm's release Secrets, and charts that aren't installed yet.
import { bytesOfBase64, decodeBase64 } from '../../../simulation/apimachinery/base64.ts';
import { memoized } from '../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { inflate } from '../../../protocol/text/packed-text.ts';
import { createdUs, shownOf } from '../../../read-cluster/objects.ts';
import { splitDocuments, tryYaml } from '../../../yaml/index.ts';
import { HOME } from '../../state/commands/home.ts';
import type { World } from '../../state/index.ts';
import { decode } from '../drawing/values.ts';

/** Values by their dotted paths. A list counts as one value. */
export type Values = ReadonlyMap<string, unknown>;

export interface TextFile {
  readonly path: string;
  readonly text: string;
}

/** One object of a manifest. Its `path` is that of its template. */
export interface Rendered extends TextFile {
  readonly object: unknown;
}

export interface Revision {
  /** 0 for a chart that isn't installed. */
  readonly number: number;
  readonly status: string;
  readonly description: string;
  readonly defaults: Values;
  readonly given: Values;
  readonly templates: readonly TextFile[];
  readonly manifest: readonly Rendered[];
}

export interface Release {
  readonly name: string;
  readonly namespace: string;
  /** Oldest first, and never empty. */
  readonly secrets: readonly ObjectRecord[];
}

export interface LocalChart {
  readonly name: string;
  readonly folder: string;
  readonly revision: Revision;
}

/** In bytes. Helm writes none of gzip's optional fields, so the page needs no gzip reader. */
const [GZIP_HEADER, GZIP_TRAILER] = [10, 8];
const MAX_BYTES = 16_000_000;

const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const fieldOf = (value: unknown, path: string): unknown =>
  path.split('.').reduce((inner, key) => (isMap(inner) ? inner[key] : undefined), value);

export function textAt(value: unknown, path: string): string {
  const field = fieldOf(value, path);
  return typeof field === 'string' || typeof field === 'number' ? String(field) : '';
}

export function listAt(value: unknown, path: string): readonly unknown[] {
  const field = fieldOf(value, path);
  return Array.isArray(field) ? field : [];
}

const leavesOf = (values: unknown, prefix = ''): [string, unknown][] =>
  Object.entries(isMap(values) ? values : {}).flatMap(([key, value]) =>
    isMap(value) ? leavesOf(value, `${prefix}${key}.`) : [[prefix + key, value]],
  );

const parse = (yaml: string): unknown => fieldOf(tryYaml(yaml), 'value');

function readRevision({ object }: ObjectRecord): Revision | undefined {
  let stored: unknown;
  try {
    const bytes = bytesOfBase64(decodeBase64(textAt(object, 'data.release')));
    stored = JSON.parse(new TextDecoder().decode(inflate(bytes.subarray(GZIP_HEADER, -GZIP_TRAILER), MAX_BYTES)));
  } catch {
    // Like Helm, skip a Secret that isn't a release, such as an import's placeholder.
    return undefined;
  }
  const number = Number(textAt(stored, 'version'));
  if (!(number > 0)) return undefined;
  return {
    number,
    status: textAt(stored, 'info.status'),
    description: textAt(stored, 'info.description'),
    defaults: new Map(leavesOf(fieldOf(stored, 'chart.values'))),
    given: new Map(leavesOf(fieldOf(stored, 'config'))),
    templates: listAt(stored, 'chart.templates').map((file) => ({
      path: textAt(file, 'name'),
      text: decode(textAt(file, 'data')),
    })),
    manifest: splitDocuments(textAt(stored, 'manifest')).map(({ text }) => ({
      path: /^# Source: [^/]*\/(.*)/m.exec(text)?.[1] ?? '',
      text,
      object: parse(text),
    })),
  };
}

export const revisionIn = memoized(readRevision);

/** The releases that the namespace filter shows, the last changed first. */
export function releasesIn(world: World): Release[] {
  const releases = new Map<string, Release>();
  const secrets = shownOf(world, 'secrets')
    .filter((secret) => secret.object['type'] === 'helm.sh/release.v1' && revisionIn(secret))
    .sort((a, b) => revisionIn(a)!.number - revisionIn(b)!.number);
  for (const secret of secrets) {
    const { namespace = '', labels } = secret.object.metadata;
    const name = labels?.['name'] ?? '';
    const id = `${namespace}/${name}`;
    releases.set(id, { name, namespace, secrets: [...(releases.get(id)?.secrets ?? []), secret] });
  }
  return [...releases.values()].sort((a, b) => createdUs(b.secrets.at(-1)!) - createdUs(a.secrets.at(-1)!));
}

/** The first chart in the home directory. */
export function chartIn(files: readonly TextFile[]): LocalChart | undefined {
  const [index] = files
    .filter(({ path }) => path.startsWith(`${HOME}/`) && path.endsWith('/Chart.yaml') && !path.includes('/.'))
    .sort((a, b) => a.path.length - b.path.length);
  if (!index) return undefined;
  const folder = index.path.slice(0, -'/Chart.yaml'.length);
  const templates = files
    .filter(({ path }) => path.startsWith(`${folder}/templates/`))
    .map(({ path, text }) => ({ path: path.slice(folder.length + 1), text }));
  const defaults = new Map(leavesOf(parse(files.find(({ path }) => path === `${folder}/values.yaml`)?.text ?? '')));
  return {
    name: textAt(parse(index.text), 'name') || 'NAME',
    folder: folder.replace(HOME, '~'),
    revision: { number: 0, status: '', description: '', defaults, given: new Map(), templates, manifest: [] },
  };
}

export const valueIn = ({ given, defaults }: Revision, path: string): unknown =>
  given.has(path) ? given.get(path) : defaults.get(path);

export const isSame = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/** `--reuse-values` stores the earlier revision's values as the chart's defaults. This finds the chart's own. */
export function chartDefaults(revision: Revision, history: readonly Revision[]): Values {
  const reused = history.find(
    (earlier) =>
      earlier.number < revision.number &&
      earlier.given.size > 0 &&
      [...earlier.given.keys()].every((path) => revision.given.has(path)) &&
      [...revision.defaults].every(([path, value]) => isSame(value, valueIn(earlier, path))),
  );
  return reused ? chartDefaults(reused, history) : revision.defaults;
}

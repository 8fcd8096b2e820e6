import type { ImportFile, ImportProblem } from './types.ts';
import { isMap } from '../../../simulation/apimachinery/managed-fields/merge-type.ts';
import type { KubeObject } from '../../../simulation/apimachinery/meta.ts';
import { type Decoded, decodeManifest, decodeYaml } from '../../../simulation/components/kubectl/manifest/decode.ts';
import {
  type DocumentText,
  noBreakKeyIn,
  type PasteMistake,
  pasteMistakeAt,
  splitDocuments,
} from '../../../yaml/index.ts';
import { expandedSize } from '../../../yaml/expanded-size.ts';
import { hintFor, syntaxMessage } from './hints.ts';

/** An object with its file and line. Items of a list have no line. */
export interface Found {
  readonly object: KubeObject;
  readonly path: string;
  readonly line?: number;
  /** The line on which another object follows without `---`. */
  readonly joinedAt?: number;
}

export const KUBECONFIG_MESSAGE = 'This is a kubeconfig. Kubeglass never uses credentials, so it was not imported.';

/** `kubectl cluster-info dump` prints containers' logs between its lists. */
const LOGS = /^==== START logs for container [^]*?==== END logs for container .*$/gm;

/** Reads the objects in YAML, JSON or the output of `kubectl cluster-info dump`. A broken document doesn't stop it. */
export function readObjects({ path, text }: ImportFile, problems: ImportProblem[]): Found[] {
  return decodeAll(text.replace(LOGS, (logs) => logs.replace(/.+/g, ''))).flatMap((decoded, index, all) => {
    const next = all[index + 1]?.document;
    const joined = next?.index === decoded.document.index && { joinedAt: next.firstLine };
    const line = decoded.document.firstLine;
    const mistake = pasteMistakeIn(decoded);
    if (mistake) {
      problems.push({ path, line: mistake.line, message: `This line ${mistake.cause}` });
      return [];
    }
    if ('error' in decoded) {
      problems.push({
        path,
        line: decoded.position?.line ?? line,
        message: hintFor(decoded.document.text) ?? quotesMessage(decoded) ?? syntaxMessage(decoded.error),
      });
      return [];
    }
    const items = itemsOf(decoded.value);
    return items.flatMap((item) => {
      const place = item === decoded.value ? { path, line } : { path };
      const message = problemWith(item);
      if (message === undefined) return [{ object: item as KubeObject, ...place, ...joined }];
      problems.push({ ...place, message: (item === decoded.value && hintFor(decoded.document.text)) || message });
      return [];
    });
  });
}

/** Typographic quotes don't protect a colon or a bracket, as real quotes would. */
function quotesMessage({ document, position }: Extract<Decoded, { error: string }>): string | undefined {
  const line = position && document.text.split('\n')[position.line - document.firstLine];
  return line && /^[^"'#]*[:,[-] *[“”„‘’]/.test(line)
    ? 'This line has typographic quotes, which YAML treats as text. Replace them with straight quotes (").'
    : undefined;
}

/** Finds a tab, a no-break space or a code fence that keeps a document from being read as its author meant it. */
function pasteMistakeIn(decoded: Decoded): PasteMistake | undefined {
  const { document } = decoded;
  const at = (line: number) => (hintFor(document.text) ? undefined : pasteMistakeAt(document, line));
  if ('error' in decoded) return at(decoded.position?.line ?? document.firstLine);
  if (!/\u00a0|^```/m.test(document.text)) return undefined;
  const isRefused = itemsOf(decoded.value).some((item) => problemWith(item) !== undefined);
  return noBreakKeyIn(document, decoded.value) ?? (isRefused ? at(document.firstLine) : undefined);
}

/** Parses each document, also after a broken one. Objects that are joined without `---` have the same `index`. */
export function decodeAll(source: string): Decoded[] {
  const text = source.replace(/^\ufeff/, '');
  const json = /^\s*\{\s*"/.test(text) && !/^---/m.test(text);
  return json ? decodeManifest(text) : splitDocuments(text).flatMap(splitJoined).map(decodeYaml);
}

/** The length of some files in characters, as if their aliases were written out. */
export const expandedLength = (files: readonly ImportFile[]): number =>
  files.reduce((sum, { text }) => {
    const anchors = new Set(text.match(/&[\w-]+/g));
    const documents = text.match(/\*[\w-]+/g)?.some((alias) => anchors.has(`&${alias.slice(1)}`))
      ? decodeAll(text)
      : [];
    return sum + Math.max(text.length, expandedSize(documents.map((one) => 'value' in one && one.value)));
  }, 0);

/** `cat *.yaml` and `>>` join objects without `---`. YAML would keep only the last, so a repeated key starts a new one. */
function splitJoined(document: DocumentText): DocumentText[] {
  const starts = [0];
  const seen = new Set<string>();
  for (const { 0: key, index } of document.text.matchAll(/^(?:apiVersion|kind):/gm)) {
    if (seen.has(key)) {
      starts.push(index);
      seen.clear();
    }
    seen.add(key);
  }
  let { firstLine } = document;
  return starts.map((start, i) => {
    const part = { ...document, text: document.text.slice(start, starts[i + 1]), firstLine };
    if (i + 1 < starts.length) firstLine += part.text.split('\n').length - 1;
    return part;
  });
}

/** The items of a typed list such as `PodList` have no kind of their own. */
function itemsOf(value: unknown): unknown[] {
  if (value === null) return [];
  if (Array.isArray(value)) return value.length > 0 && value.every(hasKind) ? value.flatMap(itemsOf) : [value];
  if (!isMap(value) || typeof value.kind !== 'string' || !value.kind.endsWith('List') || !('items' in value))
    return [value];
  const { apiVersion, kind, items } = value;
  const type = kind === 'List' ? {} : { apiVersion, kind: kind.slice(0, -'List'.length) };
  if (!Array.isArray(items)) return items === null ? [] : [value];
  return items.flatMap((item) => itemsOf(isMap(item) ? { ...type, ...item } : item));
}

const hasKind = (value: unknown): boolean => isMap(value) && typeof value.kind === 'string';

function problemWith(value: unknown): string | undefined {
  if (!isMap(value) || typeof value.apiVersion !== 'string' || typeof value.kind !== 'string')
    return 'This is not a Kubernetes object: it needs apiVersion and kind.';
  if (value.kind.endsWith('List') && 'items' in value)
    return 'Its `items` must be a list. Start each item with a dash.';
  if (value.kind === 'Config' && value.apiVersion === 'v1') return KUBECONFIG_MESSAGE;
  const { name, generateName, namespace } = isMap(value.metadata) ? value.metadata : ({} as Record<string, unknown>);
  if (typeof (name ?? generateName) !== 'string') return `This ${value.kind} needs a string in metadata.name.`;
  return typeof (namespace ?? '') === 'string' ? undefined : `This ${value.kind} needs a string in metadata.namespace.`;
}

import { IMPORT_LIMITS, type ImportFile, mentionsObjects } from '../logic/types.ts';
import { fileText } from '../../../app/panels/files/file-text.ts';
import { MAX_ENTRIES, readFiles, type ReadFiles, type SkippedFile } from '../../../app/panels/files/read-files.ts';
import type { FileSource } from '../../../app/ui/dropped-files.ts';

const MAX_BYTES = IMPORT_LIMITS.characters;

const MANIFEST_NAME = /\.(ya?ml|json|txt)(\.gz)?$|\/Kustomization$/i;
const KUSTOMIZATION_NAME = /(^|\/)kustomization(\.ya?ml)?$/i;
const CHART_NAME = /(^|\/)Chart\.yaml$/;

export interface Skipped extends Omit<SkippedFile, 'reason'> {
  /** `other`: a text without Kubernetes objects, such as `package.json`. */
  readonly reason: SkippedFile['reason'] | 'other';
}

export interface Input {
  readonly files: readonly ImportFile[];
  readonly skipped: readonly Skipped[];
}

/** A file that was chosen by itself is read whatever its name. */
const isCandidate = (path: string): boolean => !path.includes('/') || MANIFEST_NAME.test(path);

/** Whether the files have to be rendered, because they include a chart or a kustomization. */
export const isPackage = ({ files }: Input): boolean =>
  files.some(({ path }) => KUSTOMIZATION_NAME.test(path) || CHART_NAME.test(path) || path.endsWith('.tgz'));

const isOverLimit = ({ skipped }: ReadFiles): boolean =>
  skipped.some(({ reason }) => reason === 'large' || reason === 'full');

/**
 * Reads the manifests among files and folders, their charts, and the files that their kustomizations mention.
 * Resolves to the exceeded limit if there is too much, and rejects only if `signal` aborts.
 */
export async function readInput(
  sources: readonly FileSource[],
  signal: AbortSignal,
): Promise<Input | 'characters' | 'entries'> {
  const budget = { bytes: MAX_BYTES };
  const read = (accepts: (path: string) => boolean, keepsBinary?: typeof accepts) =>
    readFiles(sources, {
      maxFileBytes: MAX_BYTES,
      maxTotalBytes: MAX_BYTES,
      maxFiles: MAX_ENTRIES,
      isAllOrNothing: true,
      keepsArchives: true,
      accepts,
      keepsBinary,
      signal,
      readText: async (file) => fileText(/\.gz$/i.test(file.name) ? await gunzip(file, budget) : file),
    });
  const first = await read(isCandidate);
  if (!first) return 'entries';
  if (budget.bytes < 0 || isOverLimit(first)) return 'characters';
  const kustomizations = first.files.filter(({ path }) => KUSTOMIZATION_NAME.test(path));
  const mentioned = new Set(kustomizations.flatMap(({ text }) => text.split(/[\s"'=/,[\]{}]+/)));
  const charts = first.files
    .filter(({ path }) => CHART_NAME.test(path))
    .map(({ path }) => path.replace(CHART_NAME, '$1'));
  const isInChart = (path: string): boolean => charts.some((chart) => path.startsWith(chart));
  const isMentioned = (path: string): boolean => mentioned.has(path.split('/').at(-1)!) || isInChart(path);
  const second =
    mentioned.size + charts.length > 0
      ? await read((path) => !isCandidate(path) && isMentioned(path), isInChart)
      : undefined;
  if (second && isOverLimit(second)) return 'characters';
  const isWanted = ({ path, text }: ImportFile): boolean =>
    first.files.length === 1 ||
    KUSTOMIZATION_NAME.test(path) ||
    isMentioned(path) ||
    path.endsWith('.tgz') ||
    mentionsObjects(text);
  const others = first.files.filter((file) => !isWanted(file));
  return {
    files: [...first.files.filter(isWanted), ...(second?.files ?? [])],
    skipped: [
      ...[...first.skipped, ...(second?.skipped ?? [])].filter(({ reason }) => reason !== 'ignored'),
      ...others.map(({ path }): Skipped => ({ path, reason: 'other' })),
    ],
  };
}

/** Decompresses a file and takes its size out of the budget. Throws if it's damaged or the budget runs out. */
async function gunzip(file: File, budget: { bytes: number }): Promise<Blob> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  // Some browsers decompress a download but keep its name.
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return file;
  const reader = new Response(bytes).body!.pipeThrough(new DecompressionStream('gzip')).getReader();
  const parts: BlobPart[] = [];
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    budget.bytes -= part.value.length;
    if (budget.bytes < 0) {
      await reader.cancel();
      throw new RangeError('too large');
    }
    parts.push(part.value);
  }
  return new Blob(parts);
}

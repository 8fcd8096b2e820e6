import { sep } from 'node:path';
import { type ImportFile, mentionsObjects } from '../logic/types.ts';
import { listOf, plural, wrap } from './text.ts';

const REASONS = {
  folder: "a tool's folder, or a link to files that are read anyway",
  other: 'not a manifest',
  extension: 'kubectl reads only .yaml, .yml and .json files from a folder',
  unlisted: 'not part of any kustomization as Kubeglass built it',
} as const;

export interface SkippedFile {
  readonly file: string;
  readonly reason: keyof typeof REASONS;
}

function reasonFor({ path, text }: ImportFile): SkippedFile['reason'] {
  if (path.endsWith(sep)) return 'folder';
  if (/\.ya?ml\.(?!gz$)\w+$/i.test(path)) return 'extension';
  return /\.(ya?ml|json)(\.gz)?$/i.test(path) && mentionsObjects(text) ? 'unlisted' : 'other';
}

/** Says why each file was skipped. A file or a folder that wasn't read has an empty text. */
export const skippedFilesOf = (files: readonly ImportFile[]): SkippedFile[] =>
  files.map((file) => ({ file: file.path, reason: reasonFor(file) })).sort((a, b) => (a.file < b.file ? -1 : 1));

/** Without `--verbose`, only the files that may be manifests are named. */
export function skippedLines(skipped: readonly SkippedFile[], isVerbose: boolean): string[] {
  if (skipped.length === 0) return [];
  const total = `Skipped ${plural(skipped.length, 'file')}`;
  if (isVerbose) return [`${total}:`, ...skipped.map(({ file, reason }) => `  ${file}: ${REASONS[reason]}`)];
  const manifests = (['extension', 'unlisted'] as const).flatMap((wanted) => {
    const names = skipped.filter(({ reason }) => reason === wanted).map(({ file }) => file);
    return names.length > 0 ? wrap(`${listOf(names)}: ${REASONS[wanted]}`, 2) : [];
  });
  return [`${total} (for the list, use --verbose)${manifests.length > 0 ? ', including:' : '.'}`, ...manifests];
}

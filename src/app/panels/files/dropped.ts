import { MAX_COMMAND_LENGTH } from '../../../protocol/index.ts';
import { type FileSource, isFolder } from '../../ui/dropped-files.ts';
import { MAX_ENTRIES, readFiles } from './read-files.ts';

const LIMITS = { maxFileBytes: MAX_COMMAND_LENGTH, maxTotalBytes: MAX_COMMAND_LENGTH, maxFiles: MAX_ENTRIES };

const isManifestName = (path: string): boolean => /\.(ya?ml|json)$/i.test(path);

/** `refusal` is the key of a manifest error message, and `params` are its parameters. */
export type Dropped =
  | { readonly manifest: string }
  | {
      readonly refusal: 'nothingDropped' | 'tooLarge' | 'otherEncoding';
      readonly params?: { readonly file: string; readonly line: number };
    };

/** Joins the manifests in dropped files and folders into one text, each preceded by its source path. */
export async function readDropped(sources: readonly FileSource[]): Promise<Dropped> {
  const isOneFile = sources.length === 1 && !sources.some(isFolder);
  const read = await readFiles(sources, { ...LIMITS, accepts: (path) => isOneFile || isManifestName(path) });
  const problem = read?.skipped.find(({ reason }) => reason !== 'ignored');
  if (!read || problem?.reason === 'large' || problem?.reason === 'full') return { refusal: 'tooLarge' };
  if (problem) return { refusal: 'otherEncoding', params: { file: problem.path, line: problem.line ?? 1 } };
  const { files } = read;
  if (files.length === 0) return { refusal: 'nothingDropped' };
  if (files.length === 1) return { manifest: files[0]!.text };
  return { manifest: files.map(({ path, text }) => `# ${path}\n${text.replace(/\n*$/, '\n')}`).join('---\n') };
}

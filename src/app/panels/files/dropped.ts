import { MAX_COMMAND_LENGTH } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import { type FileSource, isFolder } from '../../ui/dropped-files.ts';
import { notTextMessage } from './file-text.ts';
import { MAX_ENTRIES, readFiles } from './read-files.ts';

const LIMITS = { maxFileBytes: MAX_COMMAND_LENGTH, maxTotalBytes: MAX_COMMAND_LENGTH, maxFiles: MAX_ENTRIES };

const isManifestName = (path: string): boolean => /\.(ya?ml|json)$/i.test(path);

/** `refusal` is a message for the user. */
export type Dropped = { readonly manifest: string } | { readonly refusal: string; readonly isTooLarge?: true };

/** Joins the manifests in dropped files and folders into one text, each preceded by its source path. */
export async function readDropped(sources: readonly FileSource[]): Promise<Dropped> {
  const isOneFile = sources.length === 1 && !sources.some(isFolder);
  const read = await readFiles(sources, { ...LIMITS, accepts: (path) => isOneFile || isManifestName(path) });
  const t = translate('panels');
  const skipped = read?.skipped.find(({ reason }) => reason !== 'ignored');
  if (!read || skipped?.reason === 'large' || skipped?.reason === 'full')
    return { refusal: t('manifest.tooLarge'), isTooLarge: true };
  if (skipped?.problem) return { refusal: notTextMessage(skipped.problem, skipped.path) };
  if (skipped) return { refusal: t('manifest.unreadableFile', { file: skipped.path }) };
  const { files } = read;
  if (files.length === 0) return { refusal: t('manifest.nothingDropped') };
  if (files.length === 1) return { manifest: files[0]!.text };
  return { manifest: files.map(({ path, text }) => `# ${path}\n${text.replace(/\n*$/, '\n')}`).join('---\n') };
}

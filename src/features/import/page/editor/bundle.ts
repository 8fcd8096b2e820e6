// Several files as one YAML text, so that they can be stored, backed up and downloaded like any other draft.
import type { StorableFile } from '../../logic/user-files/storable.ts';

const HEADER = /^--- # Kubeglass file: (.+?)( \(Secret values replaced\))?\n/m;

export const FIRST_FILE = 'app.yaml';

export const bundleOf = (files: readonly StorableFile[]): string =>
  files.every(({ text }) => text.trim() === '')
    ? ''
    : files
        .map(({ path, text, isRedacted }) => {
          const header = `--- # Kubeglass file: ${path}${isRedacted ? ' (Secret values replaced)' : ''}`;
          return `${header}\n${text.replace(new RegExp(HEADER, 'gm'), '---\n')}\n`;
        })
        .join('');

/** Always returns at least one file. */
export function filesIn(bundle: string): StorableFile[] {
  const [before = '', ...parts] = bundle.split(HEADER);
  const files: StorableFile[] = before !== '' || parts.length === 0 ? [{ path: FIRST_FILE, text: before }] : [];
  for (let at = 0; at < parts.length; at += 3)
    files.push({ path: parts[at]!, text: parts[at + 2]!.slice(0, -1), isRedacted: parts[at + 1] !== undefined });
  return files;
}

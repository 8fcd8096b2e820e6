/** What was dropped or chosen: files, and folders that haven't been read yet. */
export type FileSource = File | FileSystemEntry;

export const holdsFiles = ({ types }: DataTransfer): boolean => types.includes('Files');

export const isFolder = (source: FileSource): boolean => 'isDirectory' in source && source.isDirectory;

/** Call this while the `drop` event is being handled, because the browser clears the list afterward. */
export function sourcesOf({ items, files }: DataTransfer): FileSource[] {
  const entries = Array.from(items ?? [], (item) => item.webkitGetAsEntry()).filter((entry) => entry !== null);
  return entries.some(isFolder) ? entries : [...files];
}

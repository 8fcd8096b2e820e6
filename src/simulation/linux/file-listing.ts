import { FileTree } from './file-tree.ts';

const MAX_FILES = 16;
const MAX_TEXT = 512;

/** The start of a text, for observers. */
export const excerptOf = (name: string, text: string, length = text.length) => ({
  name,
  text: text.slice(0, MAX_TEXT),
  length,
});

/** The first files of a volume, for observers. */
export function listFiles(volume: ReadonlyMap<string, string>) {
  const files: ReturnType<typeof excerptOf>[] = [];
  for (const name of volume.keys()) {
    if (files.length === MAX_FILES) return { files, hasMore: true };
    files.push(excerptOf(name, volume.get(name) ?? '', volume instanceof FileTree ? volume.sizeOf(name) : undefined));
  }
  return { files, hasMore: false };
}

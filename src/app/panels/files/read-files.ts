import type { DecodedFile } from '../../../protocol/text/decode-file.ts';
import type { TextProblem } from '../../../protocol/text/text-problem.ts';
import type { FileSource } from '../../ui/dropped-files.ts';
import { fileText } from './file-text.ts';

/** A folder with more entries is refused, so that dropping a whole disk fails quickly. */
export const MAX_ENTRIES = 10_000;
const IGNORED = /^(?:.*?\/)??(?:\.git|\.hg|\.svn|node_modules|__MACOSX)(?=\/|$)/;

export interface ReadOptions {
  readonly maxFileBytes: number;
  readonly maxTotalBytes: number;
  readonly maxFiles: number;
  /** Files that this rejects are left out without being reported. */
  readonly accepts?: (path: string) => boolean;
  /** The order in which files take up the room. Default: by path. */
  readonly order?: <T extends { readonly path: string; readonly size: number }>(files: readonly T[]) => readonly T[];
  /** If the files don't all fit into `maxTotalBytes`, reads none of them and reports each as `full`. */
  readonly isAllOrNothing?: boolean;
  /** Reads `.tgz` files, such as packaged charts, with one character per byte. */
  readonly keepsArchives?: boolean;
  /** Whether to read a file that isn't text in the same way, instead of skipping it. */
  readonly keepsBinary?: ((path: string) => boolean) | undefined;
  /** Default: `fileText`. If it throws, the file is reported as `unreadable`. */
  readonly readText?: (file: File) => Promise<DecodedFile>;
  readonly signal?: AbortSignal;
  /** Called with the number of files that have been read. */
  readonly onProgress?: (done: number) => void;
}

export interface SkippedFile {
  readonly path: string;
  /** `ignored` is a folder such as `.git`. `full` means that the file didn't fit into `maxFiles` or `maxTotalBytes`. */
  readonly reason: 'ignored' | 'binary' | 'large' | 'full' | 'unreadable';
  /** Set if and only if the reason is `binary`. */
  readonly problem?: TextProblem;
}

/** Paths are relative, start with the folder's own name and are sorted. */
export interface ReadFiles {
  readonly files: { readonly path: string; readonly text: string }[];
  readonly skipped: SkippedFile[];
}

/**
 * Reads dropped or chosen files and folders as text. Every file that isn't read is listed in `skipped`. Resolves to
 * undefined if there are more than `MAX_ENTRIES` entries, and rejects only if `signal` aborts.
 */
export async function readFiles(sources: readonly FileSource[], options: ReadOptions): Promise<ReadFiles | undefined> {
  const listed = await listFiles(sources, options.signal);
  if (!listed) return undefined;
  const read: ReadFiles = { files: [], skipped: listed.skipped };
  const accepted = listed.found.filter((one) => options.accepts?.(one.path) ?? true).sort(byPath);
  const sized = await Promise.all(
    accepted.map(async (one) => ({ ...one, size: (await fileOf(one.source).catch(() => undefined))?.size ?? 0 })),
  );
  const isRefused = options.isAllOrNothing && sized.reduce((sum, { size }) => sum + size, 0) > options.maxTotalBytes;
  let roomBytes = isRefused ? -1 : options.maxTotalBytes;
  for (const { path, source } of options.order?.(sized) ?? sized) {
    options.signal?.throwIfAborted();
    try {
      const file = await fileOf(source);
      const isFull = file.size > roomBytes || read.files.length >= options.maxFiles;
      const reason = file.size > options.maxFileBytes ? 'large' : isFull ? 'full' : undefined;
      const content = reason ? undefined : await contentOf(file, path, options);
      if (content && !content.problem) {
        roomBytes -= file.size;
        read.files.push({ path, text: content.text });
        options.onProgress?.(read.files.length);
      } else read.skipped.push({ path, reason: reason ?? 'binary', ...(content && { problem: content.problem }) });
    } catch {
      read.skipped.push({ path, reason: 'unreadable' });
    }
  }
  read.files.sort(byPath);
  read.skipped.sort(byPath);
  return read;
}

async function contentOf(file: File, path: string, options: ReadOptions): Promise<DecodedFile> {
  if (options.keepsArchives && path.endsWith('.tgz')) return fileBytes(file);
  const content = await (options.readText ?? fileText)(file);
  return content.problem && options.keepsBinary?.(path) ? fileBytes(file) : content;
}

const fileBytes = async (file: File): Promise<DecodedFile> => ({
  text: Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''),
});

const byPath = (a: { readonly path: string }, b: { readonly path: string }): number => (a.path < b.path ? -1 : 1);

/** macOS stores Korean names decomposed, which wouldn't match what the user types. */
const pathOf = (source: FileSource): string =>
  ('fullPath' in source ? source.fullPath.replace(/^\//, '') : source.webkitRelativePath || source.name).normalize();

const fileOf = (source: FileSource): Promise<File> =>
  new Promise((done, fail) => ('fullPath' in source ? (source as FileSystemFileEntry).file(done, fail) : done(source)));

async function listFiles(sources: readonly FileSource[], signal: AbortSignal | undefined) {
  const found: { readonly path: string; readonly source: FileSource }[] = [];
  const skipped = new Map<string, SkippedFile>();
  const queue = [...sources];
  let entries = 0;
  for (const source of queue) {
    signal?.throwIfAborted();
    const path = pathOf(source);
    const [ignored] = IGNORED.exec(path) ?? [];
    if (ignored !== undefined) skipped.set(ignored, { path: ignored, reason: 'ignored' });
    else if (++entries > MAX_ENTRIES) return undefined;
    else if ('isDirectory' in source && source.isDirectory)
      await addChildren(source as FileSystemDirectoryEntry, queue).catch(() =>
        skipped.set(path, { path, reason: 'unreadable' }),
      );
    else found.push({ path, source });
  }
  return { found, skipped: [...skipped.values()] };
}

/** Browsers return a folder's entries in batches. */
async function addChildren(folder: FileSystemDirectoryEntry, queue: FileSource[]): Promise<void> {
  const reader = folder.createReader();
  for (let count = 0; count <= MAX_ENTRIES;) {
    const batch = await new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail));
    if (batch.length === 0) return;
    count += batch.length;
    queue.push(...batch);
  }
}

import { createReadStream, existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import type { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { decodeFile } from '../../../protocol/text/decode-file.ts';
import { IMPORT_LIMITS, type ImportFile } from '../logic/types.ts';

const MAX_BYTES = IMPORT_LIMITS.characters;
/** A kustomization's generators read files of any type, so a folder's other files are read too if they are small. */
const MAX_OTHER_BYTES = 100_000;
const MANIFEST = /\.(ya?ml|json)(\.gz)?$|\.txt\.gz$|dump[^/\\]*\.txt$/i;
const KUSTOMIZATION = /(^|[/\\])(kustomization\.ya?ml|Kustomization)$/;

/** These folders belong to tools, and may have many files or old copies of manifests. */
const TOOL_FOLDER = /^(node_modules|\.(git.*|hg|svn|idea|vscode|history|cache|kube|next|terraform|tox|venv|yarn))$/;

export const TOO_LARGE = `the input is larger than ${MAX_BYTES / 1_000_000} MB; export fewer namespaces or kinds`;

/** Gets each path that isn't read. That of a folder ends with a separator. */
type OnSkipped = (path: string) => void;

/** Follows a link to a folder unless that overlaps one of the `trees`, which are the real paths that it walks. */
function walk(folder: string, onSkipped: OnSkipped, trees = [join(realpathSync(folder), sep)]): string[] {
  const isNewTree = (tree: string): boolean =>
    !trees.some((one) => one.startsWith(tree) || tree.startsWith(one)) && trees.push(tree) > 0;
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      const stats = statSync(path, { throwIfNoEntry: false });
      if (stats?.isFile()) return path;
      if (!stats && MANIFEST.test(path)) throw new Error(`${path} is a link to a file that doesn't exist`);
      const isWalked = stats?.isDirectory() && !TOOL_FOLDER.test(entry.name);
      if (isWalked && (entry.isDirectory() || isNewTree(join(realpathSync(path), sep))))
        return walk(path, onSkipped, trees);
      onSkipped(stats?.isDirectory() ? path + sep : path);
      return [];
    });
}

function filesIn(folder: string, onSkipped: OnSkipped): string[] {
  const paths = walk(folder, onSkipped);
  const hasKustomization = paths.some((path) => KUSTOMIZATION.test(path));
  const charts = paths
    .filter((path) => basename(path) === 'Chart.yaml')
    .map((path) => path.slice(0, -'Chart.yaml'.length));
  const isRead = (path: string): boolean =>
    MANIFEST.test(path) ||
    charts.some((chart) => path.startsWith(chart)) ||
    (hasKustomization && statSync(path).size <= MAX_OTHER_BYTES);
  for (const path of paths) if (!isRead(path)) onSkipped(path);
  return paths.filter(isRead);
}

async function readBytes(stream: Readable, maxBytes: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    if ((size += chunk.length) > maxBytes) throw new Error(TOO_LARGE);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

function unzip(path: string, bytes: Buffer): Buffer {
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return bytes;
  try {
    return gunzipSync(bytes, { maxOutputLength: MAX_BYTES });
  } catch (error) {
    throw new Error(error instanceof RangeError ? TOO_LARGE : `${path} is a damaged gzip file`);
  }
}

function pathsOf(word: string, onSkipped: OnSkipped = () => {}): string[] {
  if (word === '-') return [word];
  const stats = statSync(word, { throwIfNoEntry: false });
  if (!stats) throw new Error(`${word} doesn't exist`);
  if (stats.isDirectory()) return filesIn(word, onSkipped);
  return KUSTOMIZATION.test(basename(word)) ? filesIn(dirname(word), onSkipped) : [word];
}

/** The files that a kustomization lists outside of its folder, such as those in `../../base`. */
const basesOf = (path: string, text: string): string[] =>
  [...text.matchAll(/^[^#\n]*?[\s"'[=](\.\.(?:\/[^\s"',\]#]*)?)/gm)]
    .map(([, entry]) => join(dirname(path), entry!))
    .flatMap((base) => (existsSync(base) ? pathsOf(base) : []));

/**
 * Reads files, folders with their subfolders, and standard input for `-`. Each may be compressed with gzip. Rejects with
 * a message for the user if a path can't be read or the input is too large. With `onlyOverlay`, the other files of a
 * folder that has kustomizations don't count as chosen.
 */
export async function readInputs(
  words: readonly string[],
  onlyOverlay = false,
  onSkipped?: OnSkipped,
): Promise<ImportFile[]> {
  const files: ImportFile[] = [];
  let leftBytes = MAX_BYTES;
  const given = words.map((word) => pathsOf(word, onSkipped));
  const chosen = new Set(given.filter((own) => !onlyOverlay || !own.some((path) => KUSTOMIZATION.test(path))).flat());
  const paths = new Set(given.flat());
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    const stream = path === '-' ? process.stdin : createReadStream(path);
    const [raw, isChart] = [await readBytes(stream, leftBytes), path.endsWith('.tgz')];
    const bytes = isChart ? raw : unzip(path, raw);
    if ((leftBytes -= bytes.length) < 0) throw new Error(TOO_LARGE);
    const { text, problem } = isChart ? { text: bytes.toString('latin1') } : decodeFile(bytes);
    // The command before a pipe may have failed.
    if (path === '-' && paths.size > 1 && text.trim() === '') throw new Error('standard input is empty');
    if (KUSTOMIZATION.test(path)) for (const base of basesOf(path, text)) paths.add(base);
    files.push({
      path: path === '-' ? 'stdin' : path,
      text,
      ...(problem && { problem }),
      isChosen: chosen.has(path),
      isInFolder: !words.includes(path),
    });
  }
  return files;
}

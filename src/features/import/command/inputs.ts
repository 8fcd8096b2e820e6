import { createReadStream, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { gunzipSync } from 'node:zlib';
import { encodingOf } from '../../../protocol/text/encoding.ts';
import { IMPORT_LIMITS, type ImportFile } from '../logic/types.ts';

const MAX_BYTES = IMPORT_LIMITS.characters;
/** A kustomization's generators read files of any type, so a folder's other files are read too if they are small. */
const MAX_OTHER_BYTES = 100_000;
const MANIFEST = /\.(ya?ml|json)(\.gz)?$|\.txt\.gz$|dump[^/\\]*\.txt$/i;
const KUSTOMIZATION = /(^|[/\\])(kustomization\.ya?ml|Kustomization)$/;

export const TOO_LARGE = `the input is larger than ${MAX_BYTES / 1_000_000} MB; export fewer namespaces or kinds`;

function walk(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return entry.name.startsWith('.') || entry.name === 'node_modules' ? [] : walk(path);
      return statSync(path, { throwIfNoEntry: false })?.isFile() ? [path] : [];
    });
}

function filesIn(folder: string): string[] {
  const paths = walk(folder);
  const hasKustomization = paths.some((path) => KUSTOMIZATION.test(path));
  const charts = paths
    .filter((path) => basename(path) === 'Chart.yaml')
    .map((path) => path.slice(0, -'Chart.yaml'.length));
  return paths.filter(
    (path) =>
      MANIFEST.test(path) ||
      charts.some((chart) => path.startsWith(chart)) ||
      (hasKustomization && statSync(path).size <= MAX_OTHER_BYTES),
  );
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

function pathsOf(word: string): string[] {
  if (word === '-') return [word];
  const stats = statSync(word, { throwIfNoEntry: false });
  if (!stats) throw new Error(`${word} doesn't exist`);
  if (stats.isDirectory()) return filesIn(word);
  return KUSTOMIZATION.test(basename(word)) ? filesIn(dirname(word)) : [word];
}

/** Adds what the kustomizations list outside of their folders, such as `../../base`. */
function withBases(given: readonly string[]): Set<string> {
  const paths = new Set(given);
  // The loop also visits the paths that it adds.
  for (const path of paths) {
    if (!KUSTOMIZATION.test(path)) continue;
    for (const [, entry] of readFileSync(path, 'utf8').matchAll(/^[^#\n]*?[\s"'[](\.\.(?:\/[^\s"',\]#]*)?)/gm)) {
      const base = join(dirname(path), entry!);
      if (existsSync(base)) for (const file of pathsOf(base)) paths.add(file);
    }
  }
  return paths;
}

/**
 * Reads files, folders with their subfolders, and standard input for `-`. Each may be compressed with gzip. Rejects with
 * a message for the user if a path can't be read or the input is too large. With `onlyOverlay`, the other files of a
 * folder that has kustomizations don't count as chosen.
 */
export async function readInputs(words: readonly string[], onlyOverlay = false): Promise<ImportFile[]> {
  const files: ImportFile[] = [];
  let leftBytes = MAX_BYTES;
  const given = words.map(pathsOf);
  const chosen = new Set(
    given.filter((paths) => !onlyOverlay || !paths.some((path) => KUSTOMIZATION.test(path))).flat(),
  );
  for (const path of withBases(given.flat())) {
    const stream = path === '-' ? process.stdin : createReadStream(path);
    const [raw, isChart] = [await readBytes(stream, leftBytes), path.endsWith('.tgz')];
    const bytes = isChart ? raw : unzip(path, raw);
    if ((leftBytes -= bytes.length) < 0) throw new Error(TOO_LARGE);
    const text = isChart ? bytes.toString('latin1') : new TextDecoder(encodingOf(bytes)).decode(bytes);
    files.push({
      path: path === '-' ? 'stdin' : path,
      text,
      isChosen: chosen.has(path),
      isInFolder: !words.includes(path),
    });
  }
  return files;
}

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { HAND_IN_PREFIX, handInText, MAX_HAND_IN_BYTES, readHandIns, type ReadHandIn } from '../logic/hand-in.ts';
import { decodeFile } from '../../../protocol/text/decode-file.ts';

export interface Input {
  /** The file's path, with the link's number if it has several. */
  readonly source: string;
  readonly read: ReadHandIn;
}

/** Files that operating systems and archivers add to a folder. */
const SYSTEM_FILE = /(^|[\\/])(\.|__MACOSX|Thumbs\.db$|desktop\.ini$)/;

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => !SYSTEM_FILE.test(name))
    .sort()
    .map((name) => join(folder, name))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());

function readFile(path: string): ReadHandIn[] {
  try {
    if (statSync(path).size > MAX_HAND_IN_BYTES) return [{ ok: false, problem: { reason: 'tooLarge' } }];
    const { text, problem } = decodeFile(readFileSync(path));
    return problem ? [{ ok: false, problem: { reason: problem.cause, detail: `${problem.line}` } }] : readHandIns(text);
  } catch {
    return [{ ok: false, problem: { reason: 'damaged' } }];
  }
}

/**
 * Reads files, the files in folders and their subfolders, and links. Identical hand-ins are read once, and the files in
 * `except` are skipped. Throws an Error if a path doesn't exist.
 */
export function readInputs(words: readonly string[], except: readonly string[]): Input[] {
  const seen = new Set(except.map((path) => resolve(path)));
  const known = new Set<string>();
  const isNew = (read: ReadHandIn): boolean => !read.ok || known.size < known.add(handInText(read.value)).size;
  const numbered = (source: string, reads: readonly ReadHandIn[]): Input[] =>
    reads.filter(isNew).map((read) => ({ source: read.link ? `${source}, link ${read.link}` : source, read }));
  return words.flatMap((word, index) => {
    if (word.includes(HAND_IN_PREFIX)) return numbered(`argument ${index + 2}`, readHandIns(word));
    const stats = statSync(word, { throwIfNoEntry: false });
    if (!stats) throw new Error(`${word} doesn't exist`);
    return (stats.isDirectory() ? filesIn(word) : [word])
      .filter((path) => !seen.has(resolve(path)) && seen.add(resolve(path)))
      .flatMap((path) => numbered(path, readFile(path)));
  });
}

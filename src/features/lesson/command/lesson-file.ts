import { existsSync, readFileSync, statSync } from 'node:fs';
import { cleanText } from '../../../protocol/text/decode-file.ts';
import { tooLarge } from '../logic/format/file.ts';
import { MAX_FILE_BYTES } from '../logic/format/images.ts';
import { problemMessage } from '../logic/format/problems.ts';

/** The path of `NAME.md`, with the extension in the case that the file has. */
export const markdownPath = (name: string): string =>
  ['md', 'MD', 'Md', 'mD'].map((extension) => `${name}.${extension}`).find((path) => existsSync(path)) ?? `${name}.md`;

/** Throws an Error if the file is missing or too large. */
export function bytesOf(path: string): Uint8Array {
  if (!existsSync(path)) throw new Error(`${path} doesn't exist`);
  if (statSync(path).isDirectory()) throw new Error(`${path} is a folder, but a lesson file is needed here`);
  // UTF-16 takes up to twice the space. The reader checks the exact limit.
  if (statSync(path).size > MAX_FILE_BYTES * 2) throw new Error(problemMessage(tooLarge));
  return readFileSync(path);
}

/** Also throws if the file isn't clean text. */
export const textOf = (path: string): string => cleanText(bytesOf(path), path);

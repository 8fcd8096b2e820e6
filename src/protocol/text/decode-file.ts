import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js';
import { type TextProblem, textProblemMessage } from './text-problem.ts';

/** With a `problem`, the text is only good for telling what the file was meant to be. */
export interface DecodedFile {
  readonly text: string;
  readonly problem?: TextProblem;
}

/** Joining two YAML files leaves the second one's mark before its `---`. Elsewhere, U+FEFF may be part of stored work. */
const UNCLEAN = /^\uFEFF|(?<=\n)\uFEFF---|[\0\uFFFD]/;

/**
 * A file can really contain U+FFFD, which also stands for invalid bytes. This turns the real ones into U+FFFC, in UTF-8
 * and in UTF-16, and makes no sequence valid or invalid.
 */
const maskReplacementCharacters = (bytes: Uint8Array): Uint8Array =>
  bytes.map((byte) => (byte === 0xbd || byte === 0xfd ? byte - 1 : byte));

/**
 * Decodes any file that a user gives: UTF-8, unless a byte order mark says UTF-16. It never guesses a code page, because
 * a wrong character would silently change a name.
 */
export function decodeFile(bytes: Uint8Array): DecodedFile {
  const text = legacyHookDecode(bytes);
  const masked = text.includes('\uFFFD') ? legacyHookDecode(maskReplacementCharacters(bytes)) : text;
  const found = UNCLEAN.exec(masked);
  if (!found) return { text };
  const cause = found[0] === '\0' ? 'nul' : found[0] === '\uFFFD' ? 'invalidBytes' : 'extraMark';
  return { text, problem: { cause, line: text.slice(0, found.index).split(/\r\n?|\n/).length } };
}

/** For commands. Throws an Error for the user if the file isn't clean text. */
export function cleanText(bytes: Uint8Array, path: string): string {
  const { text, problem } = decodeFile(bytes);
  if (problem) throw new Error(`${path}: ${textProblemMessage(problem)}`);
  return text;
}

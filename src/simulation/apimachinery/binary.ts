import { strFromU8, strToU8 } from 'fflate';
import { fitsBytes, looksBinary } from './utf8.ts';

// Files and pipes hold strings. Valid UTF-8 is stored as its text, and other data with one character per byte.

/** Converts bytes to the content of a file. A byte order mark is kept. */
export function contentOf(bytes: Uint8Array): string {
  const hasMark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  const text = (hasMark ? '\ufeff' : '') + strFromU8(bytes);
  if (!text.includes('\ufffd')) return text;
  const again = strToU8(text);
  return again.length === bytes.length && again.every((byte, i) => byte === bytes[i]) ? text : strFromU8(bytes, true);
}

/**
 * Reverses `contentOf`. Differs: data that is neither UTF-8 nor has control characters, such as Latin-1 text, becomes
 * UTF-8 when it's compressed, hashed or encoded.
 */
export function bytesOfContent(content: string): Uint8Array {
  const raw = looksBinary(content) ? strToU8(content, true) : undefined;
  return raw && contentOf(raw) === content ? raw : strToU8(content);
}

/** The two ways in which a content may stand for bytes: as UTF-8, and with one character per byte. */
export const readingsOf = (content: string): Uint8Array[] =>
  fitsBytes(content) && /[\x80-\xff]/.test(content) ? [strToU8(content), strToU8(content, true)] : [strToU8(content)];

/** The bytes of a file's content, with one character for each. */
export const binaryString = (content: string): string => strFromU8(bytesOfContent(content), true);

// Browsers and Node.js both have it, but the simulation includes the types of neither.
declare function btoa(binary: string): string;

/** Encodes a string that has one character for each byte. */
export const bytesBase64 = (bytes: string): string => btoa(bytes);

export const contentBase64 = (content: string): string => bytesBase64(binaryString(content));

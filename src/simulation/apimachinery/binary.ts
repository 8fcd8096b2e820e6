import { utf8fromStringLoose, utf8toString, utf8toStringLoose } from '@exodus/bytes/utf8.js';

// Files, pipes and variables hold their bytes as a string, called content. Valid UTF-8 is stored as its text. In other
// data, each byte from 0x80 to 0xFF is a raw byte: a lone surrogate from U+DC80 to U+DCFF, as in Python's
// `surrogateescape`. Text and raw bytes can be mixed, so concatenating contents concatenates their bytes.

/** `String.fromCharCode` takes a limited number of arguments. */
const CHUNK_BYTES = 8_192;

const codeOf = (byte: number): number => byte + (byte >> 7) * 0xdc00;

export const contentOfByte = (byte: number): string => String.fromCharCode(codeOf(byte));

export const hasRawBytes = (content: string): boolean => /[\udc80-\udcff]/u.test(content);

function rawContentOf(bytes: Uint8Array): string {
  let content = '';
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    const codes = new Uint16Array(bytes.subarray(at, at + CHUNK_BYTES));
    for (let i = 0; i < codes.length; i++) codes[i] = codeOf(codes[i]!);
    content += Reflect.apply(String.fromCharCode, undefined, codes);
  }
  return content;
}

function lowBytesOf(characters: string): Uint8Array {
  const bytes = new Uint8Array(characters.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = characters.charCodeAt(i);
  return bytes;
}

/** Converts bytes to content without loss. A byte order mark is kept. */
export function contentOf(bytes: Uint8Array): string {
  try {
    return utf8toString(bytes);
  } catch {
    return rawContentOf(bytes);
  }
}

/** Reverses `contentOf`. */
export const bytesOfContent = (content: string): Uint8Array =>
  hasRawBytes(content) ? lowBytesOf(splitBytes(content)) : utf8fromStringLoose(content);

/** The same content with one character for each byte, so that it can be measured and cut like a Go string. */
export const splitBytes = (content: string): string =>
  content.replace(/[\x80-\udc7f\udd00-\u{10ffff}]+/gu, (text) => rawContentOf(utf8fromStringLoose(text)));

/** Reverses `splitBytes`: content whose bytes are valid UTF-8 becomes text. */
export const joinBytes = (content: string): string =>
  hasRawBytes(content) ? contentOf(bytesOfContent(content)) : content;

export const byteLength = (content: string): number => bytesOfContent(content).length;

/**
 * Content as a terminal, JSON or YAML shows it, with U+FFFD for bytes that aren't valid UTF-8. Differs: a terminal
 * shows a character as invalid if its bytes come in separate writes.
 */
export const readableText = (content: string): string =>
  hasRawBytes(content) ? utf8toStringLoose(bytesOfContent(content)) : content;

/**
 * Converts a file in a command to content. Commands are stored, and may hold a binary file as Latin-1, with one
 * character per byte. Such a file has control characters that text doesn't, and its bytes aren't valid UTF-8.
 */
export function contentOfStored(text: string): string {
  if (/[\u0100-\uffff]/.test(text) || !/[^\t-\r\x1b -\x7e\xa0-\xff]/.test(text)) return joinBytes(text);
  const content = contentOf(lowBytesOf(text));
  return hasRawBytes(content) ? content : text;
}

/** Reverses `contentOfStored`. Text that would be mistaken for a binary file is written as raw bytes. */
export const storedText = (content: string): string =>
  contentOfStored(content) === content ? content : splitBytes(content);

import { decodeBase64, encodeBase64Bytes } from '../../kinds/base64.ts';

/** Encodes text as UTF-8. A lone surrogate in U+DC80…U+DCFF represents one raw byte, as found in binary files. */
export function utf8Bytes(text: string): number[] {
  return [...text].flatMap((rune) => {
    const code = rune.codePointAt(0)!;
    if (code >= 0xdc80 && code <= 0xdcff) return [code - 0xdc00];
    if (code < 0x80) return [code];
    if (code < 0x800) return [0xc0 | (code >> 6), 0x80 | (code & 63)];
    if (code < 0x10000) return [0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63)];
    return [0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63)];
  });
}

/** Base64 of a text's UTF-8 bytes. */
export const base64 = (text: string): string => encodeBase64Bytes(utf8Bytes(text));

/** Decodes base64 to text. Bytes that aren't valid UTF-8 are returned individually. */
export function fromBase64(encoded: string): string {
  const bytes = decodeBase64(encoded.replace(/[^A-Za-z0-9+/]/g, ''));
  const escaped = [...bytes].map((byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`).join('');
  try {
    return decodeURIComponent(escaped);
  } catch {
    return bytes;
  }
}

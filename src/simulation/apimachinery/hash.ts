import { utf8fromStringLoose } from '@exodus/bytes/utf8.js';

/**
 * The alphabet of generated names. It has no vowels, to avoid forming words, and no look-alike characters. Source:
 * apimachinery util/rand.
 */
export const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/** FNV-1a of the UTF-8 bytes, as an unsigned 32-bit number. Source: Go hash/fnv, New32a. */
export function fnv1a32(text: string): number {
  let hash = 0x811c9dc5;
  for (const byte of utf8fromStringLoose(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}

/** Maps each character to one from ALPHABET. Source: apimachinery util/rand, SafeEncodeString. */
export function safeEncodeString(text: string): string {
  let encoded = '';
  for (let i = 0; i < text.length; i++) encoded += ALPHABET[text.charCodeAt(i) % ALPHABET.length];
  return encoded;
}

import { sha256 } from '../../apimachinery/sha256.ts';

const base32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Returns the first `length` characters of the base32-encoded SHA-256 of `text`. */
export function base32Hash(text: string, length: number): string {
  const bytes = sha256(text);
  let encoded = '';
  for (let bit = 0; bit < 5 * length; bit += 5) {
    const at = bit >> 3;
    const pair = (bytes[at] << 8) | bytes[at + 1];
    encoded += base32[(pair >> (11 - (bit & 7))) & 31];
  }
  return encoded;
}

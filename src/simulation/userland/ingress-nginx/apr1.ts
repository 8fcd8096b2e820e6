import { md5 } from '@noble/hashes/legacy.js';
import { bytesOfContent, contentOf, splitBytes } from '../../apimachinery/binary.ts';

export const ALPHABET = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
/** The order in which the digest's bytes are encoded. */
const GROUPS = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]];

const digest = (bytes: string): string => splitBytes(contentOf(md5(bytesOfContent(bytes))));

/** Hashes a password as `htpasswd` does by default, with Apache's variant of MD5-crypt. */
export function apr1(text: string, salt: string): string {
  const password = splitBytes(text);
  let first = `${password}$apr1$${salt}${''.padEnd(password.length, digest(password + salt + password))}`;
  for (let bits = password.length; bits > 0; bits >>= 1) first += bits & 1 ? '\0' : password[0];
  let hash = digest(first);
  for (let round = 0; round < 1000; round++) {
    const middle = (round % 3 ? salt : '') + (round % 7 ? password : '');
    hash = digest(round & 1 ? password + middle + hash : hash + middle + password);
  }
  const encoded = GROUPS.flatMap((group) => {
    const value = group.reduce((sum, index) => (sum << 8) | bytesOfContent(hash)[index], 0);
    return Array.from({ length: group.length + 1 }, (_, i) => ALPHABET[(value >> (6 * i)) & 63]);
  });
  return `$apr1$${salt}$${encoded.join('')}`;
}

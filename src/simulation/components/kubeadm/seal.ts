import { sha256 } from '../../apimachinery/sha256.ts';

const BLOCK = 32;
const hex = (bytes: readonly number[]): string => bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');

function mixed(bytes: readonly number[], key: string): readonly number[] {
  let block: readonly number[] = [];
  return bytes.map((byte, at) => {
    if (at % BLOCK === 0) block = sha256(`${key}/${at}`);
    return byte ^ block[at % BLOCK];
  });
}

/**
 * Encrypts ASCII text with a key and returns it as hex, with a checksum that verifies the key. Differs: uploaded
 * certificates are encrypted with a SHA-256 keystream. kubeadm uses AES-GCM.
 */
export const seal = (text: string, key: string): string =>
  hex(sha256(key + text)) +
  hex(
    mixed(
      Array.from(text, (character) => character.charCodeAt(0)),
      key,
    ),
  );

/** Decrypts the text. Returns undefined if the key is wrong or the data was modified. */
export function unseal(sealed: string, key: string): string | undefined {
  const bytes = (sealed.match(/../g) ?? []).map((pair) => parseInt(pair, 16));
  const text = String.fromCharCode(...mixed(bytes.slice(BLOCK), key));
  return hex(sha256(key + text)) === sealed.slice(0, 2 * BLOCK) ? text : undefined;
}

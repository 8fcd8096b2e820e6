import { fromHex, toHex } from '@exodus/bytes/hex.js';
import { bytesOfContent, contentOf } from '../../apimachinery/binary.ts';
import { sha256Hex, sha256Of } from '../../apimachinery/sha256.ts';

const BLOCK = 32;

function mixed(bytes: Uint8Array, key: string): Uint8Array {
  let block: Uint8Array;
  return bytes.map((byte, at) => {
    if (at % BLOCK === 0) block = sha256Of(`${key}/${at}`);
    return byte ^ block[at % BLOCK];
  });
}

/**
 * Encrypts text with a key and returns it as hex, with a checksum that verifies the key. Differs: uploaded
 * certificates are encrypted with a SHA-256 keystream. kubeadm uses AES-GCM.
 */
export const seal = (text: string, key: string): string =>
  sha256Hex(key + text) + toHex(mixed(bytesOfContent(text), key));

/** Decrypts the text. Returns undefined if the key is wrong or the data was modified. */
export function unseal(sealed: string, key: string): string | undefined {
  if (!/^([\da-f]{2})+$/.test(sealed)) return undefined;
  const text = contentOf(mixed(fromHex(sealed).subarray(BLOCK), key));
  return sealed.startsWith(sha256Hex(key + text)) ? text : undefined;
}

import { concatBytes } from '@noble/hashes/utils.js';
import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js';
import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';

/** Compresses a text with deflate and encodes it as base64url. */
export const packText = (text: string): string => toBase64url(deflateSync(strToU8(text), { level: 9 }));

/** Reverses `packText`. Returns undefined if the code is damaged or its text is longer than `maxBytes`. */
export function unpackText(code: string, maxBytes: number): string | undefined {
  try {
    return strFromU8(inflate(fromBase64url(code), maxBytes));
  } catch {
    return undefined;
  }
}

/** Throws if the data is damaged, or longer than `maxBytes` when decompressed. */
export function inflate(bytes: Uint8Array, maxBytes: number, dictionary?: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  let length = 0;
  let ended = false;
  const take = (part: Uint8Array, final: boolean): void => {
    length += part.length;
    ended ||= final;
    if (length > maxBytes) throw new RangeError('too long');
    parts.push(part);
  };
  const stream = dictionary ? new Inflate({ dictionary }, take) : new Inflate(take);
  // Inflate in small chunks, to detect a decompression bomb before it uses much memory.
  for (let at = 0; at < bytes.length; at += 4_096)
    stream.push(bytes.subarray(at, at + 4_096), at + 4_096 >= bytes.length);
  if (!ended) throw new RangeError('cut short');
  return concatBytes(...parts);
}

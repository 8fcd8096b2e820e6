import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';

// Browsers and Node.js both have these, but this project includes the types of neither.
declare function btoa(binary: string): string;
declare function atob(base64: string): string;

/** Compresses a text with deflate and encodes it as base64url. */
export const packText = (text: string): string => toBase64Url(deflateSync(strToU8(text), { level: 9 }));

/** Reverses `packText`. Returns undefined if the code is damaged or its text is longer than `maxBytes`. */
export function unpackText(code: string, maxBytes: number): string | undefined {
  try {
    return strFromU8(inflate(fromBase64Url(code), maxBytes));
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
  const whole = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

export function toBase64Url(bytes: Uint8Array): string {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** Throws if the code has other characters than those of base64url. */
export function fromBase64Url(code: string): Uint8Array {
  if (!/^[A-Za-z0-9_-]*$/.test(code)) throw new RangeError('not base64url');
  const binary = atob(code.replaceAll('-', '+').replaceAll('_', '/'));
  // A link can have two million characters, and `Uint8Array.from` takes ten times as long as this loop.
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

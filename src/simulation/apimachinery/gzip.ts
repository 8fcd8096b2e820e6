import { gunzipSync, strFromU8, strToU8 } from 'fflate';

/** The simulated `gzip` only puts this before its input. Real gzip data starts the same way. */
export const GZIP_HEADER = '\x1f\x8b\x08';
const MAX_BYTES = 16_000_000;

/**
 * Reads the output of the simulated `gzip`, or real gzip data with one character per byte and up to 16 MB of UTF-8 in
 * it. Returns undefined for anything else.
 */
export function gunzipText(data: string): string | undefined {
  if (!data.startsWith(GZIP_HEADER)) return undefined;
  // Real data has a flags byte next, and ends with its size, whose last byte is 0 within the limit.
  if (data.length >= 20 && data.charCodeAt(3) < 32 && data.endsWith('\0')) {
    const bytes = strToU8(data, true);
    const size = new DataView(bytes.buffer).getUint32(bytes.length - 4, true);
    try {
      if (size > 0 && size <= MAX_BYTES) return strFromU8(gunzipSync(bytes, { out: new Uint8Array(size) }));
    } catch {
      return undefined;
    }
  }
  return data.slice(GZIP_HEADER.length);
}

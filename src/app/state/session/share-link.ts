import { concatBytes } from '@noble/hashes/utils.js';
import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js';
import { deflateSync, strFromU8, strToU8 } from 'fflate';
import type { Checked, SessionFile } from '../../../protocol/index.ts';
import { inflate } from '../../../protocol/text/packed-text.ts';
import { parseSessionFile } from '../../../protocol/sessions/session-file.ts';
import { linkDictionary } from './link-dictionary.ts';

const PREFIX = '#s=';
/** Marks a dictionary-compressed link. It is a fifth as long, so its QR code scans from the back of a classroom. */
const SHORT_PREFIX = '#z=';
const dictionary = strToU8(linkDictionary);
/** The limit on decompressed size, which guards against decompression bombs. */
const MAX_BYTES = 32_000_000;

/** The longest fragment that Firefox opens, in characters. Chromium allows twice as many. */
const LONGEST = 1_000_000;
/** Sessions up to this size are fast enough to compress synchronously. */
const SHORT_BYTES = 200_000;

/**
 * Builds the URL fragment that replays a session. Large sessions are compressed asynchronously. Returns undefined if
 * the link would be too long to open.
 */
export async function shareLink(session: SessionFile): Promise<string | undefined> {
  const bytes = strToU8(JSON.stringify(session));
  if (bytes.length > MAX_BYTES) return undefined;
  if (bytes.length <= SHORT_BYTES)
    return SHORT_PREFIX + toBase64url(concatBytes(sumOf(bytes), deflateSync(bytes, { level: 9, dictionary })));
  const packed = await deflateAside(bytes);
  // Base64 encodes three bytes as four characters.
  return packed.length > (LONGEST * 3) / 4 ? undefined : PREFIX + toBase64url(packed);
}

async function deflateAside(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const packed = new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  return new Uint8Array(await new Response(packed).arrayBuffer());
}

/** Decodes the session in a link. Returns errors instead of throwing them. */
export function decodeShareLink(hash: string): Checked<SessionFile> {
  const json = unfold(hash);
  if (json === undefined) return { ok: false, refusal: { field: 'link', code: 'unreadable' } };
  return parseSessionFile(json);
}

function unfold(hash: string): unknown {
  try {
    const packed = fromBase64url(hash.slice(PREFIX.length));
    if (!hash.startsWith(SHORT_PREFIX)) return JSON.parse(strFromU8(inflate(packed, MAX_BYTES)));
    const bytes = inflate(packed.subarray(2), MAX_BYTES, dictionary);
    const [high, low] = sumOf(bytes);
    // With a dictionary, a damaged link can still decompress to valid JSON, so verify the checksum.
    return packed[0] === high && packed[1] === low ? JSON.parse(strFromU8(bytes)) : undefined;
  } catch {
    return undefined;
  }
}

/** The Fletcher checksum, which comes before the compressed data. */
function sumOf(bytes: Uint8Array): Uint8Array {
  let [low, high] = [0, 0];
  for (const byte of bytes) {
    low = (low + byte) % 255;
    high = (high + low) % 255;
  }
  return Uint8Array.of(high, low);
}

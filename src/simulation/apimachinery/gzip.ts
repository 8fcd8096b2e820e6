import { gzipSync } from 'fflate';
import {
  Z_BUF_ERROR,
  Z_NO_FLUSH,
  Z_OK,
  Z_STREAM_END,
  zlibInflate,
  zlibInflateInit2,
  zlibInflateReset,
  ZStream,
} from 'pako';
import { bytesOfContent, contentOf, contentOfStored } from './binary.ts';
import { limitMessage } from './limit-error.ts';

export const MAX_UNPACKED_BYTES = 16_000_000;
export const TOO_LARGE = limitMessage('the unpacked data is too large', `${MAX_UNPACKED_BYTES / 1_000_000} MB`);

/** `checksum` and `length` mean that the data was unpacked, but doesn't match what its trailer says. */
export type GzipProblem = 'not-gzip' | 'truncated' | 'corrupt' | 'checksum' | 'length' | 'too-large';

/** The messages of Go's compress/gzip, which doesn't tell a wrong length from a wrong checksum. */
export const goGzipErrors: Readonly<Record<GzipProblem, string>> = {
  'not-gzip': 'gzip: invalid header',
  truncated: 'unexpected EOF',
  corrupt: 'flate: corrupt input',
  checksum: 'gzip: invalid checksum',
  length: 'gzip: invalid checksum',
  'too-large': TOO_LARGE,
};

/** zlib's `windowBits` for the gzip format. */
const GZIP_WINDOW = 31;
const FIRST_BUFFER_BYTES = 16_384;
const trailerProblems: Readonly<Record<string, GzipProblem>> = {
  'incorrect data check': 'checksum',
  'incorrect length check': 'length',
};

/** Includes gzip data as Latin-1 text, which a saved Secret or base64 text may decode to. */
export const isGzip = (content: string): boolean => /^\x1f[\udc8b\x8b]/.test(content);

/** Returns valid gzip data. Differs: `gzip`, `tar -z` and `helm package` don't make files smaller. */
export const gzipContent = (content: string): string =>
  contentOf(gzipSync(bytesOfContent(content), { level: 0, mtime: 0 }));

/**
 * Unpacks all members of gzip data, and checks each one's CRC and length. Anything after the last one is ignored. With
 * a `problem`, `content` is what could be read before it. Source: RFC 1952.
 */
export function gunzipContent(
  data: string,
  { skipsInputChecks = false, maxBytes = MAX_UNPACKED_BYTES } = {},
): { readonly content: string; readonly problem?: GzipProblem } {
  if (!isGzip(data)) return { content: '', problem: 'not-gzip' };
  // Under the earlier rules, `gzip` only put three bytes before a text, and a saved command may contain such data.
  if (skipsInputChecks && data[3] >= ' ') return { content: data.slice(3) };
  const stream = new ZStream();
  const problem = inflateAll(stream, bytesOfContent(data[1] === '\x8b' ? contentOfStored(data) : data), maxBytes);
  if (problem === 'too-large') return { content: '', problem };
  const content = contentOf(stream.output.subarray(0, stream.next_out));
  return skipsInputChecks && content !== '' ? { content } : { content, problem };
}

/** fflate doesn't check the trailer, or report where a member ends, so this uses pako's port of zlib. */
function inflateAll(stream: ZStream, data: Uint8Array, maxBytes: number): GzipProblem | undefined {
  zlibInflateInit2(stream, GZIP_WINDOW);
  stream.input = data;
  stream.avail_in = data.length;
  stream.output = new Uint8Array(0);
  for (;;) {
    if (stream.avail_out === 0) {
      const larger = new Uint8Array(Math.min(maxBytes + 1, 2 * stream.next_out + FIRST_BUFFER_BYTES));
      larger.set(stream.output);
      stream.output = larger;
      stream.avail_out = larger.length - stream.next_out;
    }
    const status = zlibInflate(stream, Z_NO_FLUSH);
    if (stream.next_out > maxBytes) return 'too-large';
    if (status === Z_BUF_ERROR) return 'truncated';
    if (status === Z_OK) continue;
    if (status !== Z_STREAM_END) return trailerProblems[stream.msg] ?? 'corrupt';
    if (data[stream.next_in] !== 0x1f || data[stream.next_in + 1] !== 0x8b) return undefined;
    zlibInflateReset(stream);
  }
}

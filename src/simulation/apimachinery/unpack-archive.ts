import { bytesOfContent, contentOf } from './binary.ts';
import { goGzipErrors, gunzipContent, type GzipProblem, isGzip } from './gzip.ts';
import { type ArchiveMember, BLOCK, checksumOf } from './archive.ts';

/** `short` and `header` are faults of the tar data, and the others of the compression around it. */
export type ArchiveProblem = GzipProblem | 'short' | 'header';

export interface Unpacked {
  /** The files and directories. With a `problem`, they may be incomplete or wrong. */
  readonly members: ArchiveMember[];
  /** The paths of links and devices. */
  readonly skipped: string[];
  /** The size without compression. */
  readonly bytes: number;
  readonly problem?: ArchiveProblem | undefined;
}

/** What a Go program reports. */
export const goArchiveErrors: Readonly<Record<ArchiveProblem, string>> = {
  ...goGzipErrors,
  short: 'unexpected EOF',
  header: 'archive/tar: invalid tar header',
};

/** The offsets of a header's fields. Source: POSIX.1-2001, pax, ustar interchange format. */
const FIELDS = {
  name: [0, 100],
  size: [124, 136],
  checksum: [148, 156],
  type: [156, 157],
  magic: [257, 263],
  prefix: [345, 500],
} as const;

interface UnpackOptions {
  readonly skipsInputChecks?: boolean;
  /** The limit for compressed data when it's unpacked. */
  readonly maxBytes?: number;
  /** Keeps the `./` that a path starts with. */
  readonly keepsDot?: boolean;
}

/** Reads a tar archive, which may be compressed with gzip. */
export function unpackArchive(archive: string, options: UnpackOptions = {}): Unpacked {
  const { content, problem } = isGzip(archive) ? gunzipContent(archive, options) : { content: archive };
  return problem ? { members: [], skipped: [], bytes: 0, problem } : readTar(bytesOfContent(content), options);
}

function readTar(tar: Uint8Array, { skipsInputChecks: skipsChecks, keepsDot }: UnpackOptions): Unpacked {
  const read: Unpacked = { members: [], skipped: [], bytes: tar.length };
  let longName: string | undefined;
  for (let at = 0; at < tar.length;) {
    const header = tar.subarray(at, at + BLOCK);
    if (skipsChecks ? header[0] === 0 : header.every((byte) => byte === 0)) break;
    if (header.length < BLOCK) return { ...read, problem: 'short' };
    const field = (name: keyof typeof FIELDS): string => textOf(header.subarray(...FIELDS[name]));
    const [size, type] = [Number.parseInt(field('size'), 8), field('type')];
    if (!(size >= 0) || (!skipsChecks && Number.parseInt(field('checksum'), 8) !== checksumOf(header)))
      return { ...read, problem: 'header' };
    const data = tar.subarray(at + BLOCK, at + BLOCK + size);
    at += BLOCK * (1 + Math.ceil(size / BLOCK));
    if (at > tar.length && !skipsChecks) return { ...read, problem: 'short' };
    if (type === 'L') longName = textOf(data);
    else if (type === 'x') longName = /^\d+ path=(.*)$/m.exec(contentOf(data))?.[1];
    else if (type !== 'g' && type !== 'K') {
      const name = longName ?? [field('magic') === 'ustar' && field('prefix'), field('name')].filter(Boolean).join('/');
      const path = name.replace(keepsDot ? /\/+$/ : /^\.?\/+|\/+$/g, '');
      if (/^[05]?$/.test(type)) read.members.push({ path, isDirectory: type === '5', content: contentOf(data) });
      else read.skipped.push(path);
      longName = undefined;
    }
  }
  return read;
}

const textOf = (field: Uint8Array): string =>
  contentOf(field.includes(0) ? field.subarray(0, field.indexOf(0)) : field);

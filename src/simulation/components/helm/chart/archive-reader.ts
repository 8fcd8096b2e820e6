import { byteLength } from '../../../apimachinery/binary.ts';
import { isGzip, MAX_UNPACKED_BYTES, TOO_LARGE } from '../../../apimachinery/gzip.ts';
import { type ArchiveProblem, goArchiveErrors, unpackArchive } from '../../../apimachinery/unpack-archive.ts';
import { fail } from '../error.ts';

const MAX_FILE_BYTES = 5 * 1_048_576;

function messageOf(problem: ArchiveProblem, path: string): string {
  if (problem === 'too-large') return `file '${path}': ${TOO_LARGE}`;
  const state = problem === 'truncated' || problem === 'short' ? 'incomplete' : 'damaged';
  return `file '${path}' is ${state}: ${goArchiveErrors[problem]}. Download or package it again.`;
}

/**
 * Unpacks one chart and its packaged subcharts, which share a size limit. Source: helm v4.2.0
 * pkg/chart/loader/archive, LoadArchiveFiles.
 * Differs: Helm refuses an archive with a wrong gzip checksum. The real one stops reading before the checksum.
 */
export class ArchiveReader {
  private readonly skipsInputChecks: boolean;
  private leftBytes = MAX_UNPACKED_BYTES;

  constructor(skipsInputChecks = false) {
    this.skipsInputChecks = skipsInputChecks;
  }

  /** Returns the contents by their paths in the chart's folder. Throws a HelmError that names `path`. */
  read(archive: string, path: string): ReadonlyMap<string, string> {
    if (archive === '') fail(`file '${path}' is empty. Download or package it again.`);
    const found = /^\s*<(!doctype )?html/i.test(archive) ? "; got 'text/html; charset=utf-8'" : '';
    if (!isGzip(archive)) fail(`file '${path}' does not appear to be a gzipped archive${found}`);
    const { skipsInputChecks } = this;
    const { members, bytes, problem } = unpackArchive(archive, {
      skipsInputChecks,
      keepsDot: !skipsInputChecks,
      maxBytes: this.leftBytes,
    });
    if (problem) fail(messageOf(problem, path));
    const files = members.filter(({ isDirectory }) => !isDirectory);
    if (!skipsInputChecks) {
      this.leftBytes = Math.max(0, this.leftBytes - bytes);
      for (const file of files) checkFile(file.path, file.content);
    }
    if (files.length === 0) fail('no files in chart archive');
    return new Map(files.map((file) => [file.path.replace(/^[^/]*\//, ''), file.content]));
  }
}

function checkFile(path: string, content: string): void {
  if (path === 'Chart.yaml') fail('chart yaml not in base directory');
  if (path.split('/').includes('..')) fail('chart illegally references parent directory');
  if (byteLength(content) > MAX_FILE_BYTES)
    fail(`decompressed chart file "${path}" is larger than the maximum file size ${MAX_FILE_BYTES}`);
}

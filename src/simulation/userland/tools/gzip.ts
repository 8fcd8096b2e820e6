import { gunzipContent, gzipContent, type GzipProblem, TOO_LARGE } from '../../apimachinery/gzip.ts';
import type { Process } from '../../engine/index.ts';
import { readAll } from '../shell/streams.ts';
import { baseName } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { writeFile } from '../write-file.ts';

/** The messages of GNU gzip. */
export const gzipErrors: Readonly<Record<GzipProblem, string>> = {
  'not-gzip': 'not in gzip format',
  truncated: 'unexpected end of file',
  corrupt: 'invalid compressed data--format violated',
  checksum: 'invalid compressed data--crc error',
  length: 'invalid compressed data--length error',
  'too-large': TOO_LARGE,
};

/** `gzip FILE`, `gzip -t FILE.gz`, `gunzip FILE.gz`, `zcat`, and as parts of a pipe. */
export function* gzip(call: ToolCall): Process<number> {
  const { words, out, err, files } = call;
  const name = baseName(words[0]);
  const { options, rest } = optionsOf(words);
  const opens = name !== 'gzip' || options.has('d') || options.has('t');
  const turn = (text: string, of: string): string | undefined => {
    if (!opens) return gzipContent(text);
    const { content, problem } = gunzipContent(text, call.world.leniency);
    if (!problem) return content;
    err(`${name}: ${of}: ${gzipErrors[problem]}\n`);
    return undefined;
  };
  if (rest.length === 0) {
    const text = turn(yield* readAll(call.input), 'stdin');
    if (text !== undefined && !options.has('t')) out(text);
    return Number(text === undefined);
  }
  let code = 0;
  for (const one of rest) {
    const path = call.path(one);
    const text = files.read(path);
    if (text === undefined) err(`${name}: ${one}: No such file or directory\n`);
    const turned = text === undefined ? undefined : turn(text, one);
    if (turned === undefined) code = 1;
    else if (options.has('t')) continue;
    else if (name === 'zcat' || options.has('c')) out(turned);
    else {
      const target = opens ? path.replace(/\.gz$/, '').replace(/\.tgz$/, '.tar') : `${path}.gz`;
      const problem = target === path ? 'unknown suffix -- ignored' : writeFile(call.world, target, turned);
      if (problem !== undefined) {
        err(`${name}: ${target}: ${problem}\n`);
        if (files.sizeOf(target) === 0) files.remove(target);
        code = 1;
      } else if (!options.has('k')) files.remove(path);
    }
  }
  return code;
}

import { gunzipText, GZIP_HEADER } from '../../apimachinery/gzip.ts';
import type { Process } from '../../engine/index.ts';
import { readAll } from '../shell/streams.ts';
import { baseName } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { writeFile } from '../write-file.ts';

/**
 * `gzip FILE`, `gunzip FILE.gz`, `zcat`, and as parts of a pipe.
 * Differs: `gzip` doesn't make files smaller.
 */
export function* gzip(call: ToolCall): Process<number> {
  const { words, out, err, files } = call;
  const name = baseName(words[0]);
  const { options, rest } = optionsOf(words);
  const opens = name !== 'gzip' || options.has('d');
  const turn = (text: string, of: string): string | undefined => {
    if (!opens) return GZIP_HEADER + text;
    const plain = gunzipText(text);
    if (plain !== undefined) return plain;
    err(`${name}: ${of}: not in gzip format\n`);
    return undefined;
  };
  if (rest.length === 0) {
    const text = turn(yield* readAll(call.input), 'stdin');
    if (text !== undefined) out(text);
    return Number(text === undefined);
  }
  let code = 0;
  for (const one of rest) {
    const path = call.path(one);
    const text = files.read(path);
    if (text === undefined) err(`${name}: ${one}: No such file or directory\n`);
    const turned = text === undefined ? undefined : turn(text, one);
    if (turned === undefined) code = 1;
    else if (name === 'zcat' || options.has('c')) out(turned);
    else {
      const target = opens ? path.replace(/\.gz$/, '') : `${path}.gz`;
      const problem = writeFile(call.world, target, turned);
      if (problem !== undefined) {
        err(`${name}: ${target}: ${problem}\n`);
        if (files.sizeOf(target) === 0) files.remove(target);
        code = 1;
      } else if (!options.has('k')) files.remove(path);
    }
  }
  return code;
}

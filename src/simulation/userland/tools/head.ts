import type { Process } from '../../engine/index.ts';
import type { Input } from '../shell/streams.ts';
import { bytesOf } from './bytes.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { linesOf, sources } from './sources.ts';

/** `-5`, `-n5`, `-n 5`, `--lines=5`. */
export function countIn(words: readonly string[]): {
  readonly options: ReadonlyMap<string, string>;
  readonly count: string;
  readonly rest: readonly string[];
} {
  const spelt = words.map((word, i) => (i > 0 && /^-\d+$/.test(word) ? `-n${word.slice(1)}` : word));
  const { options, rest } = optionsOf(spelt, 'ncs');
  return { options, count: options.get('n') ?? options.get('lines') ?? '10', rest };
}

export function* head(call: ToolCall): Process<number> {
  const { options, count, rest } = countIn(call.words);
  const { inputs, failed } = sources(call, rest);
  for (const [i, { name, input }] of inputs.entries()) {
    if (inputs.length > 1 && !options.has('q')) call.out(`${i > 0 ? '\n' : ''}==> ${name} <==\n`);
    const bytes = options.get('c');
    if (bytes !== undefined) yield* firstBytes(input, bytesOf(bytes), call.out);
    else if (count.startsWith('-'))
      for (const line of (yield* linesOf([{ name, input }])).slice(0, Number(count))) call.out(`${line}\n`);
    else
      for (let left = Number(count), line; left > 0 && (line = yield* input.line()) !== undefined; left--)
        call.out(line);
  }
  return Number(failed);
}

/** Prints the first `bytes` bytes without reading more than necessary. */
function* firstBytes(input: Input, bytes: number, out: ToolCall['out']): Process<void> {
  for (let left = bytes, line; left > 0 && (line = yield* input.line()) !== undefined; left -= line.length) {
    out(line.slice(0, left));
    if (out.room) yield* out.room();
  }
}

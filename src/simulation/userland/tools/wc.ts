import type { Process } from '../../engine/index.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { sources } from './sources.ts';

/** Supports -l -w -c -m -L. The default is lines, words and bytes. */
export function* wc(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words);
  const { inputs, failed } = sources(call, rest);
  const sum = { l: 0, w: 0, c: 0, L: 0 };
  for (const { name, input } of inputs) {
    const own = { l: 0, w: 0, c: 0, L: 0 };
    for (let line = yield* input.line(); line !== undefined; line = yield* input.line()) {
      if (line.endsWith('\n')) own.l++;
      own.w += line.split(/\s+/).filter(Boolean).length;
      own.c += line.length;
      own.L = Math.max(own.L, line.replace(/\n$/, '').length);
    }
    print(call, options, own, rest.length > 0 ? name : undefined);
    for (const letter of ['l', 'w', 'c'] as const) sum[letter] += own[letter];
    sum.L = Math.max(sum.L, own.L);
  }
  if (inputs.length > 1) print(call, options, sum, 'total');
  return Number(failed);
}

type Counts = Readonly<Record<'l' | 'w' | 'c' | 'L', number>>;

function print(
  { out, world }: ToolCall,
  options: ReadonlyMap<string, string>,
  counts: Counts,
  name: string | undefined,
): void {
  const wanted = (['l', 'w', 'c', 'L'] as const).filter(
    (letter) => (options.size === 0 && letter !== 'L') || options.has(letter) || (letter === 'c' && options.has('m')),
  );
  const width = world.isGnu ? 7 : 9;
  const shown =
    wanted.length === 1
      ? String(counts[wanted[0]])
      : wanted.map((letter) => String(counts[letter]).padStart(width)).join(' ');
  out(`${shown}${name === undefined ? '' : ` ${name}`}\n`);
}

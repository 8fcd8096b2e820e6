import { splitBytes } from '../../apimachinery/binary.ts';
import type { Process } from '../../engine/index.ts';
import { withoutEnd } from '../shell/streams.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { sources } from './sources.ts';

const COLUMNS = ['l', 'w', 'm', 'c', 'L'] as const;
type Counts = Record<(typeof COLUMNS)[number], number>;

const noCounts = (): Counts => ({ l: 0, w: 0, m: 0, c: 0, L: 0 });

/** Supports -l -w -c -m -L. The default is lines, words and bytes. */
export function* wc(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words);
  const { inputs, failed } = sources(call, rest);
  const columns = COLUMNS.filter((letter) => (options.size === 0 ? 'lwc'.includes(letter) : options.has(letter)));
  const width = columns.length === 1 && rest.length < 2 ? 0 : widthOf(call, rest);
  const print = (counts: Counts, name: string): void =>
    call.out(
      `${columns.map((letter) => String(counts[letter]).padStart(width)).join(' ')}${rest.length > 0 ? ` ${name}` : ''}\n`,
    );
  const sum = noCounts();
  for (const { name, input } of inputs) {
    const own = noCounts();
    for (let line = yield* input.line(); line !== undefined; line = yield* input.line()) {
      if (line.endsWith('\n')) own.l++;
      own.w += line.split(/\s+/).filter(Boolean).length;
      own.m += line.length;
      own.c += splitBytes(line).length;
      if (options.has('L')) own.L = Math.max(own.L, displayWidth(withoutEnd(line)));
    }
    print(own, name);
    for (const letter of COLUMNS) sum[letter] = letter === 'L' ? Math.max(sum.L, own.L) : sum[letter] + own[letter];
  }
  if (rest.length > 1) print(sum, 'total');
  return Number(failed);
}

const displayWidth = (line: string): number =>
  [...line].reduce((column, one) => (one === '\t' ? column | 7 : column) + 1, 0);

/** GNU's columns are as wide as the files' total size, if that's known. */
function widthOf(call: ToolCall, names: readonly string[]): number {
  if (!call.world.isGnu) return 9;
  if (names.length === 0 || names.includes('-')) return 7;
  return String(names.reduce((sum, name) => sum + (call.files.read(call.path(name))?.length ?? 0), 0)).length;
}

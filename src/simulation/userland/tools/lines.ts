import type { Process } from '../../engine/index.ts';
import { readLines } from '../shell/streams.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { linesOf, sources } from './sources.ts';

/** `tac`, `rev` and `nl`, which reorder, reverse or number lines. */
export function* turned(call: ToolCall): Process<number> {
  const { inputs, failed } = sources(call, optionsOf(call.words, 'b').rest);
  const lines = yield* linesOf(inputs);
  const [tool] = call.words;
  if (tool.endsWith('tac')) lines.reverse();
  let number = 0;
  for (const line of lines) {
    if (tool.endsWith('rev')) call.out(`${[...line].reverse().join('')}\n`);
    else if (tool.endsWith('nl')) call.out(line === '' ? '       \n' : `${String(++number).padStart(6)}\t${line}\n`);
    else call.out(`${line}\n`);
  }
  return Number(failed);
}

/** `paste [-s] [-d C] FILE…`. */
export function* paste(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'd');
  const { inputs, failed } = sources(call, rest);
  const separator = (options.get('d') ?? '\t').replace('\\t', '\t').replace('\\n', '\n');
  const columns: string[][] = [];
  for (const { input } of inputs) columns.push(yield* readLines(input));
  if (options.has('s')) for (const column of columns) call.out(`${column.join(separator)}\n`);
  else {
    const rows = Math.max(0, ...columns.map(({ length }) => length));
    for (let i = 0; i < rows; i++) call.out(`${columns.map((column) => column[i] ?? '').join(separator)}\n`);
  }
  return Number(failed);
}

/** `diff` and `cmp`, which report whether two files differ and where. */
export function* cmp(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words);
  const [a, b] = rest;
  if (b === undefined) return (call.err(`Usage: ${call.words[0]} FILE1 FILE2\n`), 2);
  const { inputs, failed } = sources(call, [a, b]);
  if (failed) return 2;
  const [left, right] = [yield* readLines(inputs[0].input), yield* readLines(inputs[1].input)];
  const at = left.findIndex((line, i) => line !== right[i]);
  const line = at < 0 ? left.length : at;
  if (at < 0 && left.length === right.length) return 0;
  if (options.has('q') && call.words[0].endsWith('diff')) call.out(`Files ${a} and ${b} differ\n`);
  else if (call.words[0].endsWith('diff')) printDifference(call, left, right);
  else if (!options.has('s')) call.out(`${a} ${b} differ: line ${line + 1}\n`);
  return 1;
}

/** Prints a single hunk from the first differing line to the last. */
function printDifference({ words, out }: ToolCall, left: readonly string[], right: readonly string[]): void {
  let from = 0;
  while (from < left.length && from < right.length && left[from] === right[from]) from++;
  let [endLeft, endRight] = [left.length, right.length];
  while (endLeft > from && endRight > from && left[endLeft - 1] === right[endRight - 1])
    [endLeft, endRight] = [endLeft - 1, endRight - 1];
  const [a, b] = words.slice(1).filter((word) => !word.startsWith('-'));
  out(`--- ${a}\n+++ ${b}\n`);
  const first = Math.max(0, from - 3);
  const [lastLeft, lastRight] = [Math.min(left.length, endLeft + 3), Math.min(right.length, endRight + 3)];
  const range = (begin: number, end: number): string =>
    end - begin === 1 ? `${begin + 1}` : `${end === begin ? begin : begin + 1},${end - begin}`;
  out(`@@ -${range(first, lastLeft)} +${range(first, lastRight)} @@\n`);
  for (const line of left.slice(first, from)) out(` ${line}\n`);
  for (const line of left.slice(from, endLeft)) out(`-${line}\n`);
  for (const line of right.slice(from, endRight)) out(`+${line}\n`);
  for (const line of left.slice(endLeft, lastLeft)) out(` ${line}\n`);
}

const LINES_AT_ONCE = 100;

export function* yes({ words, out, shell }: ToolCall): Process<number> {
  const lines = `${words.slice(1).join(' ') || 'y'}\n`.repeat(LINES_AT_ONCE);
  for (;;) {
    out(lines);
    if (out.room) yield* out.room();
    yield* shell.rest();
  }
}

import type { Process } from '../../engine/index.ts';
import { countOf, reject, writeTo } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { type Options, optionsOf } from './options.ts';
import { linesOf, sources } from './sources.ts';

/** `uniq [OPTION]… [INPUT [OUTPUT]]`. */
export function* uniq(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'fsw');
  if (rest.length > 2) reject(call, `extra operand '${rest[2]}'`);
  if (options.has('D') && options.has('c'))
    reject(call, 'printing all duplicated lines and repeat counts is meaningless');
  const keyOf = keyReader(call, options);
  const { inputs, failed } = sources(call, rest.slice(0, 1));
  if (failed) return 1;
  const groups: string[][] = [];
  for (const line of yield* linesOf(inputs)) {
    const last = groups.at(-1);
    if (last && keyOf(last[0]) === keyOf(line)) last.push(line);
    else groups.push([line]);
  }
  const lines = groups
    .filter(({ length }) => (length > 1 ? !options.has('u') : !options.has('d') && !options.has('D')))
    .flatMap((group) =>
      options.has('D') ? group : (options.has('c') ? `${String(group.length).padStart(7)} ` : '') + group[0],
    );
  const file = (rest[1] ?? '-') === '-' ? '/dev/stdout' : rest[1];
  const problem = writeTo(call, file, lines.map((line) => `${line}\n`).join(''));
  if (problem !== undefined) reject(call, `${file}: ${problem}`);
  return 0;
}

/** The part of a line that is compared. */
function keyReader(call: ToolCall, options: Options): (line: string) => string {
  const fields = countOf(call, options.get('f'), '%s: invalid number of fields to skip');
  const skipped = countOf(call, options.get('s'), '%s: invalid number of bytes to skip');
  const width = countOf(call, options.get('w'), '%s: invalid number of bytes to compare');
  return (line) => {
    const rest = fields
      ? line
          .split(/(?<=\S)(?=\s)/)
          .slice(fields)
          .join('')
      : line;
    const key = rest.slice(skipped).slice(0, width);
    return options.has('i') ? key.toLowerCase() : key;
  };
}

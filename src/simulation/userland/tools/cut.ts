import type { Process } from '../../engine/index.ts';
import { withoutEnd } from '../shell/streams.ts';
import { refuse, reject } from './arguments.ts';
import { selectBytes } from './bytes.ts';
import type { ToolCall } from './call.ts';
import { type Options, optionsOf } from './options.ts';
import { sources } from './sources.ts';

/** Prints some fields, characters or bytes of each line. */
export function* cut(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'dfcb');
  const { inputs, failed } = sources(call, rest);
  const list = options.get('f') ?? options.get('c') ?? options.get('b');
  if (list === undefined)
    return (
      call.err(
        call.world.isGnu
          ? 'cut: you must specify a list of bytes, characters, or fields\n'
          : 'cut: expected a list of bytes, characters, or fields\n',
      ),
      1
    );
  checkOptions(call, options);
  const select = selectorOf(
    options,
    list.split(/[, ]/).map((range) => rangeOf(call, range)),
  );
  for (const { input } of inputs)
    for (let line = yield* input.line(); line !== undefined; line = yield* input.line()) {
      const text = select(withoutEnd(line));
      if (text !== undefined) call.out(`${text}\n`);
    }
  return Number(failed);
}

function checkOptions(call: ToolCall, options: Options): void {
  if (options.all('b', 'c', 'f').length > 1) reject(call, 'only one list may be specified');
  if (options.get('d') === '\n') refuse(call, 'with a newline as the delimiter');
  if (!call.world.isGnu) return;
  if ((options.get('d') ?? '').length > 1) reject(call, 'the delimiter must be a single character');
  if (options.has('f')) return;
  if (options.has('d')) reject(call, 'an input delimiter may be specified only when operating on fields');
  if (options.has('s')) reject(call, 'suppressing non-delimited lines makes sense\n\tonly when operating on fields');
}

type Range = readonly [from: number, to: number];

function rangeOf(call: ToolCall, text: string): Range {
  const [first, last = first] = text.split('-');
  const [from, to] = [Number(first || 1), text.endsWith('-') ? Infinity : Number(last)];
  if (!/^(\d+(-\d*)?|-\d+)$/.test(text)) reject(call, `invalid field value '${text}'`);
  if (from === 0) reject(call, 'fields are numbered from 1');
  if (to < from) reject(call, 'invalid decreasing range');
  return [from, to];
}

/** The function returns undefined for a line that `-s` suppresses. */
function selectorOf(options: Options, ranges: readonly Range[]): (line: string) => string | undefined {
  const covers = (first: number, last: number): boolean => ranges.some(([from, to]) => from <= first + 1 && last < to);
  const isChosen = (i: number): boolean => covers(i, i) !== options.has('complement');
  const delimiter = (options.get('d') ?? '\t') || '\0';
  const joiner = options.get('output-delimiter')?.replace(/^$/, '\0');
  if (options.has('f'))
    return (line) => {
      const fields = line.split(delimiter);
      if (fields.length < 2) return options.has('s') ? undefined : line;
      return fields.filter((_, i) => isChosen(i)).join(joiner ?? delimiter);
    };
  const continues = (i: number): boolean => (options.has('complement') ? isChosen(i - 1) : covers(i - 1, i));
  const select = (line: string): string =>
    [...line].reduce(
      (text, one, i) => (isChosen(i) ? text + (text === '' || continues(i) ? '' : (joiner ?? '')) + one : text),
      '',
    );
  // GNU's `-c` counts bytes too.
  return (line) => selectBytes(line, select);
}

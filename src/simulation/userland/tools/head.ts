import { splitBytes } from '../../apimachinery/binary.ts';
import type { Process } from '../../engine/index.ts';
import { type Input, readAll } from '../shell/streams.ts';
import { selectBytes } from './bytes.ts';
import type { ToolCall } from './call.ts';
import { excerptOf, splitLines } from './excerpt.ts';
import { sources } from './sources.ts';
import { copyInBulk } from '../shell/devices.ts';

/** A negative count prints all but the last lines or bytes. */
export function* head(call: ToolCall): Process<number> {
  const { names, inBytes, sign, count, printHeader } = excerptOf(call);
  const { inputs, failed } = sources(call, names);
  for (const { name, input } of inputs) {
    printHeader(name);
    if (sign === '-' && !Number.isNaN(count)) {
      const [text, end] = [yield* readAll(input), -count || undefined];
      call.out(inBytes ? selectBytes(text, (bytes) => bytes.slice(0, end)) : splitLines(text).slice(0, end).join(''));
    } else if (inBytes) yield* firstBytes(call, input, count);
    else for (let left = count, line; left > 0 && (line = yield* input.line()) !== undefined; left--) call.out(line);
  }
  return Number(failed);
}

/** Prints the first bytes without reading more than necessary. */
function* firstBytes(call: ToolCall, input: Input, count: number): Process<void> {
  if (count > 0 && (yield* copyInBulk(call.shell, input, call.out, count))) return;
  for (let left = count, line; left > 0 && (line = yield* input.line()) !== undefined;) {
    call.out(selectBytes(line, (bytes) => bytes.slice(0, left)));
    left -= splitBytes(line).length;
    if (call.out.room) yield* call.out.room();
  }
}

import type { Process } from '../../engine/index.ts';
import { type Input, readAll } from '../shell/streams.ts';
import { reject } from './arguments.ts';
import { selectBytes } from './bytes.ts';
import type { ToolCall } from './call.ts';
import { type Excerpt, excerptOf, splitLines } from './excerpt.ts';
import { sources } from './sources.ts';

/** Keeps `-s 0` from stopping the clock. */
const MIN_INTERVAL_US = 100_000;

/** `tail -f` prints appended data until it's stopped. With `-F` or `--retry`, it also waits for a missing file. */
export function* tail(call: ToolCall): Process<number> {
  const { out } = call;
  const excerpt = excerptOf(call);
  const { options, names: rest, printHeader } = excerpt;
  const seconds = Number(options.get('s') ?? 1);
  if (!(seconds >= 0 && seconds < 1e9)) reject(call, `invalid number of seconds: '${options.get('s')}'`);
  const retries = options.has('F') || options.has('retry');
  // /dev/zero has no newlines, so tail buffers it until memory runs out.
  if (rest.includes('/dev/zero')) for (;;) yield* call.shell.memory.take(16_777_216);
  const follows = options.has('f') || options.has('F') || options.has('follow');
  const { inputs, failed } = sources(call, rest);
  let last = inputs.at(-1)?.name;
  const seen = new Map(rest.map((name) => [name, call.files.read(call.path(name))?.length ?? 0]));
  for (const source of inputs) {
    printHeader(source.name);
    yield* printEnd(call, source.input, excerpt);
  }
  if (!follows || rest.length === 0) return Number(failed);
  if (inputs.length === 0 && !retries && !rest.includes('/dev/null')) return (call.err('tail: no files\n'), 1);
  for (;;) {
    yield Math.max(MIN_INTERVAL_US, Math.round(seconds * 1_000_000));
    for (const [name, length] of seen) {
      const text = call.files.read(call.path(name));
      if (text === undefined || text.length === length) continue;
      if (last !== name) printHeader((last = name));
      // A file that got shorter was rewritten, so print it from the start.
      out(text.length < length ? text : text.slice(length));
      seen.set(name, text.length);
    }
    if (out.room) yield* out.room();
  }
}

function* printEnd(call: ToolCall, input: Input, { inBytes, sign, count }: Excerpt): Process<void> {
  if (sign === '+' && !inBytes) {
    for (let number = 1, line; (line = yield* input.line()) !== undefined; number += Number(line.endsWith('\n'))) {
      if (number >= count) call.out(line);
      if (call.out.room) yield* call.out.room();
    }
    return;
  }
  const text = yield* readAll(input);
  const start = sign === '+' ? Math.max(0, count - 1) : count === 0 ? Infinity : -count;
  if (!inBytes) for (const line of splitLines(text).slice(start)) call.out(line);
  else call.out(selectBytes(text, (bytes) => bytes.slice(start)));
}

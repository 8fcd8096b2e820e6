import type { Process } from '../../engine/index.ts';
import { readAll, TextInput } from '../shell/streams.ts';
import { bytesOf } from './bytes.ts';
import type { ToolCall } from './call.ts';
import { countIn } from './head.ts';
import { linesOf, type Source, sources } from './sources.ts';

/** The polling interval of `tail -f`, which is BusyBox's default for -s. */
const LOOK_US = 1_000_000;

/**
 * Supports -n -c -f -F -q. `tail -f` prints appended data until it's stopped. With `-F`, it also waits for a missing
 * file.
 */
export function* tail(call: ToolCall): Process<number> {
  const { words, out } = call;
  const { options, count, rest } = countIn(words);
  // /dev/zero has no newlines, so tail buffers it until memory runs out.
  if (rest.includes('/dev/zero')) for (;;) yield* call.shell.memory.take(16_777_216);
  const follows = options.has('f') || options.has('F') || options.has('follow');
  const { inputs, failed } = sources(call, rest);
  let last = '';
  const title = (name: string): void => {
    if (rest.length > 1 && !options.has('q') && last !== name) out(`${last === '' ? '' : '\n'}==> ${name} <==\n`);
    last = name;
  };
  const seen = new Map(rest.map((name) => [name, call.files.read(call.path(name))?.length ?? 0]));
  for (const source of inputs) {
    title(source.name);
    if (options.has('c')) {
      const text = yield* readAll(source.input);
      const from = options.get('c')!;
      out(from.startsWith('+') ? text.slice(Number(from) - 1) : text.slice(-bytesOf(from)));
    } else yield* lastLines(source, count, out);
  }
  if (!follows || rest.length === 0) return Number(failed);
  if (inputs.length === 0 && !options.has('F') && !rest.includes('/dev/null')) return (call.err('tail: no files\n'), 1);
  for (;;) {
    yield LOOK_US;
    for (const [name, length] of seen) {
      const text = call.files.read(call.path(name));
      if (text === undefined || text.length === length) continue;
      title(name);
      // A file that got shorter was rewritten, so print it from the start.
      out(text.length < length ? text : text.slice(length));
      seen.set(name, text.length);
    }
    if (out.room) yield* out.room();
  }
}

function* lastLines(source: Source, count: string, out: ToolCall['out']): Process<void> {
  const text = yield* readAll(source.input);
  const isOpen = text !== '' && !text.endsWith('\n');
  const lines = yield* linesOf([{ ...source, input: new TextInput(text) }]);
  const shown = count.startsWith('+')
    ? lines.slice(Math.max(0, Number(count) - 1))
    : Number(count) === 0
      ? []
      : lines.slice(-Number(count));
  shown.forEach((line, i) => out(isOpen && i === shown.length - 1 ? line : `${line}\n`));
}

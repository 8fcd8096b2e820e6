import type { Process } from '../../engine/index.ts';
import { readAll, TextInput } from '../shell/streams.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

const READ_MOST = 500;

/** `xargs [-0] [-n N] [-I {}] [-r] [-t] COMMAND`. */
export function* xargs(call: ToolCall): Process<number> {
  const at = call.words.findIndex((word, i) => i > 0 && !word.startsWith('-') && !/^-[nIPLd]$/.test(call.words[i - 1]));
  const { options } = optionsOf(call.words.slice(0, at < 0 ? undefined : at), 'nIPLd');
  const command = at < 0 ? ['echo'] : call.words.slice(at);
  const place = options.get('I');
  const text = yield* readAll(call.input);
  const items = options.has('0')
    ? text.split('\0').filter(Boolean)
    : place === undefined
      ? wordsOf(text)
      : text
          .split('\n')
          .map((line) => line.trim())
          .filter(Boolean);
  const size = place === undefined ? Math.max(1, Number(options.get('n') ?? options.get('L') ?? READ_MOST)) : 1;
  const run = (words: readonly string[]): Process<number> => {
    if (options.has('t')) call.err(`${words.join(' ')}\n`);
    return call.call(words, { input: new TextInput('') });
  };
  if (items.length === 0 && !options.has('r') && place === undefined) return yield* run(command);
  let code = 0;
  for (let i = 0; i < items.length; i += size) {
    const batch = items.slice(i, i + size);
    const words =
      place === undefined ? [...command, ...batch] : command.map((word) => word.replaceAll(place, batch[0]));
    const own = yield* run(words);
    yield* call.shell.tick();
    if (own !== 0) code = own > 125 ? own : 123;
  }
  return code;
}

/** Splits text into words, honoring quotes. */
const wordsOf = (text: string): string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|\\[^]|[^\s"'\\])+/g) ?? []).map((word) =>
    word.replace(/"([^"]*)"|'([^']*)'|\\([^])/g, '$1$2$3'),
  );

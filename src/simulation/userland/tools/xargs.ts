import type { Process } from '../../engine/index.ts';
import { unescaped } from '../shell/escapes.ts';
import { readAll, TextInput } from '../shell/streams.ts';
import { countOf, reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { type Options, optionsOf } from './options.ts';
import { sources } from './sources.ts';

const READ_MOST = 500;

/** Runs a command with arguments from its input. */
export function* xargs(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'nIPLdasi?l?', [], true);
  const command = rest.length > 0 ? rest : ['echo'];
  const place = options.get('I') ?? options.get('i')?.replace(/^$/, '{}');
  const { inputs, failed } = sources(call, [options.get('a') ?? '-']);
  if (failed) return 1;
  const batches = batchesOf(call, options, yield* readAll(inputs[0].input), place !== undefined);
  if (batches.length === 0 && !options.has('r') && place === undefined) batches.push([]);
  let code = 0;
  for (const batch of batches) {
    const words =
      place === undefined ? [...command, ...batch] : command.map((word) => word.split(place).join(batch[0]));
    if (options.has('t')) call.err(`${words.join(' ')}\n`);
    const own = yield* call.call(words, { input: new TextInput('') });
    if (batch.length > 0) yield* call.shell.tick();
    if (own === 255) reject(call, `${words[0]}: exited with status 255; aborting`, 124);
    if (own !== 0) code = own > 125 ? own : 123;
  }
  return code;
}

/** The arguments for each run of the command. */
function batchesOf(call: ToolCall, options: Options, text: string, replaces: boolean): string[][] {
  const delimiter = options.has('0') ? '\0' : options.has('d') ? unescaped(options.get('d')!) : undefined;
  if (delimiter !== undefined && delimiter.length !== 1)
    reject(call, `Invalid input delimiter specification ${delimiter}`);
  const limit = options.last('n', 'L', 'l');
  const count = limit && countOf(call, options.get(limit) || '1', `invalid number "%s" for -${limit} option`, 1);
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  let items: string[][];
  if (delimiter !== undefined)
    items = text
      .split(delimiter)
      .filter((one, i, all) => one !== '' || i < all.length - 1)
      .map((one) => [one]);
  else if (replaces) items = lines.map((line) => [unquoted(line.trimStart())]);
  else if (limit && limit !== 'n') items = lines.map(wordsOf);
  else items = wordsOf(text).map((word) => [word]);
  const size = replaces ? 1 : limit ? Math.max(1, count || 1) : READ_MOST;
  return Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size).flat());
}

const unquoted = (text: string): string => text.replace(/"([^"]*)"|'([^']*)'|\\([^])/g, '$1$2$3');

/** Splits text into words, honoring quotes. */
const wordsOf = (text: string): string[] => (text.match(/(?:"[^"]*"|'[^']*'|\\[^]|[^\s"'\\])+/g) ?? []).map(unquoted);

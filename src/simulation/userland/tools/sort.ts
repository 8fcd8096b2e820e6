import type { Process } from '../../engine/index.ts';
import { refuse, reject, writeTo } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { type Options, optionsOf } from './options.ts';
import { byText, keyOrder, type Order } from './sort-keys.ts';
import { linesOf, sources } from './sources.ts';

const SORT_WORDS = new Map(
  Object.entries({ 'general-numeric': 'g', 'human-numeric': 'h', month: 'M', numeric: 'n', version: 'V' }),
);

/** Sorts as in the C locale. */
export function* sort(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'ktoST');
  const order = orderOf(call, options);
  const { inputs, failed } = sources(call, rest);
  if (failed) return 2;
  const lines = yield* linesOf(inputs);
  if (options.has('c') || options.has('C')) {
    const isWrong = (result: number): boolean => result > 0 || (result === 0 && options.has('u'));
    const at = lines.findIndex((line, i) => i > 0 && isWrong(order(lines[i - 1], line)));
    if (at > 0 && options.has('c')) call.err(`sort: ${rest[0] ?? '-'}:${at + 1}: disorder: ${lines[at]}\n`);
    return Number(at > 0);
  }
  const sorted = lines
    .sort(order)
    .filter((line, i, all) => !options.has('u') || i === 0 || order(all[i - 1], line) !== 0);
  const file = options.get('o') ?? '/dev/stdout';
  const problem = writeTo(call, file, sorted.map((line) => `${line}\n`).join(''));
  if (problem !== undefined)
    reject(call, `${problem.startsWith('No space') ? 'write' : 'open'} failed: ${file}: ${problem}`, 2);
  return Number(failed) * 2;
}

function orderOf(call: ToolCall, options: Options): Order {
  const [word, separator] = [options.get('sort'), options.get('t')?.replace(/^\\0$/, '\0')];
  if (word !== undefined && !SORT_WORDS.has(word)) refuse(call, `--sort=${word}`);
  if (separator !== undefined && separator.length !== 1)
    reject(call, separator === '' ? 'empty tab' : `multi-character tab '${separator}'`);
  const common = [...'bdfghiMnrV']
    .filter((letter) => options.has(letter) || SORT_WORDS.get(word ?? '') === letter)
    .join('');
  const keys = options.all('k').map(([, key]) => key);
  const orders = (keys.length > 0 ? keys : ['1']).map((key) => keyOrder(call, key, common, separator));
  if (!options.has('u') && !options.has('s')) orders.push(options.has('r') ? (a, b) => byText(b, a) : byText);
  return (a, b) => orders.reduce((result, order) => result || order(a, b), 0);
}

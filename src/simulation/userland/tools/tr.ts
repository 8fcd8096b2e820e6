import { contentOfByte, hasRawBytes, joinBytes, splitBytes } from '../../apimachinery/binary.ts';
import type { Process } from '../../engine/index.ts';
import { unescaped } from '../shell/escapes.ts';
import { reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { type Options, optionsOf } from './options.ts';

/** `tr a-z A-Z`, `tr -d X`, `tr -s ' '`, `tr -dc A-Za-z0-9`. */
export function* tr(call: ToolCall): Process<number> {
  const { words, input, out } = call;
  const { options, rest } = optionsOf(words, '', [], true);
  checkOperands(call, options, rest);
  const isOthers = options.has('c') || options.has('C');
  const from = letters(call, rest[0] ?? '');
  const sources = isOthers ? range('\0', contentOfByte(0xff)).filter((letter) => !from.includes(letter)) : from;
  const to = letters(call, rest[1] ?? '', sources.length);
  const places = new Map(sources.map((letter, i) => [letter, i]));
  const [listed, targets] = [new Set(from), new Set(to)];
  const namesBytes = from.some(hasRawBytes);
  for (let last = '', line = yield* input.line(); line !== undefined; line = yield* input.line()) {
    let text = '';
    for (const letter of namesBytes ? splitBytes(line) : line) {
      const isMeant = listed.has(letter) !== isOthers;
      if (isMeant && options.has('d')) continue;
      const own = isMeant
        ? (to[places.get(letter) ?? -1] ?? (options.has('t') ? letter : (to.at(-1) ?? letter)))
        : letter;
      if (options.has('s') && own === last && (rest.length > 1 ? targets.has(own) : isMeant)) continue;
      text += own;
      last = own;
    }
    out(namesBytes ? joinBytes(text) : text);
    if (out.room) yield* out.room();
  }
  return 0;
}

function checkOperands(call: ToolCall, options: Options, sets: readonly string[]): void {
  const [deletes, squeezes] = [options.has('d'), options.has('s')];
  const extra = sets[deletes && !squeezes ? 1 : 2];
  if (sets.length < (deletes === squeezes ? 2 : 1))
    reject(call, `missing operand${sets.length > 0 ? ` after '${sets[0]}'` : ''}`);
  if (extra !== undefined) reject(call, `extra operand '${extra}'`);
  if (sets[1] === '' && sets[0] !== '' && !deletes && !options.has('t'))
    reject(call, 'when not truncating set1, string2 must be non-empty');
}

const classes: Readonly<Record<string, string>> = {
  upper: 'A-Z',
  lower: 'a-z',
  digit: '0-9',
  alpha: 'A-Za-z',
  alnum: '0-9A-Za-z',
  xdigit: '0-9A-Fa-f',
  space: '\t-\r ',
  blank: '\t ',
  graph: '!-~',
  punct: '!-/:-@[-`{-~',
  cntrl: '\0-\x1f\x7f',
  print: ' -~',
};

/** A class, `[=c=]`, `[c*N]`, or a character with an optional end of a range. */
const ITEM = /\[:(\w+):\]|\[=(.)=\]|\[(\\[0-7]{1,3}|\\?.)\*(\d{0,5})\]|(\\[0-7]{1,3}|\\?.)(?:-(\\[0-7]{1,3}|\\?.))?/gsu;

const characterOf = (text: string): string => unescaped(text).replace(/^\\(?=.)/s, '');

function range(first: string, last: string): string[] {
  const [mask, letterOf] = hasRawBytes(last) ? [0xff, contentOfByte] : [-1, String.fromCodePoint];
  const [from, to] = [first.codePointAt(0)! & mask, last.codePointAt(0)! & mask];
  return Array.from({ length: to - from + 1 }, (_, i) => letterOf(from + i));
}

/** Expands a set. `[c*]` fills it up to `length`. */
function letters(call: ToolCall, set: string, length = 0): string[] {
  return [...set.matchAll(ITEM)].flatMap(
    ([item, name, equivalent, repeated, count, first = equivalent, last = first]) => {
      if (name !== undefined) {
        if (Object.hasOwn(classes, name)) return letters(call, classes[name]);
        reject(call, `invalid character class '${name}'`);
        return [...item];
      }
      if (repeated !== undefined) {
        const times =
          parseInt(count, count.startsWith('0') ? 8 : 10) ||
          (length && length - letters(call, set.replace(item, '')).length);
        return Array.from({ length: times }, () => characterOf(repeated));
      }
      const all = range(characterOf(first), characterOf(last));
      if (all.length === 0) reject(call, `range-endpoints of '${item}' are in reverse collating sequence order`);
      return all;
    },
  );
}

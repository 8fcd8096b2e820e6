import type { Process } from '../../engine/index.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { linesOf, sources } from './sources.ts';

type Order = (a: string, b: string) => number;

interface Key {
  readonly of: (line: string) => string;
  readonly order: Order;
  readonly reversed: boolean;
}

/** Supports -r -n -g -u -h -V -f -b -k N[,M] -t C -o FILE. */
export function* sort(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'kto');
  const { inputs, failed } = sources(call, rest);
  const lines = yield* linesOf(inputs);
  const letters = [...options.keys()].join('');
  const written = call.words.flatMap((word, i) =>
    i > 0 && /^-\w*k$/.test(word) ? [call.words[i + 1] ?? ''] : /^-k./.test(word) ? [word.slice(2)] : [],
  );
  const keys = (written.length > 0 ? written : ['1']).map((text) => keyOf(text, letters, options.get('t')));
  const compare = (a: string, b: string): number => {
    for (const { of, order, reversed } of keys) {
      const result = order(of(a), of(b));
      if (result !== 0) return reversed ? -result : result;
    }
    return 0;
  };
  const isUnique = options.has('u');
  const tie = (a: string, b: string): number =>
    isUnique || options.has('s') ? 0 : byText(a, b) * (options.has('r') ? -1 : 1);
  const sorted = lines
    .map((line, at) => ({ line, at }))
    .sort((a, b) => compare(a.line, b.line) || tie(a.line, b.line) || a.at - b.at)
    .map(({ line }) => line)
    .filter((line, i, all) => !isUnique || i === 0 || compare(all[i - 1], line) !== 0);
  const text = sorted.map((line) => `${line}\n`).join('');
  const file = options.get('o');
  if (file === undefined) call.out(text);
  else call.files.write(call.path(file), text, false);
  return Number(failed) * 2;
}

/** `2`, `2,2`, `2n`, `2.3,2.5r`. */
function keyOf(text: string, common: string, separator: string | undefined): Key {
  const [, from = '1', skip, to, upTo, own] =
    /^(\d+)(?:\.(\d+))?[a-zA-Z]*(?:,(\d+)(?:\.(\d+))?)?([a-zA-Z]*)/.exec(text) ?? [];
  const letters = (/[a-zA-Z]+/.exec(text)?.[0] ?? own ?? '') || common;
  const isWhole = from === '1' && to === undefined && skip === undefined;
  const cut = (line: string): string => {
    if (isWhole) return line;
    const cells = separator === undefined ? (line.match(/\s*\S+/g) ?? []) : line.split(separator);
    const chosen = cells.slice(Number(from) - 1, to === undefined ? undefined : Number(to));
    const key = chosen.join(separator ?? '').slice(skip === undefined ? 0 : Number(skip) - 1);
    return upTo === undefined ? key : key.slice(0, Number(upTo) - Number(skip ?? 1) + 1);
  };
  const isFolded = letters.includes('f');
  const isTrimmed = letters.includes('b');
  return {
    of: (line) => {
      const key = isTrimmed ? cut(line).trimStart() : cut(line);
      return isFolded ? key.toUpperCase() : key;
    },
    order: /[ngh]/.test(letters) ? byNumber(letters.includes('h')) : letters.includes('V') ? byVersion : byText,
    reversed: letters.includes('r'),
  };
}

const byText: Order = (a, b) => (a < b ? -1 : a > b ? 1 : 0);
const sizes = ['K', 'M', 'G', 'T', 'P'];

const byNumber =
  (human: boolean): Order =>
  (a, b) =>
    valueOf(a, human) - valueOf(b, human);

/** Sorts `1.10.0` after `1.9.2`. */
const byVersion: Order = (a, b) => {
  const [left, right] = [a, b].map((text) => text.match(/\d+|\D+/g) ?? []);
  for (let i = 0; i < left.length && i < right.length; i++) {
    const isNumber = /^\d/.test(left[i]) && /^\d/.test(right[i]);
    const order = isNumber ? Number(left[i]) - Number(right[i]) : byText(left[i], right[i]);
    if (order !== 0) return order;
  }
  return left.length - right.length;
};

function valueOf(text: string, human: boolean): number {
  const match = /^\s*(-?\d*(?:\.\d+)?)([KMGTP]?)/i.exec(text);
  if (!match) return 0;
  const power = human ? sizes.indexOf(match[2].toUpperCase()) + 1 : 0;
  return sizes.slice(0, power).reduce((value) => value * 1024, Number(match[1]) || 0);
}

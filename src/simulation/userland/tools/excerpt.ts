import { reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { type Options, optionsOf } from './options.ts';

/** The part of its input that `head` or `tail` prints. */
export interface Excerpt {
  readonly options: Options;
  readonly names: readonly string[];
  readonly inBytes: boolean;
  readonly sign: string;
  readonly count: number;
  /** Prints `==> NAME <==`, if the options ask for headers. */
  readonly printHeader: (name: string) => void;
}

/** Reads `-n 5`, `-n -5`, `-c +1K`, and the traditional `-5`, `-5c`, `-5f` and `tail +5`. */
export function excerptOf(call: ToolCall): Excerpt {
  const { options, rest } = optionsOf(withModernCounts(call), 'ncs');
  const digit = [...options.keys()].find((name) => /[\d.]/.test(name));
  if (digit !== undefined) reject(call, `option used in invalid context -- ${digit}`);
  const inBytes = options.last('c', 'n') === 'c';
  const text = options.get(inBytes ? 'c' : 'n') ?? options.get('lines') ?? '10';
  const [, sign, size] = /^\s*([-+]?)(.*)/s.exec(text)!;
  const count = sizeOf(size);
  if (Number.isNaN(count))
    reject(call, `invalid number ${call.world.isGnu ? `of ${inBytes ? 'bytes' : 'lines'}: ` : ''}'${text}'`);
  const verbosity = options.last('q', 'v');
  let headers = 0;
  const printHeader = (name: string): void => {
    if (verbosity === undefined ? rest.length < 2 : verbosity === 'q') return;
    call.out(
      `${headers++ > 0 ? '\n' : ''}==> ${/^(-|\(standard input\))$/.test(name) ? 'standard input' : name} <==\n`,
    );
  };
  return { options, names: rest, inBytes, sign, count, printHeader };
}

function withModernCounts(call: ToolCall): string[] {
  const { words } = call;
  const form = words[0].endsWith('tail') ? /^(?:-|(?=\+))(\+?\d+)([bcl]?)(f?)$/ : /^-(\d+)([bckml]?)([qv]*)$/;
  return words.flatMap((word, i) => {
    const [, count, unit, letters] = form.exec(word) ?? [];
    if (count === undefined || /^-([a-zA-Z]*[ncs]|-)$/.test(words[i - 1])) return [word];
    return [`-${letters}${/[bckm]/.test(unit) ? 'c' : 'n'}`, count + unit.replace(/[cl]/, '')];
  });
}

/** `b` is 512, `K` and `KiB` are 1024, and `kB` is 1000. NaN for an invalid size. */
function sizeOf(text: string): number {
  const [, digits, unit, base] = /^(\d+)(?:b|([kKmMGTPE])(B|iB)?)?$/.exec(text) ?? [];
  let size = Number(digits) * (text.endsWith('b') ? 512 : 1);
  for (let power = unit ? 'KMGTPE'.indexOf(unit.toUpperCase()) : -1; power >= 0; power--)
    size *= base === 'B' ? 1000 : 1024;
  return size;
}

/** Splits text after each newline. */
export const splitLines = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

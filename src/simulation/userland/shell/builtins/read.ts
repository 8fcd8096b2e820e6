import type { Process } from '../../../engine/index.ts';
import { Fields } from '../fields.ts';
import { readLines, withoutEnd } from '../streams.ts';
import type { BuiltinCall } from './registry.ts';

/** `read [-r] [-p PROMPT] [-a ARRAY] NAME…` reads a line and splits it at IFS. The last name gets the remainder. */
export function* read({ words, streams, shell }: BuiltinCall): Process<number> {
  let isRaw = false;
  let array: string | undefined;
  let input = streams.input;
  let at = 1;
  for (; /^-[a-z]/.test(words[at] ?? ''); at++) {
    const word = words[at];
    if (word.includes('r')) isRaw = true;
    const letter = word.at(-1)!;
    if (!'patdnNu'.includes(letter)) continue;
    const value = words[++at] ?? '';
    if (letter === 'p') streams.err(value);
    if (letter === 'a') array = value;
    if (letter === 'u') input = streams.others?.get(Number(value))?.input ?? input;
  }
  let line = yield* input.line();
  const isWhole = line?.endsWith('\n') === true;
  let text = withoutEnd(line ?? '');
  while (!isRaw && /(^|[^\\])(\\\\)*\\$/.test(text) && line !== undefined) {
    line = yield* input.line();
    text = text.slice(0, -1) + withoutEnd(line ?? '');
  }
  if (!isRaw) text = text.replace(/\\(.)/g, '$1');
  const names = words.slice(at);
  if (array !== undefined)
    shell.variables.declare(array, {}, new Map(cellsOf(text, shell.ifs).map((one, i) => [String(i), one])));
  else if (names.length === 0) shell.variables.set('REPLY', text);
  else assign(names, text, shell);
  yield* shell.settle();
  return Number(!isWhole);
}

function cellsOf(text: string, ifs: string): string[] {
  const fields = new Fields(ifs);
  fields.split(text);
  return fields.all().map((field) => field.text);
}

/** Assigns one field to each name, and the unsplit remainder to the last. */
function assign(names: readonly string[], text: string, { ifs, variables }: BuiltinCall['shell']): void {
  const isSpace = (character: string): boolean => ' \t\n'.includes(character) && ifs.includes(character);
  let rest = text;
  const skip = (): void => {
    let i = 0;
    while (i < rest.length && isSpace(rest[i])) i++;
    rest = rest.slice(i);
  };
  names.forEach((name, i) => {
    skip();
    if (i === names.length - 1) {
      let end = rest.length;
      while (end > 0 && isSpace(rest[end - 1])) end--;
      const last = rest.slice(0, end);
      // A trailing separator stays in the last variable only if the remainder has several fields.
      const only = cellsOf(last, ifs);
      variables.set(name, only.length === 1 && ifs.trim() !== '' ? only[0] : last);
      return;
    }
    let end = 0;
    while (end < rest.length && !ifs.includes(rest[end])) end++;
    variables.set(name, rest.slice(0, end));
    const isAtSpace = end < rest.length && isSpace(rest[end]);
    rest = rest.slice(isAtSpace ? end : end + 1);
    skip();
    if (isAtSpace && rest !== '' && ifs.includes(rest[0])) rest = rest.slice(1);
  });
}

/** `mapfile -t NAME` reads all lines into an array. */
export function* readLinesInto({ words, streams, shell }: BuiltinCall): Process<number> {
  const cuts = words.includes('-t');
  const name = words.slice(1).find((word) => !word.startsWith('-')) ?? 'MAPFILE';
  const lines = yield* readLines(streams.input);
  shell.variables.declare(name, {}, new Map(lines.map((line, i) => [String(i), cuts ? line : `${line}\n`])));
  yield* shell.settle();
  return 0;
}

/** `getopts ab: NAME` parses the next option from the arguments. */
export function getopts({ words, streams, shell }: BuiltinCall): number {
  const [, letters = '', name = 'opt', ...given] = words;
  const args = given.length > 0 ? given : shell.arguments;
  const { variables } = shell;
  let index = Number(variables.get('OPTIND') ?? '1');
  let at = Number(variables.get('_OPTAT') ?? '1');
  const word = args[index - 1];
  const end = (next: number, position: number): void => {
    variables.set('OPTIND', String(next));
    variables.set('_OPTAT', String(position));
  };
  if (word === undefined || !/^-./.test(word) || word === '--') {
    end(word === '--' ? index + 1 : index, 1);
    variables.set(name, '?');
    return 1;
  }
  const letter = word[at++];
  const place = letters.indexOf(letter);
  const isAtEnd = at >= word.length;
  if (place < 0 || letter === ':') {
    variables.set(name, '?');
    variables.unset('OPTARG');
    if (letters.startsWith(':')) variables.set('OPTARG', letter);
    else streams.err(shell.isBash ? `${shell.name}: illegal option -- ${letter}\n` : `Illegal option -${letter}\n`);
  } else {
    variables.set(name, letter);
    variables.unset('OPTARG');
    if (letters[place + 1] === ':') {
      const value = isAtEnd ? args[index++] : word.slice(at);
      end(index + 1, 1);
      if (value !== undefined) return (variables.set('OPTARG', value), 0);
      variables.set(name, letters.startsWith(':') ? ':' : '?');
      if (letters.startsWith(':')) variables.set('OPTARG', letter);
      else
        streams.err(
          shell.isBash ? `${shell.name}: option requires an argument -- ${letter}\n` : `No arg for -${letter} option\n`,
        );
      return 0;
    }
  }
  end(isAtEnd ? index + 1 : index, isAtEnd ? 1 : at);
  return 0;
}

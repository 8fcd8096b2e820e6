import { compareStrings } from '../../apimachinery/equality.ts';
import { HOME } from './home.ts';
import type { Terminal } from './terminal.ts';

/** The last command of a partly typed line. */
export interface LineEnd {
  /** The words before the one being typed, with aliases expanded. */
  readonly words: readonly string[];
  /** The word that is being typed, without its quotes, and where it begins. */
  readonly word: string;
  readonly start: number;
}

/** Parses the last command of a line, which follows the last `|`, `;`, `&&` or `$(`. */
export function wordsBefore(line: string, { aliases }: Terminal): LineEnd {
  let words: string[] = [];
  let word = '';
  let start = -1;
  let quote = '';
  for (let i = 0; i < line.length; i++) {
    const letter = line[i];
    if (quote !== '') {
      if (letter === quote) quote = '';
      else word += letter;
      continue;
    }
    if (start < 0 && !/[\s|;&(]/.test(letter)) start = i;
    if (letter === '"' || letter === "'") quote = letter;
    else if (letter === '\\') word += line[++i] ?? '';
    else if (/[|;&(\n]/.test(letter)) [words, word, start] = [[], '', -1];
    else if (/\s/.test(letter)) {
      if (start >= 0) words.push(word);
      [word, start] = ['', -1];
    } else word += letter;
  }
  while (/^\w+=/.test(words[0] ?? '')) words.shift();
  const alias = aliases.get(words[0] ?? '');
  return {
    words: alias === undefined ? words : [...alias.split(' '), ...words.slice(1)],
    word,
    start: start < 0 ? line.length : start,
  };
}

/** Completes a word that isn't a kubectl argument, as a program name or else a file name. */
export function completeWord({ words, word }: LineEnd, terminal: Terminal): string[] {
  if (words.length > 0 || word.includes('/')) return filesStarting(terminal, word);
  const names = [...terminal.tools.keys(), ...terminal.aliases.keys()].filter(
    (name) => name.startsWith(word) && /^[a-z]/.test(name),
  );
  return [...new Set(names)].sort((a, b) => (a < b ? -1 : 1));
}

const withHome = (text: string): string => (text === '~' || text.startsWith('~/') ? HOME + text.slice(1) : text);

/** Returns the paths that start with `start`, sorted. Directories end with a slash. */
function filesStarting(terminal: Terminal, start: string): string[] {
  const slash = start.lastIndexOf('/') + 1;
  const folder = start.slice(0, slash);
  const path = terminal.path(withHome(folder) || '.');
  const names = (terminal.files.list(path) ?? []).filter(
    (name) => name.startsWith(start.slice(slash)) && (start.slice(slash) !== '' || !name.startsWith('.')),
  );
  return names
    .map((name) => folder + name + (terminal.files.isFolder(path === '/' ? `/${name}` : `${path}/${name}`) ? '/' : ''))
    .sort(compareStrings);
}

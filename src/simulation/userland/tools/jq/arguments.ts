import type { Value } from '@gabrielbryk/jq-ts';

/** The letter for each long option that takes no value. */
const LETTERS: ReadonlyMap<string, string> = new Map([
  ['--raw-output', 'r'],
  ['--join-output', 'j'],
  ['--compact-output', 'c'],
  ['--sort-keys', 'S'],
  ['--exit-status', 'e'],
  ['--null-input', 'n'],
  ['--slurp', 's'],
  ['--raw-input', 'R'],
  ['--color-output', 'C'],
  ['--monochrome-output', 'M'],
  ['--unbuffered', 'M'],
  ['--help', 'h'],
  ['--version', 'V'],
]);

export const USAGE = `Usage: jq [OPTIONS] FILTER [FILE...]

  -r  Print strings without quotes       -n  Use null as the input
  -j  Like -r, without newlines          -s  Read all inputs into one array
  -c  Print each result on one line      -R  Read lines as strings
  -S  Sort the keys of objects           -e  Fail if the last result is false or null
  --arg NAME TEXT, --argjson NAME JSON   Set $NAME
  --indent N, --tab                      Change the indentation

Example: kubectl get pods -o json | jq -r '.items[].metadata.name'
`;

export interface JqArguments {
  readonly flags: Set<string>;
  readonly variables: Record<string, Value>;
  /** The filter, then the names of files. */
  readonly operands: string[];
  indent: string;
}

/** Reads the words after `jq`, or returns what is wrong with them. */
export function parseArguments(words: readonly string[]): JqArguments | string {
  const parsed: JqArguments = { flags: new Set(), variables: {}, operands: [], indent: '  ' };
  for (let i = 0; i < words.length; i++) {
    const word = words[i];
    if (word === '--arg' || word === '--argjson') {
      const [name, text] = [words.at(++i), words.at(++i)];
      if (name === undefined || text === undefined) return `${word} takes two parameters (e.g. ${word} varname value)`;
      const value = word === '--arg' ? text : parseJson(text);
      if (value === undefined) return 'invalid JSON text passed to --argjson';
      parsed.variables[name] = value;
    } else if (word === '--indent') {
      if (!/^[0-7]$/.test(words[++i] ?? '')) return '--indent takes a number between 0 and 7';
      parsed.indent = ' '.repeat(Number(words[i]));
    } else if (word === '--tab') parsed.indent = '\t';
    else if (/^--?[a-z]/i.test(word)) {
      const letters = (LETTERS.get(word) ?? word.slice(1)).split('');
      if (letters.some((letter) => ![...LETTERS.values()].includes(letter))) return `${word} isn't simulated`;
      for (const letter of letters) parsed.flags.add(letter);
    } else parsed.operands.push(word);
  }
  return parsed;
}

/** Returns undefined if the text isn't JSON. The engine's own message isn't used, because it differs by browser. */
export function parseJson(text: string): Value | undefined {
  try {
    return JSON.parse(text) as Value;
  } catch {
    return undefined;
  }
}

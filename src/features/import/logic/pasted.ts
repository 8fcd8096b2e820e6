// Finds the YAML in a text that was copied from a chat, a tutorial or a terminal. Every line keeps its number.
import { hints } from '../../../diagnosis/english/file-rules.ts';
import { splitDocuments } from '../../../yaml/index.ts';
import type { ImportFile, PasteCode, Rejection } from './types.ts';

/** `wrapping` is the outermost one, which starts on `line`. */
type Unwrapped = {
  readonly text: string;
  readonly wrapping?: 'fence' | 'heredoc' | 'indented';
  readonly line?: number;
};
/** The lines from one fence or heredoc marker to the next. */
type Part = { readonly lines: string[]; readonly marker?: 'fence' | 'heredoc' };

const MAY_BE_WRAPPED = /```|~~~|<<|^[ \t]+---|^[\t>]/m;
const FENCE = /^[ \t>]*(```|~~~)/;
/** A command, perhaps after a prompt, with the word that ends its heredoc. */
const HEREDOC = /^[ \t]*(?:\S*[$%] +)?-{0,2}[a-z][\w./-]*(?: [^#<]*)?<<-? *['"\\]?(\w[\w-]*)/;
const OBJECT_FIELD = /^[ \t>]*(- +|[[{ ]+)?"?(apiVersion|kind)"?:/m;
/** Whatever is indented under such a line is YAML, even if it looks like a fence or a command. */
const YAML_PARENT = /^[ \t>]*(- +)?"?(apiVersion|kind|metadata|data|stringData|spec|items)"?:|: +[|>][+-]?$/;
/** What a word processor or a chat makes of `---`. */
const DASHES = /^(?:--|-*[\u2010-\u2015\u2212][-\u2010-\u2015\u2212]*)(?=[ \t]*(?: #.*)?$)/gm;
/** A document that starts with a list of maps. */
const ARRAY = /^(?:[ \t]*(?:#.*)?\n)*\s*(?:\[\s*\{|-\s+[{"\w])/;
const CR_NOTE = 'kubectl reads only the first document of such a file, so save it with LF line ends.';

const marginOf = (line: string): string => /^[ \t>]*/.exec(line)![0];

/** Converts a text whose lines all end with CR, as on the classic Mac OS. */
export const withLineFeeds = (text: string): string => (/\n\s*\S/.test(text) ? text : text.replace(/\r\n?/g, '\n'));

function partsOf(lines: readonly string[]): Part[] {
  const parts: Part[] = [{ lines: [] }];
  let yamlDepth = Infinity;
  let endWord: string | undefined;
  for (const line of lines) {
    const depth = marginOf(line).length;
    const isOutside = depth <= yamlDepth;
    const word = isOutside ? HEREDOC.exec(line)?.[1] : undefined;
    const isEnd = isOutside && line.slice(depth).trimEnd() === endWord;
    if (word || isEnd || (isOutside && FENCE.test(line))) {
      parts.push({ lines: [], marker: word || isEnd ? 'heredoc' : 'fence' });
      [yamlDepth, endWord] = [Infinity, word];
    } else if (YAML_PARENT.test(line)) yamlDepth = Math.min(yamlDepth, depth);
    parts.at(-1)!.lines.push(line);
  }
  return parts;
}

/** Removes what all lines start with: indentation, or the `>` of a quotation or of a shell's second prompt. */
function dedented(lines: readonly string[]): string[] {
  const margins = lines.filter((line) => !/^[\s>]*(#|$)|^---/.test(line)).map(marginOf);
  const width = margins.reduce((least, { length }) => Math.min(least, length), Infinity);
  return lines.map((line) => line.slice(Math.min(width, marginOf(line).length)));
}

/** kubectl accepts YAML that is indented with spaces, unless its separators are indented too. */
function withoutIndentation(text: string, lines: readonly string[]): Unwrapped {
  const plain = dedented(lines);
  const isRefused = lines.some(
    (line, at) => line !== plain[at] && (/^---/.test(plain[at]) || /^[\t>]\s*\w/.test(line)),
  );
  return isRefused ? { text: plain.join('\n'), wrapping: 'indented', line: 1 } : { text };
}

/** Takes the objects out of code fences, heredocs and indentation. The text around them becomes empty lines. */
export function unwrap(text: string): Unwrapped {
  if (!MAY_BE_WRAPPED.test(text) || !OBJECT_FIELD.test(text)) return { text };
  const lines = text.replace(/^\ufeff/, '').split(/\r?\n/);
  const parts = partsOf(lines);
  if (parts.length === 1) return withoutIndentation(text, lines);
  const plain = parts.flatMap(({ lines: own, marker }) => {
    if (!OBJECT_FIELD.test(own.join('\n'))) return own.map(() => '');
    return marker ? ['---', ...dedented(own.slice(1))] : dedented(own);
  });
  return { text: plain.join('\n'), wrapping: parts[1].marker!, line: parts[0].lines.length + 1 };
}

/** The YAML that a text's author meant. */
export const meantYaml = (text: string): string => unwrap(withLineFeeds(text)).text.replace(DASHES, '---');

/** Returns a file with the YAML that its author meant, and adds why kubectl wouldn't read that to `problems`. */
export function readAsMeant({ path, text: written }: ImportFile, problems: Rejection[]): ImportFile {
  // The logs in the output of `kubectl cluster-info dump` can hold anything.
  if (written.includes('==== START logs')) return { path, text: written };
  const { text, wrapping, line = 1 } = unwrap(withLineFeeds(written));
  const report = (code: PasteCode, at: number, detail = ''): void =>
    void problems.push({ path, line: at, message: hints[code].replace('{{detail}}', detail), hint: { code, detail } });
  if (wrapping) report(wrapping, line);
  for (const { text: own, firstLine } of splitDocuments(text))
    if (ARRAY.test(own) && OBJECT_FIELD.test(own)) report('array', firstLine);
  const [dash] = text.matchAll(DASHES);
  if (dash) report('dash', text.slice(0, dash.index).split('\n').length, dash[0]);
  if (/\S\r+---\r+[^\r\n]/.test(written))
    problems.push({ path, message: `Kubeglass used the CR characters in ${path} as line ends. ${CR_NOTE}` });
  return { path, text: text.replace(DASHES, '---') };
}

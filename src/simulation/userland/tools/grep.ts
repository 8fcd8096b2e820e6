import type { Process } from '../../engine/index.ts';
import { matches } from '../shell/pattern.ts';
import { baseName, isDirectory } from '../shell/world.ts';
import { reject } from './arguments.ts';
import type { ToolCall } from './call.ts';
import { matcherOf } from './grep-pattern.ts';
import { Search, settingsOf } from './grep-search.ts';
import { type Options, optionsOf } from './options.ts';
import { linesOf, sources } from './sources.ts';

/** How many symbolic links `-R` follows in one path. */
const MAX_LINKS = 2;

/** Exits with 1 when nothing was found. Source: grep(1). */
export function* grep(call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'ABCemf');
  const hasOperand = options.last('e', 'f') === undefined;
  if (hasOperand && rest.length === 0)
    return (call.err('Usage: grep [-HhnlLoqvsrRiwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... } [FILE]...\n'), 2);
  const lists = options.all('f').map(([, name]) => name);
  const listed = lists.length > 0 ? sources(call, lists) : { inputs: [], failed: false };
  if (listed.failed) return 2;
  const written = hasOperand ? [rest[0]] : options.all('e').map(([, text]) => text);
  const matcher = matcherOf(
    call,
    [...written.flatMap((text) => text.split('\n')), ...(yield* linesOf(listed.inputs))],
    options,
  );
  if (!matcher) return (call.err('grep: Unmatched ( or [ in the pattern\n'), 2);
  if (!/^(binary|text|without-match)$/.test(options.get('binary-files') ?? 'text'))
    reject(call, 'unknown binary-files type');
  const settings = settingsOf(call, options, matcher);
  const given = rest.slice(Number(hasOperand));
  const files = filesOf(call, options, given);
  if (files.length === 0) return 1;
  const { inputs, failed } = sources(options.has('s') ? quiet(call) : call, files);
  const namesAll = options.last('r', 'R') !== undefined && files[0] !== given[0];
  const isNamed = (options.last('H', 'h') ?? (given.length > 1 || namesAll ? 'H' : 'h')) === 'H';
  let found = false;
  for (const { name, input } of inputs) {
    const label = name === '-' ? (options.get('label') ?? '(standard input)') : name;
    const search: Search = new Search(call, settings, label, isNamed, found);
    for (let line; !search.isOver && (line = yield* input.line()) !== undefined;) search.take(line);
    search.end();
    found ||= search.count > 0;
  }
  if (found && options.has('q')) return 0;
  return failed ? 2 : Number(!found);
}

const quiet = (call: ToolCall): ToolCall => Object.assign(Object.create(call) as ToolCall, { err: () => {} });

function filesOf(call: ToolCall, options: Options, given: readonly string[]): string[] {
  const isDeep = options.has('r') || options.has('R');
  const fits = (name: string, glob: string): boolean =>
    matches(baseName(name), glob.replace(/\/$/, '')) || name === glob;
  const filters = options.all('include', 'exclude');
  const isIncluded = (name: string): boolean => {
    const last = filters.filter(([, glob]) => fits(name, glob)).at(-1);
    return last ? last[0] === 'include' : filters[0]?.[0] !== 'include';
  };
  const visit = (name: string, linksLeft: number): string[] => {
    const path = call.path(name);
    if (!isDeep || !isDirectory(call.files, path)) return isIncluded(name) ? [name] : [];
    if (name !== '.' && options.all('exclude-dir').some(([, glob]) => fits(name, glob))) return [];
    return call.files.list(path)!.flatMap((one) => {
      const left = linksLeft - Number(call.files.linkOf?.(`${path}/${one}`) !== undefined);
      return left < 0 ? [] : visit(`${name.replace(/\/$/, '')}/${one}`, left);
    });
  };
  const links = options.has('R') ? MAX_LINKS : 0;
  if (given.length > 0) return given.flatMap((name) => visit(name, links));
  return isDeep ? visit('.', links).map((name) => name.slice(2)) : ['-'];
}

// Names the first mistake in a manifest. It tries likely corrections, and reports the one that the schema accepts.
import { lineStart, positionAt, type Range } from '../../../../yaml/index.ts';
import { nearest } from '../../../../protocol/validation/nearest.ts';
import { editedLines } from './edited-lines.ts';
import { keysIn, type FieldPath, type FieldsAt, type Flaw, type Key } from './field-check.ts';

interface Edit extends Range {
  readonly insert: string;
}

type Slip = 'spelling' | 'indentMore' | 'indentLess' | 'tab' | 'space' | 'dash' | 'colon';

export interface Mistake extends Range {
  readonly reason:
    | Flaw
    | Slip
    | 'syntax'
    | 'elsewhere'
    | 'repeated'
    | 'required'
    | 'unsupported'
    | 'immutable'
    | 'invalid'
    | 'base64'
    | 'kind'
    | 'refused';
  readonly params: {
    readonly name?: string;
    readonly parent?: string;
    readonly detail?: string;
    readonly count?: number;
  };
  /** Corrects it. The offsets are in the text before any of the edits. */
  readonly fix?: readonly Edit[] | undefined;
}

/** Each correction that is tried parses the text again, so a longer text gets only the parser's position. */
const MAX_LINES = 400;
/** A parser notices a mistake up to this many lines after it. */
const LINES_BACK = 4;
const UNCLOSED = /[:-] +("[^"]*|'[^']*|\[[^\]]*|\{[^}]*)$/;
const SHIFTS = [1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 14, 16].flatMap((spaces) => [spaces, -spaces]);

const SLIPS: readonly (readonly [Slip, RegExp, (found: string) => string])[] = [
  ['tab', /^ *[\t\u00a0]\s*/, (found) => found.replaceAll('\t', '  ').replaceAll('\u00a0', ' ')],
  ['dash', /(?<=^ *)-(?=[a-zA-Z])/, () => '- '],
  ['space', /(?<=(?:^[ -]*|[{,] *)[\w./-]+):(?=\S)/, () => ': '],
  ['colon', /(?<=^[ -]*[a-zA-Z][\w./-]*)(?: *[=;] *| +(?![ :])|$)/, () => ': '],
];

export const corrected = (text: string, edits: readonly Edit[]): string =>
  edits.reduceRight((rest, { from, to, insert }) => rest.slice(0, from) + insert + rest.slice(to), text);

interface Line extends Range {
  readonly text: string;
  readonly indent: number;
  readonly isEdited: boolean;
}

function linesOf(text: string, original: string): Line[] {
  const edited = editedLines(text, original);
  return [...text.matchAll(/^.*$/gm)]
    .map(({ 0: line, index: from }, at) => ({
      from,
      to: from + line.length,
      text: line,
      indent: line.search(/\S/),
      isEdited: edited[at]!,
    }))
    .filter((line) => /^\s*[^\s#]/.test(line.text));
}

/** What might be wrong with the first of these lines, the likeliest first. */
function guessesFor(lines: readonly Line[]): Mistake[] {
  const { from, to, text, indent } = lines[0]!;
  const [range, name] = [{ from: from + indent, to }, /\w[\w./-]*/.exec(text)?.[0] ?? text.trim()];
  const slips = SLIPS.flatMap(([reason, pattern, replacement]) => {
    const editIn = (line: Line): Edit | [] => {
      const found = pattern.exec(line.text);
      const start = line.from + (found?.index ?? 0);
      return found ? { from: start, to: start + found[0].length, insert: replacement(found[0]) } : [];
    };
    // The same slip is often on the next lines too.
    const fixes = [lines.slice(0, 1), lines.filter(({ isEdited }) => isEdited)].map((some) => some.flatMap(editIn));
    return pattern.test(text) ? fixes.map((fix) => ({ ...range, reason, params: { name }, fix })) : [];
  });
  const countWhile = (holds: (line: Line) => boolean): number =>
    (lines.findIndex((line, at) => at > 0 && !holds(line)) + 1 || lines.length + 1) - 1;
  const isInside = (line: Line): boolean => line.indent > indent || line.text.startsWith(`${' '.repeat(indent)}- `);
  const counts = new Set([
    countWhile(isInside),
    1,
    countWhile((line) => isInside(line) || (line.isEdited && line.indent === indent)),
  ]);
  const shifts = SHIFTS.filter((by) => indent + by >= 0)
    .sort((one, other) => ((indent + one) % 2) - ((indent + other) % 2))
    .flatMap((by) =>
      [...counts].map((count): Mistake => ({
        ...range,
        reason: by > 0 ? 'indentMore' : 'indentLess',
        params: { name, count: Math.abs(by) },
        fix: lines
          .slice(0, count)
          .map((line) => ({ from: line.from, to: line.from + line.indent, insert: ' '.repeat(line.indent + by) })),
      })),
    );
  return [...slips, ...shifts];
}

const nameOf = ({ kind, path }: FieldPath): string => path.at(-1) ?? kind;

const isMisplaced = (flaw: Flaw | undefined): boolean => flaw === 'unknown' || flaw === 'duplicate';

/** Lower is better. An error that the parser meets later is progress, but worse than any valid YAML. */
const scoreOf = (text: string, keys: readonly Key[] | number): number =>
  typeof keys === 'number'
    ? 4 * MAX_LINES - positionAt(text, keys).line
    : keys.reduce((sum, { flaw }) => sum + (isMisplaced(flaw) ? 2 : flaw ? 1 : 0), 0);

/** The correction of one of the `suspects` that leaves the fewest mistakes, if it's an improvement. */
async function bestGuess(
  text: string,
  lines: readonly Line[],
  suspects: readonly Line[],
  fieldsAt: FieldsAt,
): Promise<Mistake | undefined> {
  const before = await keysIn(text, fieldsAt);
  let best: { score: number; mistake?: Mistake } = { score: scoreOf(text, before) };
  for (const guess of suspects.flatMap((line) => guessesFor(lines.slice(lines.indexOf(line))))) {
    const tried = corrected(text, guess.fix!);
    const keys = await keysIn(tried, fieldsAt);
    const [score, isShift] = [scoreOf(tried, keys), guess.reason.startsWith('indent')];
    if (score >= best.score) continue;
    const start = lineStart(text, positionAt(text, guess.from).line);
    const key =
      typeof keys === 'number' ? undefined : keys.find(({ from, name }) => from >= start && name === guess.params.name);
    // Any key is valid among labels, which doesn't mean that it belongs there.
    if (isShift && (!key || (typeof before !== 'number' && (!key.isField || isMisplaced(key.flaw))))) continue;
    best = { score, mistake: { ...guess, params: { ...guess.params, ...(key && { parent: nameOf(key.parent) }) } } };
    if (score === 0) break;
  }
  return best.mistake;
}

/** Where a field is valid: one level below its parent, or in another part of the same object. */
async function homeOf({ name, parent }: Key, keys: readonly Key[], fieldsAt: FieldsAt): Promise<string | undefined> {
  const below = (await fieldsAt(parent)).map((field) => ({ ...parent, path: [...parent.path, field.name] }));
  for (const places of [keys.map((key) => key.parent).filter(({ kind }) => kind === parent.kind), below]) {
    const homes = new Set<string>();
    for (const place of places)
      if ((await fieldsAt(place)).some((field) => field.name === name))
        homes.add(places === below ? nameOf(place) : place.path.join('.') || place.kind);
    if (homes.size > 0) return [...homes].map((home) => `\`${home}\``).join(', ');
  }
  return undefined;
}

/** The first mistake of syntax, spelling, indentation or type. Lines that `original` has are suspected last. */
export async function mistakeIn(text: string, original: string, fieldsAt: FieldsAt): Promise<Mistake | undefined> {
  const keys = await keysIn(text, fieldsAt);
  const key = typeof keys === 'number' ? undefined : keys.find(({ flaw }) => flaw);
  const offset = typeof keys === 'number' ? keys : key?.from;
  if (offset === undefined) return undefined;
  const lines = linesOf(text, original);
  const at = Math.max(
    0,
    lines.findLastIndex(({ from }) => from <= offset),
  );
  const near = lines
    .slice(Math.max(0, at - LINES_BACK), at + 1)
    .reverse()
    .concat(lines[at + 1] ?? []);
  const edited = near.filter(({ isEdited }) => isEdited);
  const suspects = [...new Set([...edited, ...near.slice(0, 1)])];
  const guess =
    lines.length > MAX_LINES || key?.flaw === 'duplicate'
      ? undefined
      : await bestGuess(text, lines, suspects, fieldsAt);
  if (!key && guess?.reason.startsWith('indent')) {
    // Lining a field up is no help where it can't be at all.
    const next = await mistakeIn(corrected(text, guess.fix!), original, fieldsAt);
    if ((next?.reason === 'elsewhere' || next?.reason === 'unknown') && next.params.name === guess.params.name)
      return { ...next, from: guess.from, to: guess.to };
  }
  if (guess) return guess;
  if (!key || typeof keys === 'number') {
    const {
      from = 0,
      indent = 0,
      to = 0,
    } = lines.find((line) => line.isEdited && UNCLOSED.test(line.text)) ?? suspects[0] ?? {};
    return { from: from + indent, to, reason: 'syntax', params: {} };
  }
  const { from, to, name } = key;
  const params = { name, parent: nameOf(key.parent) };
  if (key.flaw !== 'unknown') return { from, to, reason: key.flaw!, params };
  if (key.parent.path.includes(name)) return { from, to, reason: 'repeated', params };
  const names = (await fieldsAt(key.parent)).map((field) => field.name);
  const longer = names.filter((one) => name.length > 3 && one.toLowerCase().startsWith(name.toLowerCase()));
  const insert = nearest(name, names) ?? (longer.length === 1 ? longer[0] : undefined);
  if (insert) return { from, to, reason: 'spelling', params: { name, detail: insert }, fix: [{ from, to, insert }] };
  const detail = await homeOf(key, keys, fieldsAt);
  return detail
    ? { from, to, reason: 'elsewhere', params: { ...params, detail } }
    : { from, to, reason: 'unknown', params };
}

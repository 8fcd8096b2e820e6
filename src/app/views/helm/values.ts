// Chooses the values that the view follows, and turns them into text that is safe to draw.
import { oneLine } from '../drawing/values.ts';
import { chartDefaults, isSame, valueIn, type Revision } from './releases.ts';
import { covers, isUnused, lineUsing, pathsIn, tracesOf, type Use } from './trace.ts';

export type Source = 'defaults' | 'values';

/** A part of a line. With a `source`, it has that source's color. */
export interface Piece {
  readonly text: string;
  readonly source?: Source | undefined;
}

export interface TracedLine {
  readonly file: string;
  readonly template: readonly Piece[];
  readonly rendered: readonly Piece[] | undefined;
}

export interface TracedValue {
  readonly path: string;
  readonly byDefault: string | undefined;
  readonly given: string | undefined;
  /** What the previous revision was given, if this one wasn't given anything. */
  readonly dropped: string | undefined;
  readonly isUnused: boolean;
  /** Values on the same line share this object. */
  readonly line: TracedLine | undefined;
}

export interface Chain {
  /** The changed values first, then the other overridden ones, then defaults. */
  readonly values: readonly TracedValue[];
  /** How many values each source has in all. */
  readonly totals: Readonly<Record<Source, number>>;
  /** Each revision's values for the paths that best tell the revisions apart. */
  readonly summaries: ReadonlyMap<number, readonly (Piece & { readonly path: string })[]>;
}

const MASK = '••••';
/** Untouched defaults fill the list up to the first number. */
const [USUAL_VALUES, MAX_VALUES] = [5, 40];
const SUMMARY_VALUES = 2;

const sourceOf = ({ given }: Revision, read: string): Source =>
  [...given.keys()].some((path) => covers(read, path)) ? 'values' : 'defaults';

/** Lists and whole files can hold credentials under any name, so their content is left out. */
function textOf(value: unknown, isHidden: boolean): string | undefined {
  if (value === undefined) return undefined;
  if (Array.isArray(value)) return value.length > 0 ? '[…]' : '[]';
  if (value === '' || value === null) return JSON.stringify(value);
  if (isHidden) return MASK;
  return typeof value !== 'string' ? JSON.stringify(value) : value.includes('\n') ? '| …' : oneLine(value);
}

function lineOf(use: Use, revision: Revision, hidden: ReadonlySet<string>): TracedLine {
  const sources = use.parts.map((part) => {
    const all = pathsIn(part).map((path) => sourceOf(revision, path));
    return all.includes('values') ? 'values' : all[0];
  });
  const isHidden = (read: string): boolean =>
    Array.isArray(valueIn(revision, read)) || [...hidden].some((path) => covers(read, path));
  const isMasked = use.isPrivate || use.paths.some(isHidden) || /:\/\/.*:.*@/.test(use.rendered?.join('') ?? '');
  const pieces = (parts: readonly string[]): Piece[] =>
    parts.map((text, at) => ({ text, source: sources[at] })).filter(({ text }) => text !== '');
  const key = /^[^:]*: */.exec(use.parts[0]!)?.[0] ?? '';
  if (!isMasked) return { file: use.file, template: pieces(use.parts), rendered: use.rendered && pieces(use.rendered) };
  return {
    file: use.file,
    template: pieces(use.parts.map((part, at) => (at % 2 ? part : at === 0 ? key : part && '…'))),
    rendered: use.rendered && [{ text: key }, { text: MASK, source: sources.find(Boolean) }],
  };
}

/** An upgrade starts from the last revision that succeeded. */
const previousOf = ({ number }: Revision, history: readonly Revision[]): Revision | undefined =>
  history.findLast((one) => one.number < number && one.status !== 'failed');

function rankedPaths(revision: Revision, history: readonly Revision[]): string[] {
  const previous = previousOf(revision, history) ?? revision;
  const isChanged = (path: string): boolean => !isSame(valueIn(revision, path), valueIn(previous, path));
  const given = [...revision.given.keys(), ...previous.given.keys()];
  const defaults = [...revision.defaults.keys()];
  const first = new Set([...given.filter(isChanged), ...given, ...defaults.filter(isChanged)]);
  const others = [
    ...history.flatMap((one) => [...one.given.keys()]),
    ...tracesOf(revision).uses.flatMap(({ paths }) => paths),
    ...defaults,
  ].filter((path) => revision.defaults.has(path));
  return [...new Set([...first, ...others])].slice(0, Math.min(MAX_VALUES, Math.max(USUAL_VALUES, first.size)));
}

export function chainOf(revision: Revision, history: readonly Revision[]): Chain {
  const hidden = new Set([revision, ...history].flatMap((one) => [...tracesOf(one).hidden]));
  const defaults = chartDefaults(revision, history);
  const previous = previousOf(revision, history);
  const lines = new Map<Use, TracedLine>();
  const values = rankedPaths(revision, history).map((path): TracedValue => {
    const use = lineUsing(revision, path);
    if (use && !lines.has(use)) lines.set(use, lineOf(use, revision, hidden));
    const [byDefault, given, before] = [defaults, revision.given, previous?.given].map((all) =>
      textOf(all?.get(path), hidden.has(path)),
    );
    const dropped = given === undefined && !isUnused(revision, path) ? before : undefined;
    return { path, byDefault, given, dropped, isUnused: isUnused(revision, path), line: use && lines.get(use) };
  });
  const summaryOf = (one: Revision) =>
    rankedPaths(one, history)
      .filter((path) => !isUnused(one, path))
      .slice(0, SUMMARY_VALUES)
      .sort()
      .map((path) => ({
        path,
        text: textOf(valueIn(one, path), hidden.has(path)) ?? '–',
        source: sourceOf(one, path),
      }));
  return {
    values,
    totals: { defaults: defaults.size, values: revision.given.size },
    summaries: new Map(history.map((one) => [one.number, summaryOf(one)])),
  };
}

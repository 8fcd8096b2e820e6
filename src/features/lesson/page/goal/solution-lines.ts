import { diff } from '@codemirror/merge';
import { depthOf } from '../../../../app/panels/editor/folded-blocks.ts';

export interface SolutionLine {
  readonly text: string;
  readonly sign: '+' | '-' | ' ';
}

function comparedLines(before: readonly string[], after: readonly string[]): SolutionLine[] {
  // `diff` compares characters, so each distinct line becomes one.
  const known = [...new Set([...before, ...after])];
  const coded = (lines: readonly string[]): string => String.fromCharCode(...lines.map((line) => known.indexOf(line)));
  const all = after.map((text): SolutionLine => ({ text, sign: ' ' }));
  for (const { fromA, toA, fromB, toB } of diff(coded(before), coded(after)).toReversed()) {
    const removed = before.slice(fromA, toA).map((text) => ({ text, sign: '-' as const }));
    const added = after.slice(fromB, toB).map((text) => ({ text, sign: '+' as const }));
    all.splice(fromB, toB - fromB, ...removed, ...added);
  }
  return all;
}

/** The lines that a solution adds and removes, under their `kind` and the fields that contain them. `⋯` marks a gap. */
export function solutionLines(original: string, text: string): SolutionLine[] {
  let [depth, hasChange] = [-1, false];
  const isShown = (line: SolutionLine): boolean => {
    const shown = line.sign !== ' ' || depthOf(line) < depth || (hasChange && line.text.startsWith('kind:'));
    if (shown) [depth, hasChange] = [depthOf(line), line.text !== '---'];
    return shown;
  };
  const all = comparedLines(original.trimEnd().split('\n'), text.split('\n'));
  const shown = new Set(all.toReversed().filter(isShown));
  // The line above a change says where it goes.
  for (const [at, line] of all.entries()) {
    const next = all[at + 1];
    if (next?.sign === '+' && depthOf(line) === depthOf(next)) shown.add(line);
  }
  const lines = all.flatMap((line, at): SolutionLine[] => {
    if (!shown.has(line)) return [];
    const hasGap = line.sign === ' ' && line.text !== '---' && at + 1 < all.length && !shown.has(all[at + 1]!);
    return [hasGap ? { ...line, text: `${line.text} ⋯` } : line];
  });
  return lines[0]?.text === '---' ? lines.slice(1) : lines;
}

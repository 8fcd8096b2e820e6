import { diffArrays } from 'diff';
import { depthOf } from '../../../../app/panels/editor/folded-blocks.ts';

export interface SolutionLine {
  readonly text: string;
  readonly sign: '+' | '-' | ' ';
}

const comparedLines = (before: string[], after: string[]): SolutionLine[] =>
  diffArrays(before, after).flatMap(({ value, added, removed }) =>
    value.map((text): SolutionLine => ({ text, sign: added ? '+' : removed ? '-' : ' ' })),
  );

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

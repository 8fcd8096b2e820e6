import { diff } from '@codemirror/merge';
import { depthOf } from '../../../../app/panels/folded-blocks.ts';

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

/** The lines that a solution adds and removes, under their object's `kind` and the fields that contain them. */
export function solutionLines(original: string, text: string): SolutionLine[] {
  let [depth, hasChange] = [-1, false];
  const isShown = (line: SolutionLine): boolean => {
    const shown = line.sign !== ' ' || depthOf(line) < depth || (hasChange && line.text.startsWith('kind:'));
    if (shown) [depth, hasChange] = [depthOf(line), line.text !== '---'];
    return shown;
  };
  const lines = comparedLines(original.trimEnd().split('\n'), text.split('\n'))
    .toReversed()
    .filter(isShown)
    .toReversed();
  return lines[0]?.text === '---' ? lines.slice(1) : lines;
}

import { depthOf } from '../../../../app/panels/editor/folded-blocks.ts';
import { type LineEdit, lineEdits } from '../../../../simulation/apimachinery/unified-diff.ts';

/** The lines that a solution adds and removes, under their `kind` and the fields that contain them. `⋯` marks a gap. */
export function solutionLines(original: string, text: string): LineEdit[] {
  let [depth, hasChange] = [-1, false];
  const isShown = (line: LineEdit): boolean => {
    const shown = line.sign !== ' ' || depthOf(line) < depth || (hasChange && line.text.startsWith('kind:'));
    if (shown) [depth, hasChange] = [depthOf(line), line.text !== '---'];
    return shown;
  };
  const all = lineEdits(original.trimEnd().split('\n'), text.split('\n'));
  const shown = new Set(all.toReversed().filter(isShown));
  // The line above a change says where it goes.
  for (const [at, line] of all.entries()) {
    const next = all[at + 1];
    if (next?.sign === '+' && depthOf(line) === depthOf(next)) shown.add(line);
  }
  const lines = all.flatMap((line, at): LineEdit[] => {
    if (!shown.has(line)) return [];
    const hasGap = line.sign === ' ' && line.text !== '---' && at + 1 < all.length && !shown.has(all[at + 1]!);
    return [hasGap ? { ...line, text: `${line.text} ⋯` } : line];
  });
  return lines[0]?.text === '---' ? lines.slice(1) : lines;
}

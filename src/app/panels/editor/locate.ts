import type { ManifestProblem } from '../../../protocol/index.ts';
import {
  lineStart,
  parseYaml,
  positionAt,
  type Range,
  rangeOf,
  splitDocuments,
  stepsOf,
  YamlError,
} from '../../../yaml/index.ts';

/** A problem's position: offsets for the editor, and a 1-based line and column for display. */
export interface PlacedProblem {
  readonly message: string;
  readonly from: number;
  readonly to: number;
  readonly line: number | undefined;
  readonly column: number | undefined;
}

/** Locates each problem by its line, or else by its field. A problem with neither applies to the whole text. */
export const locate = (text: string, problems: readonly ManifestProblem[]): PlacedProblem[] =>
  problems.map((problem) => {
    if (problem.line !== undefined) return atLine(text, problem);
    const range = problem.field === undefined ? undefined : rangeIn(text, problem.document, problem.field);
    if (!range) return { message: problem.message, from: 0, to: 0, line: undefined, column: undefined };
    return { message: problem.message, ...range, ...positionAt(text, range.from) };
  });

function atLine(text: string, { message, line, column }: ManifestProblem): PlacedProblem {
  const rows = text.split('\n');
  const index = Math.min(Math.max(1, line!), rows.length) - 1;
  const start = rows.slice(0, index).reduce((sum, row) => sum + row.length + 1, 0);
  const from = start + Math.min(rows[index]!.length, Math.max(0, (column ?? 1) - 1));
  return { message, from, to: start + rows[index]!.length, line, column };
}

/** Returns the range of a field, or of its nearest existing parent, in one YAML document. */
function rangeIn(text: string, index: number, field: string): Range | undefined {
  const document = splitDocuments(text)[index];
  if (document === undefined) return undefined;
  try {
    const root = parseYaml(document.text);
    if (root === undefined) return undefined;
    const { from, to } = rangeOf(root, stepsOf(field));
    const before = lineStart(text, document.firstLine);
    return { from: before + from, to: before + to };
  } catch (error) {
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}

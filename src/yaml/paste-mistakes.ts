import type { DocumentText } from './documents.ts';

const INDENTED_WITH_NO_BREAK_SPACE = /^[ -]*(?:[\w./-]+:)?\u00a0/;
const FENCE = /^\s*```/;
const NO_BREAK_SPACE = 'has a no-break space (U+00A0), which YAML treats as text. Replace it with a regular space.';

/** Mistakes that come from copying YAML and that the parser's error doesn't name. */
const causes: readonly (readonly [RegExp, string])[] = [
  [FENCE, 'is a Markdown code fence (```), which is not YAML. Delete it.'],
  [/^[ -]*\t\s*[^\s#]/, 'is indented with a tab, which YAML does not allow. Use spaces.'],
  [INDENTED_WITH_NO_BREAK_SPACE, NO_BREAK_SPACE],
];

/** `cause` continues a sentence that starts with the line. */
export interface PasteMistake {
  readonly line: number;
  readonly cause: string;
}

/**
 * Returns the pasting mistake that explains an error at a line, if there is one. A no-break space or a code fence can
 * cause an error many lines away.
 */
export function pasteMistakeAt({ text, firstLine }: DocumentText, errorLine: number): PasteMistake | undefined {
  const lines = text.split('\n');
  const at = errorLine - firstLine;
  const distant = lines.findIndex((line) => INDENTED_WITH_NO_BREAK_SPACE.test(line) || line.startsWith('```'));
  for (const index of [at, at - 1, distant]) {
    const cause = causes.find(([pattern]) => pattern.test(lines[index] ?? ''));
    if (cause && !isQuotedFence(lines, index)) return { line: firstLine + index, cause: cause[1] };
  }
  return undefined;
}

/** Whether a line is a code fence inside a `|` or `>` text, where that is allowed. */
function isQuotedFence(lines: readonly string[], index: number): boolean {
  const indentOf = (line: string): number => line.search(/[^ ]/);
  const parent = lines
    .slice(0, index)
    .findLast((line) => line.trim() !== '' && indentOf(line) < indentOf(lines[index]!));
  return / [|>][+-]?\s*$/.test(parent ?? '') && FENCE.test(lines[index]!);
}

/** Indentation with no-break spaces is often valid YAML, in which the spaces become part of a key. */
export function noBreakKeyIn({ text, firstLine }: DocumentText, value: unknown): PasteMistake | undefined {
  const key = text.includes('\u00a0') ? keyWithNoBreakSpace(value) : undefined;
  const index = key === undefined ? -1 : text.split('\n').findIndex((line) => line.includes(key));
  return index < 0 ? undefined : { line: firstLine + index, cause: NO_BREAK_SPACE };
}

function keyWithNoBreakSpace(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  for (const [key, child] of Object.entries(value)) {
    const found = /^-?\u00a0/.test(key) ? key : keyWithNoBreakSpace(child);
    if (found !== undefined) return found;
  }
  return undefined;
}

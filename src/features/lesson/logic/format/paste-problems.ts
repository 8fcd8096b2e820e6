import { MAX_FILE_BYTES } from './images.ts';
import type { Parsed, LessonProblem, ProblemCode } from './problems.ts';

const MAX_REPORTED = 5;
/** These follow from a heading, a fence or front matter that wasn't recognized. */
const CONSEQUENCES: readonly LessonProblem['reason'][] = ['noFrontMatter', 'noSteps', 'strayBlock'];

type Part = 'start' | 'front' | 'text' | 'step' | 'code';

const IN_YAML = /^[ -]*(?:[\w./-]+:)?\u00a0/;
const mistakes: Readonly<Record<Part, readonly (readonly [RegExp, ProblemCode])[]>> = {
  start: [
    [/^\s*```/, 'strayFence'],
    [/^(?:\u00a0|---\u00a0)/, 'noBreakSpace'],
  ],
  front: [
    [/^```/, 'strayFence'],
    [IN_YAML, 'noBreakSpace'],
  ],
  text: [
    [/^(?:#{1,6}\u00a0|\u00a0\s*(?:##|```))/, 'noBreakSpace'],
    [/^ *\t\s*(?:## |```yaml step)/, 'markdownTab'],
  ],
  step: [[IN_YAML, 'noBreakSpace']],
  code: [],
};

function partAfter(part: Part, line: string): Part {
  const isFence = /^ {0,3}```/.test(line);
  if (part === 'start') return line.trim() === '---' ? 'front' : part;
  if (part === 'front') return line.trim() === '---' ? 'text' : part;
  if (part !== 'text') return isFence ? 'text' : part;
  return isFence ? (/\bstep\s*$/.test(line) ? 'step' : 'code') : part;
}

function pasteProblems(source: string): LessonProblem[] {
  const problems: LessonProblem[] = [];
  let part: Part = 'start';
  for (const [index, line] of source.split(/\r\n?|\n/).entries()) {
    const [, mistake] = mistakes[part].find(([pattern]) => pattern.test(line)) ?? [];
    const reason = part !== 'code' && line.includes('\x1b[') ? 'colorCodes' : mistake;
    if (reason) problems.push({ line: index + 1, field: '', reason });
    part = partAfter(part, line);
    // Only the first line with text can be what hides the front matter.
    if (part === 'start' && !reason && line.trim() !== '') break;
  }
  return problems.slice(0, MAX_REPORTED);
}

/** If a file was refused, also names the characters that came from copying it and that the author can't see. */
export function withPasteProblems<T>(source: string, result: Parsed<T>): Parsed<T> {
  const pasted = result.ok || source.length > MAX_FILE_BYTES ? [] : pasteProblems(source);
  if (result.ok || pasted.length === 0) return result;
  const others = result.problems.filter(
    ({ line, reason }) => !CONSEQUENCES.includes(reason) && !pasted.some((one) => one.line === line),
  );
  return { ok: false, problems: [...pasted, ...others].toSorted((a, b) => a.line - b.line) };
}

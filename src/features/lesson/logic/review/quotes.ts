import type { LessonProblem } from '../format/problems.ts';
import { findingAt, say, type Finding } from './finding.ts';

/** Reads a changed copy of the file, and returns its problems. */
export type Reread = (lines: readonly string[]) => readonly LessonProblem[];

/** Text with one of these may not be text for YAML. */
const SPECIAL = /:( |$)|^[`{[@%*&!|>'"]|^(true|false|null|[\d.]+)$/i;
const FLOW_MAPPING = /^\{\s*\w+:/;

function quoted(value: string): string {
  const text = /^'.*'$/.test(value) ? value.slice(1, -1) : value;
  return text.includes("'") ? JSON.stringify(text) : `'${text}'`;
}

/** The line with the value of its field in quotes, and with its whole list item in quotes. */
function quotings(line: string, wantsText: boolean): string[] {
  const field = /^(\s*(?:- +)*[\w.-]+: +)(.+)$/.exec(line.trimEnd());
  // Quotes would also hide a misspelled field, so `- name: value` is only text where nothing else is allowed.
  const item = field && !wantsText ? undefined : /^(\s*(?:- +)+)(.+)$/.exec(line.trimEnd());
  return [field, item].flatMap((match) =>
    match && SPECIAL.test(match[2]!) && !FLOW_MAPPING.test(match[2]!) ? match[1]! + quoted(match[2]!) : [],
  );
}

/** The text in `{…}` or `[…]` that a comma or a special character has cut short, with quotes around it. */
function flowQuotings(line: string): string[] {
  const values = [...line.matchAll(/(?<=[{,] *\w+: +)[^\s'"{[].*?(?=, *\w+: |\}\s*$)/g)];
  const inFields = values.map(
    ({ 0: value, index }) => line.slice(0, index) + quoted(value) + line.slice(index + value.length),
  );
  const inList = /^(.*: +\[)(.*[`:].*)\]\s*$/.exec(line);
  return [...inFields, ...(inList && !/^[{'"]/.test(inList[2]!) ? [`${inList[1]}${quoted(inList[2]!)}]`] : [])];
}

/**
 * Finds out whether a problem goes away when some text on its line is put in quotes. A YAML parser may notice the
 * mistake a line or two late, so those lines are tried too.
 */
export function missingQuotes(problem: LessonProblem, lines: readonly string[], reread: Reread): Finding | undefined {
  const { line, reason, field } = problem;
  const isSyntax = reason === 'yaml';
  const wantsText = typeof reason === 'object' && reason.code === 'text';
  if (!isSyntax && reason !== 'unknownField' && reason !== 'required' && typeof reason !== 'object') return undefined;
  for (const at of isSyntax ? [line, line - 1, line - 2] : [line]) {
    const text = lines[at - 1] ?? '';
    if (text.length > 2_000) continue;
    const remains = (other: LessonProblem): boolean =>
      (other.line >= at && other.line <= line) || (!isSyntax && (other.reason === 'yaml' || other.field === field));
    const fix = [...quotings(text, wantsText || isSyntax), ...flowQuotings(text)]
      .find((fixed) => !reread(lines.with(at - 1, fixed)).some(remains))
      ?.trim();
    if (fix !== undefined)
      return findingAt(
        at,
        '',
        say(
          `YAML misreads this text; put it in quotes: ${fix}`,
          `YAML이 잘못 읽는 텍스트입니다. 따옴표로 감싸세요: ${fix}`,
        ),
      );
  }
  return undefined;
}

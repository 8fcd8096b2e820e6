// What only authors need: the real cause of each problem, and mistakes that reading a lesson tolerates.
import { splitFile } from '../format/file.ts';
import { splitImages } from '../format/images.ts';
import { sectionsOf } from '../format/markdown.ts';
import type { Parsed, LessonProblem } from '../format/problems.ts';
import { bodyWarnings, untaggedSteps, type ImageSources } from './body.ts';
import type { Finding, Wording } from './finding.ts';
import { missingQuotes } from './quotes.ts';
import { misspelling } from './spelling.ts';
import { outlineMistake } from './structure.ts';

/** Explaining a problem reads the file again, and the first problems often cause the rest. */
const MAX_EXPLAINED = 10;
const LOST_BLOCK: readonly LessonProblem['reason'][] = ['openFence', 'unknownFence', 'strayBlock'];
/** A step block that is missing causes these in other steps. */
const CONSEQUENCES: readonly LessonProblem['reason'][] = ['unknownStep', 'unknownValue', 'unrevealed', 'mismatch'];

interface ReviewOptions extends Partial<ImageSources> {
  /** Reads a lesson or a translation. */
  readonly read: (source: string) => Parsed<unknown>;
  /** The message for a problem that has no better explanation. */
  readonly describe: (problem: LessonProblem) => Wording;
}

/** The findings about a file that don't need it to be played, by line. */
export function reviewFile(source: string, { read, describe, images, refused }: ReviewOptions): Finding[] {
  const problemsIn = (text: string): readonly LessonProblem[] => {
    const result = read(text);
    return result.ok ? [] : result.problems;
  };
  const lines = splitImages(source).text.split(/\r\n?|\n/);
  const file = splitFile(source, []);
  const sections = file ? sectionsOf(file.body, file.bodyLine, []) : [];
  const problems = problemsIn(source);
  const outline = outlineMistake(lines, sections, problems);
  if (outline) return [outline];
  const untagged = untaggedSteps(sections);
  const lacksBlock = untagged.length > 0 || problems.some(({ reason }) => LOST_BLOCK.includes(reason));
  const isConsequence = ({ reason }: LessonProblem): boolean =>
    lacksBlock
      ? CONSEQUENCES.includes(reason)
      : reason === 'unrevealed' && problems.some(({ field }) => field === 'reveal');
  const explain = (problem: LessonProblem): Finding | undefined =>
    misspelling(problem, lines) ?? missingQuotes(problem, lines, (changed) => problemsIn(changed.join('\n')));
  return [
    ...untagged,
    ...problems
      .filter((problem) => !isConsequence(problem))
      .map((problem, at) => (at < MAX_EXPLAINED && explain(problem)) || { line: problem.line, ...describe(problem) }),
    ...bodyWarnings(sections, lines, { images: { ...images, ...file?.images }, refused }),
  ].toSorted((a, b) => a.line - b.line);
}

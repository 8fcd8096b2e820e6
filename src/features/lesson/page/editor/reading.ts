import type { LessonProblem } from '../../logic/format/problems.ts';
import type { Lesson, LessonText } from '../../logic/lesson.ts';
import { readLesson } from '../../logic/read.ts';
import { readTranslation } from '../../logic/translate.ts';
import type { FileName, LessonFiles } from './drafts.ts';

export interface FileProblem extends LessonProblem {
  readonly file: FileName;
}

export interface Reading {
  /** Present if the original is valid, even if its translation isn't. */
  readonly lesson?: Lesson;
  readonly translated?: LessonText;
  readonly problems: readonly FileProblem[];
}

const inFile = (file: FileName, problems: readonly LessonProblem[]) =>
  problems.map((problem) => ({ ...problem, file }));

/** Reads a lesson, and then its translation, which can only be checked against a valid original. */
export function readFiles({ source, translation }: LessonFiles): Reading {
  const original = readLesson(source);
  if (!original.ok) return { problems: inFile('source', original.problems) };
  const lesson = original.value;
  if (translation.trim() === '') return { lesson, problems: [] };
  const translated = readTranslation(translation, lesson);
  return translated.ok
    ? { lesson, translated: translated.value, problems: [] }
    : { lesson, problems: inFile('translation', translated.problems) };
}

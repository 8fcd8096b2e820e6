import { exams, findEntry, loadLesson, sourcesOf } from '../../lesson/page/index.ts';
import { choiceOf, examHomework } from '../logic/exam-homework.ts';
import type { Original } from './original.ts';

async function loadExam(id: string): Promise<Original> {
  const { source, translation = '' } = (await sourcesOf(id))!;
  return { files: { source, translation }, lesson: (await loadLesson(id))! };
}

/** Rejects if a download fails. */
export const loadExams = (): Promise<Original[]> => Promise.all(exams.map(({ id }) => loadExam(id)));

/** Whether the original says that it's a built-in lesson, or made of the exams' tasks. It may have been edited. */
export const seemsBuiltIn = (original: Original): boolean => !!(findEntry(original.lesson.id) ?? choiceOf(original));

/** The text that such an original has if it wasn't edited. Rejects if a download fails. */
export async function builtInSource(original: Original): Promise<string | undefined> {
  const choice = choiceOf(original);
  return (choice ? examHomework(await loadExams(), choice) : await sourcesOf(original.lesson.id))?.source;
}

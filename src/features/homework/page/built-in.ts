import { useEffect, useState } from 'react';
import type { LessonFiles } from '../../lesson/page/editor/index.ts';
import { earlierSource, exams, findEntry, loadLesson, sourcesOf } from '../../lesson/page/index.ts';
import { choiceOf, examHomework } from '../logic/exam-homework.ts';
import type { Original } from './original.ts';

async function loadBuiltIn(id: string): Promise<Original> {
  const { source, translation = '' } = (await sourcesOf(id))!;
  return { files: { source, translation }, lesson: (await loadLesson(id))! };
}

/** Rejects if a download fails. */
export const loadExams = (): Promise<Original[]> => Promise.all(exams.map(({ id }) => loadBuiltIn(id)));

/** A built-in lesson's files in this revision, if Kubeglass has them. Rejects if a download fails. */
export async function builtInVersion(id: string, revision: string): Promise<LessonFiles | undefined> {
  const current = findEntry(id) && (await loadBuiltIn(id));
  if (current?.lesson.revision === revision) return current.files;
  const source = await earlierSource(id, revision);
  return source === undefined ? undefined : { source, translation: '' };
}

/** Whether the original says that it's a built-in lesson, or made of the exams' tasks. It may have been edited. */
const seemsBuiltIn = (original: Original): boolean => !!(findEntry(original.lesson.id) ?? choiceOf(original));

async function isUnedited(original: Original): Promise<boolean> {
  const { source, translation } = original.files;
  const choice = choiceOf(original);
  const builtIn = choice ? examHomework(await loadExams(), choice) : await sourcesOf(original.lesson.id);
  return source === builtIn?.source && ['', builtIn.translation].includes(translation);
}

/** Whether all of the original's text, apart from its title, comes with Kubeglass. Undefined while that is looked up. */
export function useIsBuiltIn(original: Original | undefined): boolean | undefined {
  const [known, setKnown] = useState<{ readonly original: Original; readonly isBuiltIn: boolean }>();
  const candidate = original && seemsBuiltIn(original) ? original : undefined;
  useEffect(() => {
    if (!candidate) return undefined;
    let isCurrent = true;
    const show = (isBuiltIn: boolean): void => void (isCurrent && setKnown({ original: candidate, isBuiltIn }));
    isUnedited(candidate).then(show, () => show(false));
    return () => void (isCurrent = false);
  }, [candidate]);
  return !candidate ? false : known?.original === candidate ? known.isBuiltIn : undefined;
}

import { useEffect, useState } from 'react';
import type { LessonFiles } from '../../lesson/page/editor/index.ts';
import { earlierSource, exams, findEntry, loadLesson, sourcesOf } from '../../lesson/page/index.ts';
import { choiceOf, examHomework } from '../logic/exam-homework.ts';
import type { Original } from './assigned.ts';

/** Rejects if a download fails. */
export async function loadBuiltIn(id: string): Promise<Original> {
  const { source, translation = '' } = (await sourcesOf(id))!;
  return { files: { source, translation }, lesson: (await loadLesson(id))! };
}

/** Rejects if a download fails. */
export const loadExams = (): Promise<Original[]> => Promise.all(exams.map(({ id }) => loadBuiltIn(id)));

/** A built-in lesson's files in the revision that `referenceOf` names, if Kubeglass has them. Rejects if a download fails. */
export async function builtInVersion(reference: string): Promise<LessonFiles | undefined> {
  const [id = '', revision = ''] = reference.split('.');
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

/** For each lesson, whether all of its text, apart from its title, comes with Kubeglass. Undefined while that is looked up. */
export function useAreBuiltIn(lessons: readonly Original[]): readonly boolean[] | undefined {
  const [known, setKnown] = useState<{ readonly lessons: readonly Original[]; readonly areBuiltIn: boolean[] }>();
  useEffect(() => {
    let isCurrent = true;
    const lookups = lessons.map(async (one) => seemsBuiltIn(one) && isUnedited(one).catch(() => false));
    void Promise.all(lookups).then((areBuiltIn) => isCurrent && setKnown({ lessons, areBuiltIn }));
    return () => void (isCurrent = false);
  }, [lessons]);
  return known?.lessons === lessons ? known.areBuiltIn : undefined;
}

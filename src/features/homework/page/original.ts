import { createStore } from 'zustand/vanilla';
import type { LoadedLesson } from '../../lesson/page/course/load.ts';
import { keep, kept } from '../../../app/state/index.ts';
import type { LessonFiles } from '../../lesson/page/editor/drafts.ts';
import { readFiles, type FileProblem } from '../../lesson/page/editor/reading.ts';

/** The lesson that the teacher hands out and grades with. It never comes from a hand-in or a homework link. */
export interface Original {
  readonly files: LessonFiles;
  readonly lesson: LoadedLesson;
}

const KEY = 'kubeglass.homework.original';

/** Returns the first problem if the lesson or its translation has mistakes. */
export function readOriginal(files: LessonFiles): Original | FileProblem {
  const { lesson, translated, problems } = readFiles(files);
  return problems[0] ?? { files, lesson: { ...lesson!, key: lesson!.id, translation: translated } };
}

function storedOriginal(): Original | undefined {
  try {
    const read = readOriginal(JSON.parse(kept(KEY) ?? '') as LessonFiles);
    return 'lesson' in read ? read : undefined;
  } catch {
    return undefined;
  }
}

/** The teacher's latest choice. The browser remembers it, because grading happens days after handing out. */
export const original = createStore<Original | undefined>()(storedOriginal);

/** Makes a lesson the original, or returns its first problem and changes nothing. */
export function chooseOriginal({ source, translation }: LessonFiles): FileProblem | undefined {
  const read = readOriginal({ source, translation });
  if (!('lesson' in read)) return read;
  keep(KEY, JSON.stringify(read.files));
  original.setState(read, true);
  return undefined;
}

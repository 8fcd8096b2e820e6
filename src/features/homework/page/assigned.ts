import { translate, type Language } from '../../../app/i18n/index.ts';
import { type FileProblem, type LessonFiles, readFiles } from '../../lesson/page/editor/index.ts';
import { HOUR, type LoadedLesson, textIn } from '../../lesson/page/index.ts';
import { type HomeworkFiles, misfitIn } from '../logic/homework-file.ts';

/** A lesson with the texts that it was read from. */
export interface Original {
  readonly files: LessonFiles;
  readonly lesson: LoadedLesson;
}

/** What a teacher assigns: one lesson, or a set of several. Only a set has a title, which may be empty. */
export interface Assigned {
  readonly title: string;
  readonly lessons: readonly Original[];
}

export const isSet = ({ lessons }: Assigned): boolean => lessons.length > 1;

export const lessonsOf = (assigned: Assigned | undefined): LoadedLesson[] =>
  assigned?.lessons.map(({ lesson }) => lesson) ?? [];

/** Returns the first problem if the lesson or its translation has mistakes. */
export function readOriginal({ source, translation }: LessonFiles): Original | FileProblem {
  const files = { source, translation };
  const { lesson, translated, problems } = readFiles(files);
  return problems[0] ?? { files, lesson: { ...lesson!, key: lesson!.id, translation: translated } };
}

/** Returns undefined if there are no files, if a lesson has mistakes, or if the lessons can't form a set. */
export function readAssigned(files: HomeworkFiles | undefined): Assigned | undefined {
  const lessons = files?.lessons.map(readOriginal);
  if (!lessons?.every((read) => 'lesson' in read)) return undefined;
  const assigned = { title: files!.title, lessons };
  return misfitIn(lessonsOf(assigned)) ? undefined : assigned;
}

export const filesOf = ({ title, lessons }: Assigned): HomeworkFiles => ({
  title,
  lessons: lessons.map(({ files }) => files),
});

/** The teacher's title, or else one from the lessons, in the reader's language. */
export function titleOf(assigned: Assigned, language: Language): string {
  const [first, ...others] = lessonsOf(assigned);
  const { title } = textIn(first!, language);
  if (!isSet(assigned)) return title;
  const isHour =
    lessonsOf(assigned)
      .map(({ id }) => id)
      .join() === HOUR.join();
  const t = translate('homework', language);
  return (
    assigned.title.trim() ||
    (isHour ? translate('hour', language)('title') : t('set.untitled', { title, count: others.length }))
  );
}

/** A file's name without its extension, from titles and names: `Rolling-updates-Ana`. */
export const fileNameOf = (...parts: readonly string[]): string =>
  parts.flatMap((part) => part.slice(0, 60).match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join('-') || 'homework';

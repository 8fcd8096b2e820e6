import { isScenario } from '../../logic/answer.ts';
import { lessonFor } from '../../logic/student.ts';
import type { Lesson, LessonText } from '../../logic/lesson.ts';
import { store, type Language } from '../../../../app/state/index.ts';
import { findEntry, koreanPathOf } from './catalog.ts';
import { findOwnLesson, type OwnLesson } from './own-lessons.ts';
import { contributions } from '../../../../app/feature-api/index.ts';
import { lazyModule } from '../../../../app/ui/lazy.tsx';
import type { Assignment } from '../contributions.ts';

export interface LoadedLesson extends Lesson {
  /** The ID of a built-in lesson, or the key of an own one. */
  readonly key: string;
  readonly translation: LessonText | undefined;
  /** The name of the student whose homework this is. */
  readonly student?: string | undefined;
  readonly assignment?: Assignment | undefined;
}

/** The key of the lecture on the architecture. It's built in, but isn't part of the course. */
export const LECTURE = 'lecture';
/** The key of the questions that end a class, which are built in like the lecture. */
export const RECAP = 'recap';

const files = import.meta.glob(['../../../../../lessons/**/*.md', '../../../../../answers/scenarios/*.md'], {
  query: '?lesson',
  import: 'default',
}) as Readonly<Record<string, () => Promise<string>>>;
const pathOf = (key: string): string => `../../../../../${isScenario(key) ? 'answers/scenarios' : 'lessons'}/${key}.md`;

/** Whether `#lesson=KEY` names something: a lesson of the catalog, or an answer's scenario. */
export const isLinkable = (key: string): boolean => (isScenario(key) ? pathOf(key) in files : !!findEntry(key));

/** Whether a key is that of a built-in practice exam, such as `exam-cka`. */
export const isExam = (key: string): boolean => /^exam-[a-z0-9-]+$/.test(key) && pathOf(key) in files;

const loaded = new Map<string, LoadedLesson>();

/** The lesson's text in a language, or else in the language that it was written in. */
export const textIn = ({ text, translation }: LoadedLesson, language: Language): LessonText =>
  translation?.language === language ? translation : text;

const reader = lazyModule(() => Promise.all([import('../../logic/read.ts'), import('../../logic/translate.ts')]), {
  skipsText: true,
});

async function findAssignment(key: string): Promise<Assignment | undefined> {
  return (await Promise.all(contributions('findAssignment').map((find) => find(key)))).find(Boolean);
}

/** The files of a lesson. Rejects if a download fails. */
export async function sourcesOf(key: string): Promise<OwnLesson | Assignment | undefined> {
  const hasFile = key === LECTURE || key === RECAP || isExam(key) || isLinkable(key);
  const path = findEntry(key)?.path ?? (hasFile ? pathOf(key) : undefined);
  if (path === undefined) return findOwnLesson(key) ?? findAssignment(key);
  const [source, translation] = await Promise.all([files[path]!(), files[koreanPathOf(path)]?.()]);
  return { source, translation };
}

/** Resolves to undefined if there is no valid lesson with this key. Rejects if a download fails. */
export async function loadLesson(key: string): Promise<LoadedLesson | undefined> {
  if (loaded.has(key)) return loaded.get(key);
  const [sources, [{ readLesson }, { readTranslation }]] = await Promise.all([sourcesOf(key), reader.load()]);
  if (!sources || loaded.has(key)) return loaded.get(key);
  const lesson = readLesson(sources.source);
  if (!lesson.ok) return undefined;
  const translation =
    sources.translation === undefined ? undefined : readTranslation(sources.translation, lesson.value);
  const assignment = 'student' in sources ? sources : undefined;
  const student = assignment?.student;
  const own = student === undefined ? lesson.value : lessonFor(lesson.value, student);
  loaded.set(key, { ...own, key, student, assignment, translation: translation?.ok ? translation.value : undefined });
  return loaded.get(key);
}

/** The lesson, if it has been loaded before. */
export const loadedLesson = (key: string): LoadedLesson | undefined => loaded.get(key);

/** Loads a lesson that the user is likely to open, and prepares its cluster. */
export function prefetchLesson(key: string): void {
  // Opening the lesson reports a failed download.
  loadLesson(key).then(
    (lesson) => lesson && store().prefetch(lesson.session),
    () => undefined,
  );
}

// Makes the lessons among the teacher's files the original.
import { translate } from '../../../app/i18n/index.ts';
import type { ReadFiles } from '../../../app/panels/files/read-files.ts';
import { isLessonText } from '../../../protocol/teaching/lesson-text.ts';
import { isTranslation, splitFile, splitImages } from '../../lesson/logic/index.ts';
import { withImageFiles } from '../../lesson/page/editor/index.ts';
import { isSetFile, MAX_LESSONS, misfitIn, readHomeworkFile } from '../logic/homework-file.ts';
import { type Assigned, lessonsOf, type Original, readAssigned, readOriginal } from './assigned.ts';
import { assign, original } from './original.ts';

export type TextFile = ReadFiles['files'][number];

export const isLesson = ({ text }: TextFile): boolean => isLessonText(text) || isSetFile(text);

const idOf = ({ text }: TextFile): unknown => (splitFile(text, [])?.data as { id?: unknown } | undefined)?.id;

function translates({ text }: TextFile): boolean {
  const file = splitFile(text, []);
  return file !== undefined && isTranslation(file);
}

/** One lesson, a set's file, or several lessons as a set in the order of their paths. Returns an error if they aren't. */
async function assignedIn(
  originals: readonly TextFile[],
  translations: readonly TextFile[],
  images: readonly File[],
): Promise<Assigned | string> {
  const t = translate('homework');
  const set = originals.find(({ text }) => isSetFile(text));
  if (originals.length > (set ? 1 : MAX_LESSONS)) return t('lesson.several');
  if (set) return readAssigned(readHomeworkFile(set.text)) ?? t('lesson.damagedSet', { file: set.path });
  const lessons: Original[] = [];
  for (const file of originals) {
    const translation = translations.find((one) => originals.length === 1 || idOf(one) === idOf(file));
    const read = readOriginal(
      await withImageFiles({ source: file.text, translation: translation?.text ?? '' }, images),
    );
    if ('lesson' in read) lessons.push(read);
    else
      return t('lesson.invalid', { file: (read.file === 'translation' ? translation! : file).path, line: read.line });
  }
  const all = lessonsOf({ title: '', lessons });
  const misfit = misfitIn(all);
  return misfit
    ? t(misfit.graded ? 'lesson.gradedInSet' : 'lesson.repeatedInSet', { file: originals[all.indexOf(misfit)]!.path })
    : { title: '', lessons };
}

/** Returns an error, or '' if there is none. */
export async function takeLessons(
  files: readonly TextFile[],
  images: readonly File[],
  isAmongHandIns: boolean,
): Promise<string> {
  const t = translate('homework');
  const originals = files
    .filter((file) => !translates(file) && files.find(({ text }) => text === file.text) === file)
    .sort((a, b) => a.path.localeCompare(b.path, undefined, { numeric: true }));
  if (originals.length === 0) return files.length === 0 ? '' : t('lesson.onlyTranslation');
  // A student may have sent a lesson file, which must not join or replace the teacher's unnoticed.
  const chosen =
    isAmongHandIns && original.getState()?.lessons.map(({ files: { source } }) => splitImages(source).text);
  if (chosen) {
    const sourcesIn = ({ text }: TextFile) => readHomeworkFile(text)?.lessons.map(({ source }) => source) ?? [text];
    const other = originals.find((file) =>
      sourcesIn(file).some((source) => !chosen.includes(splitImages(source).text)),
    );
    const set = originals.find(({ text }) => isSetFile(text));
    if (other) return t('lesson.notReplaced', { file: other.path });
    return set ? t('lesson.notHandIn', { file: set.path }) : '';
  }
  if (isAmongHandIns && originals.length > 1) return t('lesson.several');
  const assigned = await assignedIn(originals, files.filter(translates), images);
  return typeof assigned === 'string' ? assigned : (assign(assigned), '');
}

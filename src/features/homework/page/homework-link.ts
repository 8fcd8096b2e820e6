// `#homework=` is a list with commas: an optional title, and then each lesson's reference or packed text.
import { decoded } from '../../../app/state/session/link-request.ts';
import { filesInLink, type LessonFiles, lessonLink } from '../../lesson/page/editor/index.ts';
import { type HomeworkFiles, MAX_LESSONS, MAX_TITLE_LENGTH } from '../logic/homework-file.ts';
import { builtInVersion } from './built-in.ts';

const PREFIX = '#homework=';
const TITLE = 'title:';

/** The URL fragment of homework. A lesson that is given by its reference must be built in. */
export const homeworkLink = (title: string, lessons: readonly (LessonFiles | string)[]): string =>
  PREFIX +
  [
    // Half of a surrogate pair can't be encoded.
    ...(title.trim() === '' ? [] : [TITLE + encodeURIComponent(title.trim().replace(/\p{Cs}/gu, ''))]),
    ...lessons.map((lesson) => (typeof lesson === 'string' ? lesson : lessonLink(lesson, ''))),
  ].join();

/**
 * Resolves to undefined if the link is damaged, or names a version of a lesson that this Kubeglass doesn't have. Rejects
 * if a download fails.
 */
export async function filesInHomeworkLink(hash: string): Promise<HomeworkFiles | undefined> {
  // Some mail programs encode the punctuation.
  const value = hash.slice(PREFIX.length);
  const parts = (value.includes(',') ? value : value.replace(/%2C/gi, ',').replace(/%3A/i, ':')).split(',');
  const title = parts[0]!.startsWith(TITLE) ? decoded(parts.shift()!.slice(TITLE.length)) : '';
  if (parts.length === 0 || parts.length > MAX_LESSONS) return undefined;
  const lessons = await Promise.all(
    parts.map(async (part) => (part.includes('.') ? builtInVersion(part) : filesInLink(part))),
  );
  return lessons.every((files) => !!files) ? { title: title.slice(0, MAX_TITLE_LENGTH), lessons } : undefined;
}

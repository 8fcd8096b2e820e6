import * as z from 'zod/mini';
import { list, take, text } from '../../../protocol/validation/schema.ts';
import type { Lesson } from '../../lesson/logic/index.ts';

// docs/FORMATS.md describes each field.

export const MAX_LESSONS = 100;
export const MAX_TITLE_LENGTH = 80;

/** The texts of one lesson, or of a set of several. Without a title, homework is named after its lessons. */
export interface HomeworkFiles {
  readonly title: string;
  readonly lessons: readonly { readonly source: string; readonly translation: string }[];
}

const files = z.object({ source: z.string(), translation: z.string() });
const set = z.object({ title: text(MAX_TITLE_LENGTH), lessons: list(files, MAX_LESSONS).check(z.minLength(1)) });

/** The file that students get instead of a link. A set's file is also its original. */
export const homeworkFileText = ({ title, lessons }: HomeworkFiles): string =>
  JSON.stringify(
    lessons.length > 1
      ? { kubeglass: 'homework-set', version: 1, title, lessons }
      : { kubeglass: 'homework', version: 1, source: lessons[0]!.source, translation: lessons[0]!.translation },
  );

export const isSetFile = (content: string): boolean => /^\s*\{\s*"kubeglass":\s*"homework-set"/.test(content);

/** Returns undefined if the file is damaged, or has another version of the format. */
export function readHomeworkFile(content: string): HomeworkFiles | undefined {
  try {
    const data = JSON.parse(content) as { readonly version?: unknown };
    const read = take(set, isSetFile(content) ? data : { title: '', lessons: [data] }, '');
    return data.version === 1 && read.ok ? read.value : undefined;
  } catch {
    return undefined;
  }
}

/** The first lesson that a set can't have: a graded one, which has its own points and time limit, or a repeated ID. */
export const misfitIn = <T extends Lesson>(lessons: readonly T[]): T | undefined =>
  lessons.find(
    ({ id, graded }, at) => (graded && lessons.length > 1) || lessons.findIndex((one) => one.id === id) < at,
  );

/** Names one version of a lesson, as in `pod-dies.a0o7zj`. */
export const referenceOf = ({ id, revision }: Pick<Lesson, 'id' | 'revision'>): string => `${id}.${revision}`;

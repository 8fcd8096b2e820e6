import type { LessonFiles } from '../../lesson/page/editor/index.ts';

/** The file that students get instead of a link. It has the same contents. */
export const homeworkFileText = ({ source, translation }: LessonFiles): string =>
  JSON.stringify({ kubeglass: 'homework', version: 1, source, translation });

/** Returns undefined if the file is damaged, or has another version of the format. */
export function readHomeworkFile(text: string): LessonFiles | undefined {
  try {
    const { version, source, translation } = JSON.parse(text) as Record<string, unknown>;
    const isValid = version === 1 && typeof source === 'string' && typeof translation === 'string';
    return isValid ? { source, translation } : undefined;
  } catch {
    return undefined;
  }
}

import { MAX_FILE_BYTES, splitImages } from '../../logic/format/images.ts';
import { packText, unpackText } from '../../../../protocol/text/packed-text.ts';
import type { LessonFiles } from './drafts.ts';

const PREFIX = '#md=';
/** Separates the lesson from its translation. */
const SEPARATOR = '\0';

/** The URL fragment that contains a lesson. */
export function lessonLink({ source, translation }: LessonFiles, prefix: string = PREFIX): string {
  const files = translation.trim() === '' ? [source] : [source, translation];
  // Markdown also reads a NUL as the replacement character.
  return prefix + packText(files.map((text) => text.replaceAll(SEPARATOR, '\uFFFD')).join(SEPARATOR));
}

/** What a lesson's link contains, for the check for Secrets and imported values. */
export const linkedText = ({ source, translation }: LessonFiles): string =>
  `${splitImages(source).text}\n${splitImages(translation).text}`;

/** The lesson in the value of `#md=`. Returns undefined if it is damaged, or larger than two files can be. */
export function filesInLink(code: string): LessonFiles | undefined {
  const [source, translation = ''] = unpackText(code, 2 * MAX_FILE_BYTES + 1)?.split(SEPARATOR, 2) ?? [];
  return source === undefined ? undefined : { source, translation };
}

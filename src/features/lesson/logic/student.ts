import { withoutOutcomes } from '../../../protocol/sessions/outcomes.ts';
import { fnv1a32 } from '../../../simulation/apimachinery/hash.ts';
import type { Lesson } from './lesson.ts';

/** In UTF-16 code units, like the `maxLength` of an input. */
export const MAX_NAME_LENGTH = 80;

/**
 * A student's name as it is stored and shown: composed (NFC), on one line, and without control characters or invisible
 * ones that change the direction of text. It is empty if nothing else was given.
 */
export const cleanName = (name: string): string =>
  name
    .replace(/\s/g, ' ')
    .replace(/(?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Cs}]/gu, '')
    .normalize('NFC')
    .replace(/ +/g, ' ')
    .trim();

/** The lesson with a student's own cluster: their name is part of its seed, so generated names differ between them. */
export function lessonFor<T extends Lesson>(lesson: T, name: string): T {
  const session = withoutOutcomes(lesson.session);
  const seed = `${session.seed.slice(0, 200)} for ${fnv1a32(cleanName(name)).toString(36)}`;
  return { ...lesson, session: { ...session, seed } };
}

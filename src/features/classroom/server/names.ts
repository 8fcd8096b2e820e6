import { MAX_STUDENT_NAME } from '../../../protocol/index.ts';
import { STUDENT_PREFIX } from '../../../simulation/cluster/api.ts';

/** Control and formatting characters, except the joiners that Persian, Indic scripts and emoji need. */
const INVISIBLE = /(?![\u200c\u200d])[\p{C}\u115f\u1160\u3164\uffa0]/gu;
const MAX_SLUG = 24;

/** A name as it is shown, or undefined if it's too long or has no letter or digit. */
export function cleanName(given: string): string | undefined {
  const name = given.replace(/\s/g, ' ').replace(INVISIBLE, '').replace(/ +/g, ' ').trim().normalize('NFC');
  return name.length <= MAX_STUDENT_NAME && /[\p{L}\p{N}]/u.test(name) ? name : undefined;
}

const comparable = (name: string): string =>
  name
    .normalize('NFKC')
    .replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, '')
    .toLowerCase();

/** Ignores case, spaces and character width. */
export const isSameName = (one: string, other: string): boolean => comparable(one) === comparable(other);

/** A namespace name such as `student-jose`. A name without Latin letters gets a number. */
export function idFor(name: string, isTaken: (id: string) => boolean): string {
  const latin = name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  const slug = (latin.match(/[a-z\d]+/g) ?? []).join('-').slice(0, MAX_SLUG).replace(/-$/, '');
  for (let count = 1; ; count++) {
    const id = STUDENT_PREFIX + (slug === '' ? count : count === 1 ? slug : `${slug}-${count}`);
    if (!isTaken(id)) return id;
  }
}

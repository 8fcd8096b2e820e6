/** A student's namespace or user, also as part of a key or a message. */
const STUDENTS = /(?<![\w-])student-[a-z\d-]+/g;

export const isOthers = (text: string, own: string): boolean => text.match(STUDENTS)?.some((id) => id !== own) ?? false;

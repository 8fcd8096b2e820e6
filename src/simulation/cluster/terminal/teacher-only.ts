import { instant } from '../../userland/tools/call.ts';

/** Replaces a program that a student may not run. */
export const teacherOnly = instant(({ words, err }) => {
  err(`${words[0]}: only the teacher can use this in a class, because it affects the whole cluster\n`);
  return 1;
});

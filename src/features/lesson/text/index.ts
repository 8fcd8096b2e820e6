import { textBundle } from '../../../app/i18n/index.ts';
import type * as curriculum from './en/curriculum.ts';
import type * as fieldHelp from './en/field-help.ts';
import type * as goal from './en/goal.ts';
import type * as graded from './en/graded.ts';
import type * as initial from './en/initial.ts';
import type * as lazy from './en/lazy.ts';
import type * as lessonEditor from './en/lesson-editor.ts';
import type * as taskTests from './en/task-tests.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    lesson: typeof initial &
      typeof lazy &
      typeof lessonEditor &
      typeof taskTests &
      typeof graded &
      typeof curriculum &
      typeof goal &
      typeof fieldHelp;
  }
}

export const texts = {
  initial: textBundle(
    () => import('./en/initial.ts'),
    () => import('./ko/initial.ts'),
  ),
  lazy: textBundle(
    () => import('./en/lazy.ts'),
    () => import('./ko/lazy.ts'),
  ),
};

export const taskTestsTexts = textBundle(
  () => import('./en/task-tests.ts'),
  () => import('./ko/task-tests.ts'),
);

export const goalTexts = textBundle(
  () => import('./en/goal.ts'),
  () => import('./ko/goal.ts'),
);

export const fieldHelpTexts = textBundle(
  () => import('./en/field-help.ts'),
  () => import('./ko/field-help.ts'),
);

export const gradedTexts = textBundle(
  () => import('./en/graded.ts'),
  () => import('./ko/graded.ts'),
);

export const curriculumTexts = textBundle(
  () => import('./en/curriculum.ts'),
  () => import('./ko/curriculum.ts'),
);

export const editorTexts = textBundle(
  () => import('./en/lesson-editor.ts'),
  () => import('./ko/lesson-editor.ts'),
);

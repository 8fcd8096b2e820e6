import { textBundle } from '../../../app/i18n/index.ts';
import type * as lazy from './en/lazy.ts';
import type * as homework from './en/homework.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    homework: typeof lazy & typeof homework;
  }
}

export const texts = {
  lazy: textBundle(
    () => import('./en/lazy.ts'),
    () => import('./ko/lazy.ts'),
  ),
};

export const homeworkTexts = textBundle(
  () => import('./en/homework.ts'),
  () => import('./ko/homework.ts'),
);

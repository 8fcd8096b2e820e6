import { textBundle } from '../../../app/i18n/index.ts';
import type * as initial from './en/initial.ts';
import type * as lazy from './en/lazy.ts';
import type * as handout from './en/handout.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    slides: typeof initial & typeof lazy & typeof handout;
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

export const handoutTexts = textBundle(
  () => import('./en/handout.ts'),
  () => import('./ko/handout.ts'),
);

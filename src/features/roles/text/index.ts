import { textBundle } from '../../../app/i18n/index.ts';
import type * as board from './en/board.ts';
import type * as initial from './en/initial.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    roles: typeof initial & typeof board;
  }
}

export const texts = {
  initial: textBundle(
    () => import('./en/initial.ts'),
    () => import('./ko/initial.ts'),
  ),
};

export const boardTexts = textBundle(
  () => import('./en/board.ts'),
  () => import('./ko/board.ts'),
);

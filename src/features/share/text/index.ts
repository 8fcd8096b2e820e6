import { textBundle } from '../../../app/i18n/index.ts';
import type * as initial from './en/initial.ts';
import type * as lazy from './en/lazy.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    share: typeof initial & typeof lazy;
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

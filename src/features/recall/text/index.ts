import { textBundle } from '../../../app/i18n/index.ts';
import type * as lazy from './en/lazy.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    recall: typeof lazy;
  }
}

export const texts = {
  lazy: textBundle(
    () => import('./en/lazy.ts'),
    () => import('./ko/lazy.ts'),
  ),
};

import { textBundle } from '../../../app/i18n/index.ts';
import type * as english from './en.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    experiments: typeof english;
  }
}

export const texts = textBundle(
  () => import('./en.ts'),
  () => import('./ko.ts'),
);

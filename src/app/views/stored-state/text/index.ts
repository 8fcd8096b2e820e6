import { textBundle } from '../../../i18n/index.ts';
import type * as english from './en.ts';

declare module '../../../i18n/texts.ts' {
  interface TextOwners {
    dataView: typeof english;
  }
}

export const dataViewTexts = textBundle(
  () => import('./en.ts'),
  () => import('./ko.ts'),
);

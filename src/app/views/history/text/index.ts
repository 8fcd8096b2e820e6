import { textBundle } from '../../../i18n/index.ts';
import type * as en from './en.ts';

declare module '../../../i18n/texts.ts' {
  interface TextOwners {
    history: typeof en;
  }
}

export const historyTexts = textBundle(
  () => import('./en.ts'),
  () => import('./ko.ts'),
);

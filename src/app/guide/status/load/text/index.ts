import { textBundle } from '../../../../i18n/index.ts';
import type * as en from './en.ts';

declare module '../../../../i18n/texts.ts' {
  interface TextOwners {
    load: typeof en;
  }
}

export const loadStatusTexts = textBundle(
  () => import('./en.ts'),
  () => import('./ko.ts'),
);

import { textBundle } from '../../../../i18n/index.ts';
import type * as en from './en.ts';

declare module '../../../../i18n/texts.ts' {
  interface TextOwners {
    diagnosis: typeof en;
  }
}

export const diagnosisTexts = textBundle(
  () => import('./en.ts'),
  () => import('./ko.ts'),
);

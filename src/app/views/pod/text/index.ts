import { textBundle } from '../../../i18n/index.ts';
import type * as en from './en.ts';

declare module '../../../i18n/texts.ts' {
  interface TextOwners {
    podView: typeof en;
  }
}

export const podTexts = textBundle(
  () => import('./en.ts'),
  () => import('./ko.ts'),
);

import { textBundle } from '../../../i18n/index.ts';
import type * as english from './en.ts';

declare module '../../../i18n/texts.ts' {
  interface TextOwners {
    nodeView: typeof english;
  }
}

export const nodeTexts = textBundle(
  () => import('./en.ts'),
  () => import('./ko.ts'),
);

import { textBundle } from '../../../app/i18n/index.ts';
import type * as initial from './en/initial.ts';
import type * as importing from './en/importing.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    import: typeof initial & typeof importing;
  }
}

export const texts = {
  initial: textBundle(
    () => import('./en/initial.ts'),
    () => import('./ko/initial.ts'),
  ),
};

export const importTexts = textBundle(
  () => import('./en/importing.ts'),
  () => import('./ko/importing.ts'),
);

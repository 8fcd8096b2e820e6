import { textBundle } from '../../../app/i18n/index.ts';
import type * as lazy from './en/lazy.ts';
import type * as drill from './en/drill.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    drill: typeof lazy & typeof drill;
  }
}

export const texts = {
  lazy: textBundle(
    () => import('./en/lazy.ts'),
    () => import('./ko/lazy.ts'),
  ),
};

export const drillTexts = textBundle(
  () => import('./en/drill.ts'),
  () => import('./ko/drill.ts'),
);

import { textBundle } from '../../../app/i18n/index.ts';
import type * as order from './en/order.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    teach: typeof order;
  }
}

export const orderTexts = textBundle(
  () => import('./en/order.ts'),
  () => import('./ko/order.ts'),
);

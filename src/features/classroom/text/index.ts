import { textBundle } from '../../../app/i18n/index.ts';
import type * as classroom from './en/classroom.ts';
import type * as poll from './en/poll.ts';
import type * as shops from './en/shops.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    classroom: typeof classroom & typeof poll & typeof shops;
  }
}

export const classroomTexts = textBundle(
  () => import('./en/classroom.ts'),
  () => import('./ko/classroom.ts'),
);

export const pollTexts = textBundle(
  () => import('./en/poll.ts'),
  () => import('./ko/poll.ts'),
);

export const shopTexts = textBundle(
  () => import('./en/shops.ts'),
  () => import('./ko/shops.ts'),
);

import { textBundle } from '../../../app/i18n/index.ts';
import type * as classroom from './en/classroom.ts';
import type * as poll from './en/poll.ts';
import type * as shops from './en/shops.ts';
import type * as teach from './en/teach.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    classroom: typeof classroom & typeof poll & typeof shops & typeof teach;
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

export const teachTexts = textBundle(
  () => import('./en/teach.ts'),
  () => import('./ko/teach.ts'),
);

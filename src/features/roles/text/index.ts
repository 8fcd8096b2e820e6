import { textBundle } from '../../../app/i18n/index.ts';
import type * as roles from './en/roles.ts';
import type * as initial from './en/initial.ts';

declare module '../../../app/i18n/texts.ts' {
  interface TextOwners {
    roles: typeof initial & typeof roles;
  }
}

export const texts = {
  initial: textBundle(
    () => import('./en/initial.ts'),
    () => import('./ko/initial.ts'),
  ),
};

export const roleTexts = textBundle(
  () => import('./en/roles.ts'),
  () => import('./ko/roles.ts'),
);

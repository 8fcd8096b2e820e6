import type { Translation } from '../../../../app/i18n/translation.ts';
import type { storyMenu as english } from '../en/initial.ts';

export const storyMenu: Translation<typeof english> = {
  steps: '단계별로 보기',
};

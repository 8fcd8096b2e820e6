import type { Translation } from '../../../../app/i18n/translation.ts';
import type { storyMenu as english } from '../en/initial.ts';

export const storyMenu: Translation<typeof english> = {
  pod: '파드가 생성되는 9단계 보기',
  steps: '단계별로 보기',
};

import type { Translation } from '../../../../app/i18n/translation.ts';
import type { slidesMenu as english } from '../en/initial.ts';

export const slidesMenu: Translation<typeof english> = {
  tab: '슬라이드',
  present: '발표',
  notes: '발표자 노트',
  make: '슬라이드 만들기',
};

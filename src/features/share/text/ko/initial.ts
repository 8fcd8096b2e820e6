import type { Translation } from '../../../../app/i18n/translation.ts';
import type { shareMenu as english } from '../en/initial.ts';

export const shareMenu: Translation<typeof english> = {
  share: '공유',
  ending: '이 실행 공유',
  palette: '이 세션 공유',
};

import type { Translation } from '../../../../app/i18n/translation.ts';
import type { homeworkMenu as english } from '../en/lazy.ts';

export const homeworkMenu: Translation<typeof english> = {
  tabs: { handOut: '배포', grade: '채점' },
  handOut: '숙제 배포',
  grade: '숙제 채점',
  fromEditor: '숙제로 배포',
};

import type { Translation } from '../../../../app/i18n/translation.ts';
import type { homeworkMenu as english } from '../en/lazy.ts';

export const homeworkMenu: Translation<typeof english> = {
  homework: '숙제',
  about: '레슨이나 모의고사 문제를 보내고, 제출물을 브라우저에서 채점합니다.',
  tabs: { handOut: '배포', grade: '채점' },
  handOut: '숙제 배포',
  grade: '숙제 채점',
  fromEditor: '숙제로 배포',
};

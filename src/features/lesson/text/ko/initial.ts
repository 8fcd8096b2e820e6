import type { Translation } from '../../../../app/i18n/translation.ts';
import type { lessonMenu as english } from '../en/initial.ts';

export const lessonMenu: Translation<typeof english> = {
  quickTour: '빠르게 둘러보기',
  tour: '둘러보기 시작',
  course: '코스 시작하기',
  continueCourse: '코스 이어서 하기',
  outage: '실제 장애 사례 재현',
  capstone: '종합 실습 레슨',
};

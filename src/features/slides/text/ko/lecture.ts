import type { lecture as english } from '../en/lecture.ts';
import type { Translation } from '../../../../app/i18n/translation.ts';

export const lecture: Translation<typeof english> = {
  open: '강의 열기',
  about: '예측 문제와 발표자 노트가 있는 쿠버네티스 아키텍처 강의입니다.',
};

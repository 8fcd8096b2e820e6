import type { Translation } from '../../../../app/i18n/translation.ts';
import type { teachSlides as english } from '../en/teach.ts';

export const teachSlides: Translation<typeof english> = {
  title: '다른 슬라이드',
  about: '어떤 레슨이든 클러스터를 조작할 수 있는 슬라이드로 발표하거나, 직접 슬라이드를 만드세요.',
  lecture: '쿠버네티스 아키텍처 강의 열기',
  make: '슬라이드 만들기',
  edit: '열린 슬라이드 편집',
  choose: '레슨 선택',
  file: '내 레슨 파일 열기',
  present: '발표 시작',
  open: '슬라이드로 열기',
  insert: '삽입',
  close: '닫기',
};

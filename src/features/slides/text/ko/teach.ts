import type { Translation } from '../../../../app/i18n/translation.ts';
import type { teachSlides as english } from '../en/teach.ts';

export const teachSlides: Translation<typeof english> = {
  lecture: '45분 강의',
  presentLecture: '강의 시작',
  browse: '미리 보기',
  lessons: '레슨을 슬라이드로',
  about: '각 단계가 클러스터를 직접 조작할 수 있는 슬라이드가 됩니다.',
  choose: '레슨 선택',
  file: '내 레슨 파일 열기',
  present: '발표 시작',
  open: '슬라이드로 열기',
  insert: '삽입',
  close: '닫기',
};

import type { Translation } from '../../../../app/i18n/translation.ts';
import type { teachClass as english } from '../en/teach.ts';

export const teachClass: Translation<typeof english> = {
  title: '실시간 수업으로 투표 집계하기',
  setUp: '학생들이 내 컴퓨터의 클러스터를 함께 씁니다.',
  install: '패키지를 설치',
  thenRun: '한 다음 실행하세요.',
  copy: '복사',
  copied: '복사됨',
  next: '출력된 강사용 링크를 여세요. 학생은 코드로 참여해 투표하고 자기 쇼핑몰을 운영합니다.',
};

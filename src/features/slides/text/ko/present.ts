import type { Translation } from '../../../../app/i18n/translation.ts';
import type { present as english } from '../en/present.ts';

export const present: Translation<typeof english> = {
  region: '발표 중',
  stop: '발표 끝내기',
  spotlight: '스포트라이트',
  code: 'QR 코드',
  notes: '두 번째 창에 노트',
  laser: '레이저 포인터',
  again: '다시 보기',
  terminal: '터미널',
  return: '{{number}}번 슬라이드로 복귀',
  returnHint: '지금 화면은 이 슬라이드와 다릅니다. 슬라이드의 클러스터와 보기로 돌아갑니다.',
  overview: '슬라이드로 이동',
  overviewHint: '발표 중에는 슬라이드 번호를 입력하고 Enter를 눌러도 됩니다.',
  answerTo: '{{number}}번 슬라이드의 정답',
  close: '닫기',
};

import type { Translation } from '../../../../app/i18n/translation.ts';
import type { win as english } from '../en/win.ts';

export const win: Translation<typeof english> = {
  label: '성공 카드',
  lostPower: '{{node}} 전원 꺼짐',
  shutDown: '{{node}} 정상 종료',
  failedRequests: '실패한 요청',
  firstRun: '첫 시도',
  keptUsing_other: '서비스가 {{time}} 동안 꺼진 파드로 요청을 보냈습니다',
  yourRun: '이번 시도',
  allAnswered: '모든 요청에 응답했습니다',
  changes: '바꾼 내용',
  key: '막대 하나는 {{time}} 동안의 요청이고, 빨간 부분은 실패한 비율입니다. 점선에서 노드가 꺼졌습니다.',
  copy: '도전 링크 복사',
  copied: '복사했습니다. 링크는 장애 직전에서 시작하며, 풀이는 들어 있지 않습니다.',
  copiedFile: '복사했습니다. 이 페이지는 파일이라서, 같은 경로에 파일이 있는 컴퓨터에서만 링크가 열립니다.',
  tooLong: '이 세션은 링크로 만들기에 너무 깁니다.',
  save: '그림으로 저장',
  close: '닫기',
  failed: '실패했습니다. 다시 시도하세요: {{message}}',
};

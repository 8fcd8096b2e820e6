import type { Translation } from '../../../../app/i18n/translation.ts';
import type { handout as english } from '../en/handout.ts';

export const handout: Translation<typeof english> = {
  title: '유인물 인쇄',
  text: '각 슬라이드를 그림과 함께 인쇄합니다. 예측의 답을 보여 주는 슬라이드에는 그 답도 실립니다. 파일로 받으려면 브라우저의 인쇄 창에서 PDF로 저장을 선택하세요.',
  chosen: '슬라이드 {{count}}개 중 {{chosen}}개',
  summary: '요약',
  all: '전체',
  none: '선택 해제',
  served: '그림을 만드는 동안 접속한 모든 사람의 화면에서도 슬라이드가 넘어갑니다.',
  notes: '발표자 노트 포함',
  answers: '정답 포함',
  print: '인쇄',
  cancel: '취소',
  close: '닫기',
  progress: '슬라이드 {{count}}개 중 {{at}}번째 준비 중…',
  ready: '유인물이 준비되었습니다. 옵션을 바꿔서 다시 인쇄할 수 있습니다.',
  canceled: '취소했습니다. 아무것도 인쇄하지 않았습니다.',
  failed: '유인물을 준비하지 못했습니다: {{message}}',
  notShown: '{{at}}번 슬라이드를 열지 못했습니다. 슬라이드 목록에서 확인한 뒤 다시 시도하세요.',
  speakerNotes: '발표자 노트',
};

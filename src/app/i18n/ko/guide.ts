import type { guide as english } from '../en/guide.ts';
import type { Translation } from '../translation.ts';

export const guide: Translation<typeof english> = {
  caption: '설명',
  back: '이전',
  next: '다음',
  moreActions: '다른 작업',
  moreProblems_other: '다른 문제 {{count}}개',
  details: '자세히 보기',
  check: '확인',
  run: '실행',
  progress: '{{current}}/{{total}}단계',
  unfold: '모두 보기',
  fold: '접기',
  prediction: '예측',
  question: '질문',
  correct: '정답',
  incorrect: '오답',
  showAnswer: '정답 보기',
  solution: '정답에 ✓ 표시를 했습니다.',
  retry: '정답이 아닙니다. 다른 답을 골라 보세요.',
  votes_other: '응답 {{count}}건',
};

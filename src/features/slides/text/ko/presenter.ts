import type { Translation } from '../../../../app/i18n/translation.ts';
import type { presenter as english } from '../en/presenter.ts';

export const presenter: Translation<typeof english> = {
  endBlank: '발표 화면 다시 보기',
  title: '발표자 노트',
  silent: '기본 창이 응답하지 않습니다. 닫혔거나 작업 중일 수 있습니다. 응답하면 자동으로 이어집니다.',
  paused: '일시 정지',
  runs: '재생 중',
  back: '이전 북마크로',
  code: '학생용 QR 코드',
  next: '다음:',
  slide: '슬라이드',
  last: '마지막 슬라이드입니다.',
  timeOfDay: '현재 시각',
  elapsed: '경과 시간',
  resetTimer: '타이머 초기화',
  happened: '방금 일어난 일',
  nothing: '하트비트만 오갑니다.',
  answers: '정답과 해설',
  correct: '정답',
  votes: '{{votes}}표',
  own: '내 노트',
  ownNotSaved: '노트를 이 브라우저에 저장하지 못했습니다. 창을 닫기 전에 복사해 두세요.',
  ownHint: '발표 전체에서 말하고 싶은 것을 적으세요. 이 브라우저에만 남습니다.',
};

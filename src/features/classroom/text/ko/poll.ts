import type { Translation } from '../../../../app/i18n/translation.ts';
import type { poll as english } from '../en/poll.ts';

export const poll: Translation<typeof english> = {
  code: '질문의 QR 코드',
  open: '휴대폰에 보이는 화면 열기',
  tooLong: '질문이 길어 QR 코드에 담을 수 없습니다. 질문을 줄이거나 여기를 눌러 여세요.',
  noQuestion:
    '진행 중인 질문이 없고, 세션은 길어서 QR 코드에 담을 수 없습니다. 발표를 마친 뒤 공유에서 링크를 보내세요.',
  hint: '코드를 찍고 답을 고른 다음 휴대폰을 들어 보이세요. 선택한 답이 화면에 글자와 색으로 표시됩니다.',
  scan: '코드를 스캔하고 답을 고르세요.',
  answers_other: '응답 {{count}}건',
  counted: '집계했습니다. 앞의 화면을 보세요.',
  sending: '답을 보내는 중입니다…',
  hold: '셀 수 있도록 높이 들어 보이세요.',
  again: '다른 답 고르기',
  closed: '투표가 마감되었습니다. 앞의 화면을 보세요.',
  second: '2차 투표입니다. 답이 같아도 다시 선택하세요.',
  own: '내 답',
  ownCorrect: '정답입니다',
  solution: '정답',
  cut: '링크의 일부가 빠졌습니다. 코드를 다시 찍으세요.',
  classHint: '링크를 여는 사람마다 현재 상태의 클러스터 사본을 받습니다.',
};

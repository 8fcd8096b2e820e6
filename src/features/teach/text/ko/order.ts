import type { Translation } from '../../../../app/i18n/translation.ts';
import type { runningOrder as english } from '../en/order.ts';

export const runningOrder: Translation<typeof english> = {
  title: '{{minutes}}분 수업',
  list: '수업 순서',
  minutes: '{{minutes}}분',
  done: '완료',
  stoppedAt: '슬라이드 {{at}}/{{count}}',
  next: '다음: {{part}}',
  parts: { join: '참여', lecture: '강의', activity: '활동', recap: '복습', homework: '숙제' },
  about: {
    join: '학생이 QR 코드를 스캔해 첫 질문에 답해 봅니다. 로그인 없이, 휴대폰에 뜬 글자를 들어 보입니다.',
    joinCounted: '학생이 QR 코드를 스캔해 첫 질문에 투표합니다. 로그인은 필요 없습니다.',
    joinClass: '학생이 QR 코드를 스캔하거나 참여 코드({{code}})를 입력합니다. 그 뒤로 슬라이드를 함께 보며 투표합니다.',
    lecture: '예측 문제와 발표자 노트가 있는 쿠버네티스 아키텍처 강의입니다.',
    activity: '“다음은 누구 차례일까?”에서 학생이 각자 휴대폰으로, 동작하는 컴포넌트를 차례로 고릅니다.',
    activityClass: '학생이 각자 쇼핑몰을 준비하면, 세 라운드에 걸쳐 클러스터에 장애를 일으킵니다.',
    recap: '강의 내용을 새로운 상황에 적용하는 질문에 투표합니다.',
    homework: '레슨을 링크나 파일로 보내고, 제출물을 이 브라우저에서 채점합니다.',
  },
  showCode: 'QR 코드 보기',
  present: { lecture: '강의 시작', recap: '복습 시작' },
  continue: '{{at}}번 슬라이드부터 계속',
  preview: '미리 보기·편집',
  share: '링크·임베드',
  play: '여기서 한 라운드 풀기',
  rounds:
    '코드를 스캔하고 시간이 되는 데까지 라운드를 차례로 푸세요. 둘씩 상의해서 답을 고르세요. 결과는 각자의 휴대폰에만 남습니다.',
  startOver: '처음부터',
  confirm: '수업 순서는 첫 단계인 “참여”로, 슬라이드는 첫 장으로 돌아갑니다. 편집한 슬라이드는 그대로 남습니다.',
  confirmClass:
    '슬라이드의 모든 투표도 지우며, 되돌릴 수 없습니다. 학생 명단은 남으므로, 다른 반은 다른 --data 폴더로 서버를 시작하세요.',
  notCleared: '서버가 응답하지 않아 투표를 지우지 못했습니다. 서버가 실행 중일 때 다시 시도하세요.',
};

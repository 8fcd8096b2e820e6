import type { behavior as english } from '../en/behavior.ts';
import type { Translation } from '../translation.ts';

export const behavior: Translation<typeof english> = {
  title: '{{name}}의 동작',
  scope: '{{name}}의 모든 파드에 적용됩니다.',
  unknown: 'Kubeglass가 모르는 이미지라 임시 서버가 실행됩니다. 동작을 설정하면 모의 프로그램으로 바뀝니다.',
  calls: '요청마다 호출할 주소',
  call: '호출 {{number}}',
  add: '호출 추가',
  remove: '호출 {{number}} 제거',
  guess: '{{source}}에서 추측했습니다. 연결만 시도합니다.',
  confirm: '확정',
  confirmHint: '확정한 http:// 호출은 요청을 보내므로 오류와 부하가 전달됩니다.',
  field: {
    cpuMsPerRequest: '요청당 CPU(ms)',
    errorRate: '오류율(0~1)',
    memory: '메모리',
    memoryGrowthPerMinute: '분당 메모리 누수',
    startupSeconds: '시작 CPU 시간(초)',
    port: '포트',
    requiresEnv: '필수 환경 변수',
    response: '응답',
  },
  invalid: {
    calls: 'URL(http://api), 호스트와 포트(db:5432), 변수($(DB_URL)) 중 하나를 입력하세요.',
    cpuMsPerRequest: '0부터 60000까지의 수를 입력하세요.',
    errorRate: '0부터 1까지의 수를 입력하세요. 0.2이면 요청 5개 중 1개가 실패합니다.',
    memory: '120Mi처럼 단위와 함께 입력하세요.',
    memoryGrowthPerMinute: '10Mi처럼 단위와 함께 입력하세요.',
    startupSeconds: '0부터 3600까지의 수를 입력하세요.',
    port: '1부터 65535까지의 정수를 입력하세요.',
    requiresEnv: 'DB_USER, DB_PASSWORD처럼 이름만 입력하세요.',
    response: '10,000자 이하로 입력하세요.',
  },
  save: '동작 적용',
  placeholder: '임시 서버가 보낸 응답입니다. Kubeglass는 {{image}}의 실제 프로그램을 실행하지 않습니다.',
  give: '동작 설정',
};

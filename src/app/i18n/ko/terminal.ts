import type { terminal as english } from '../en/terminal.ts';
import type { Translation } from '../translation.ts';

export const terminal: Translation<typeof english> = {
  label: '터미널',
  welcome: '클러스터 밖에서 실행되는 셸이며 kubectl이 설치되어 있습니다. 명령을 클릭해 실행해 보세요:',
  next: '다음 단계입니다. 누르면 바로 실행됩니다:',
  tryGet: '노드 보기',
  tryApply: '웹 서버 3개 실행',
  tryWatch: '파드 변경 지켜보기',
  completions: '자동 완성',
  completionCount: '자동 완성 {{count}}개. Tab을 누르면 다음 항목을 선택합니다',
  paused: '시간이 일시 정지되어 명령이 아직 완료되지 않습니다.',
  play: '재개',
  pastReturns: '과거 시점의 터미널입니다. 명령을 실행하면 현재로 돌아갑니다.',
  past: '과거 시점의 터미널입니다. 여기서 명령을 실행하면 새 분기가 시작됩니다.',
  search: '검색: {{what}}',
  addFiles: '파일 추가',
  pressEnter: 'Enter를 누르면 이 명령이 실행됩니다.',
  run: '실행',
  tunnel:
    'ClusterIP는 원래 클러스터 내부에서만 접근할 수 있습니다. 이 머신은 “minikube tunnel”과 같은 터널을 통해 접근합니다.',
  shortName: '그림에서는 파드 이름을 줄여서 표시합니다. kubectl에는 전체 이름을 입력하세요: {{name}}',
  staleReady:
    '{{nodes}}의 파드는 Ready가 아닙니다. READY 열은 파드의 Ready 컨디션이 아니라 마지막으로 보고된 컨테이너 상태입니다.',
  follow: '이 요청 따라가 보기',
  moreRoom: '출력 더 보기',
  lessRoom: '터미널 줄이기',
  emptyCluster: {
    question: '튜토리얼 실습 중인가요?',
    reason: '데모 쇼핑몰의 파드가 결과에 함께 나옵니다.',
    start: '빈 클러스터 시작',
    stay: '여기서 계속',
  },
  highlyAvailable: { init: '컨트롤 플레인 노드 추가 허용', join: '컨트롤 플레인 노드로 조인' },
};

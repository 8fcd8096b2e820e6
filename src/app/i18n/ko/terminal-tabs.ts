import type { terminalTabs as english } from '../en/terminal-tabs.ts';
import type { Translation } from '../translation.ts';

export const terminalTabs: Translation<typeof english> = {
  tabs: '셸과 브라우저',
  shell: '셸 {{number}}',
  running: '실행 중: {{command}}',
  new: '새 탭',
  newHint: '파일과 localhost를 공유하는 셸 열기(Alt+T)',
  close: '탭을 닫고 실행 중인 명령 종료(Alt+W)',
  full: '셸 탭 9개를 모두 사용 중입니다. 먼저 하나를 닫으세요.',
  browser: '브라우저',
  address: '주소',
  go: '이동',
  reload: '새로 고침',
  page: '웹 페이지',
  empty:
    '이 브라우저는 셸처럼 클러스터 밖에서 실행됩니다. 노드 포트나 포워딩한 포트의 주소를 입력하거나, 서비스를 선택하고 "브라우저에서 열기"를 누르세요.',
  past: '과거 시점입니다. 페이지를 불러오면 다른 미래가 시작됩니다.',
  loading: '응답을 기다리는 중…',
  paused: '시간이 일시 정지되어 페이지를 아직 불러올 수 없습니다.',
  resume: '재개',
  static: '스크립트, 이미지, 링크는 꺼져 있습니다.',
  untrusted: '신뢰할 수 없는 인증서입니다.',
  cut: '응답의 앞부분만 표시합니다.',
  noBody: '응답 본문이 비어 있습니다.',
  errors: {
    address: '잘못된 주소',
    unresolved: '호스트를 찾을 수 없음',
    refused: '연결 거부(Connection refused)',
    'no-route': '호스트로 가는 경로 없음(No route to host)',
    timeout: '연결 시간 초과',
    empty: '빈 응답',
    tls: 'TLS 연결 실패',
    redirects: '리디렉션 횟수 초과',
  },
  advice: {
    address: 'localhost:8080, node-1:30080 같은 HTTP 또는 HTTPS 주소를 입력하세요.',
    unresolved:
      '서비스 이름은 클러스터 안에서만 쓸 수 있습니다. 노드 포트나 kubectl port-forward를 사용하거나 /etc/hosts에 이름을 추가하세요.',
    local:
      '내 컴퓨터의 이 포트에서 수신 대기 중인 프로그램이 없습니다. 셸 탭에서 kubectl port-forward를 실행해 둔 채로 새로 고치세요.',
    refused: '포트 번호, 서비스의 Ready 엔드포인트, targetPort를 확인하세요.',
    'no-route': '주소가 맞는지, 노드의 전원이 켜져 있는지 확인하세요.',
    timeout: '30초 동안 응답이 없었습니다. 주소, 노드, 네트워크 폴리시를 확인하세요.',
    empty: 'HTTP 응답 없이 연결이 닫혔습니다. 파드의 포트에서 웹 서버가 수신 대기 중인지 확인하세요.',
    tls: '이 포트는 TLS를 사용하지 않습니다. https:// 대신 http://를 사용하세요.',
    redirects: '서버가 계속 리디렉션합니다. 이 주소로 curl -i를 실행해 대상을 확인하세요.',
  },
  openService: '브라우저에서 열기',
  viaBalancer: '로드 밸런서 사용:',
  viaNodePort: '노드 포트 사용:',
  viaForward: '새 셸 탭에서 로컬 포트 포워딩:',
};

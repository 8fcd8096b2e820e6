import type * as english from '../en/request-steps.ts';
import type { Translation } from '../../../../app/i18n/translation.ts';

export const requestSteps: Translation<typeof english.requestSteps> = {
  lookup: {
    title: '{{client}}이(가) {{host}}의 주소를 조회합니다: {{address}}.',
    text: [
      '{{tried}} 조회에 실패해 리졸버가 다음 검색 도메인을 시도했습니다. CoreDNS가 찾은 이름은 {{resolved}}입니다.',
      '파드의 /etc/resolv.conf에 있는 검색 도메인을 붙여 CoreDNS에서 {{resolved}}을(를) 조회합니다.',
    ],
  },
  asks: {
    title: [
      '{{if balancer}}사용자가 {{service}}에 요청합니다. 요청이 클라우드의 로드 밸런서에 도착합니다.',
      '사용자가 {{service}}에 요청합니다. 요청이 {{node}}에 도착합니다.',
    ],
    text: '서비스는 서버가 아니라 주소입니다. 모든 노드에 이 주소의 전달 규칙이 있습니다.',
  },
  sent: {
    title: [
      '{{if balancer}}{{asked}}(으)로 보낸 내 요청이 클라우드의 로드 밸런서에 도착합니다.',
      '{{asked}}(으)로 보낸 내 요청이 {{node}}에 도착합니다.',
    ],
    text: '모든 노드에 모든 서비스의 규칙이 있으므로 어느 노드로 보내도 됩니다.',
  },
  balanced: {
    title: '로드 밸런서가 요청을 {{node}}(으)로 전달합니다.',
    text: '로드 밸런서는 노드만 선택합니다. 파드는 그 노드의 규칙이 선택합니다.',
  },
  leaves: {
    title: [
      '{{if clientPod}}{{client}}이(가) DNS 서버에 {{question}}을(를) 질의합니다.',
      '{{if clientPod}}요청이 {{client}}의 eth0으로 나갑니다.',
      '{{client}}이(가) 직접 요청을 보냅니다.',
    ],
    text: [
      '{{if clientPod}}eth0은 {{node}}에 연결된 파드의 네트워크 인터페이스입니다. 패킷은 {{source}}에서 {{asked}}(으)로 갑니다.',
      '{{source}}에서 {{asked}}(으)로 보냅니다.',
    ],
  },
  arrives: { title: '요청이 {{node}}에 도착합니다.', text: '목적지는 {{asked}}입니다.' },
  rule: {
    title: [
      '{{if isMachine}}노드의 규칙이 {{chosen}}(으)로 전달합니다.',
      '노드의 규칙이 Ready 파드 하나를 선택합니다: {{chosen}}.',
    ],
    text: ['적용된 kube-proxy 규칙: {{rule}}', 'kube-proxy가 쓴 규칙입니다. 그 뒤로 새 규칙으로 바뀌었습니다.'],
  },
  tracked: {
    title: '{{node}}이(가) 응답을 돌려보낼 수 있도록 연결을 추적합니다.',
    text: [
      '{{if masquerade}}{{source}}은(는) {{asked}}에 보냈고 {{chosen}}이(가) 응답합니다. 파드에는 {{node}}이(가) 클라이언트로 보입니다.',
      '{{source}}은(는) {{asked}}에 접속했지만 {{chosen}}이(가) 응답합니다. 양쪽 모두 주소 변환을 알지 못합니다.',
    ],
  },
  here: {
    title: ['파드 {{pod}}은(는) 같은 노드에 있습니다.', '{{node}}의 프로세스가 {{port}}번 포트에서 수신합니다.'],
    text: [
      '{{if pod}}요청과 응답은 파드의 네트워크 인터페이스 eth0을 지납니다.',
      '호스트 네트워크를 사용하므로 노드와 주소가 같습니다.',
    ],
  },
  there: {
    title: ['{{other}}에서 {{pod}}의 eth0으로 들어갑니다.', '{{other}}의 프로세스가 {{port}}번 포트에서 수신합니다.'],
    text: [
      '{{if pod}}파드마다 네트워크 네임스페이스가 있어 IP 주소, eth0 인터페이스, 포트를 따로 가집니다.',
      '호스트 네트워크를 사용하므로 노드와 주소가 같습니다.',
    ],
  },
  up: {
    title: '패킷이 kube-proxy 프로세스로 전달됩니다.',
    text: [
      '이 규칙이 패킷을 전달합니다: {{rule}}',
      '초기의 userspace 모드에서는 모든 패킷을 커널 밖으로 복사했다가 되돌려 보냅니다.',
    ],
  },
  again: {
    title: 'kube-proxy가 파드로 두 번째 연결을 엽니다.',
    text: 'userspace 모드에서는 파드가 응답하지 않으면 다음 파드에 연결합니다. 하지만 kube-proxy가 멈추면 트래픽도 끊깁니다.',
  },
  onward: {
    title: [
      '{{if isMachine}}{{node}}이(가) 요청을 {{other}}(으)로 보냅니다.',
      '{{node}}이(가) 요청을 {{other}}의 파드로 보냅니다.',
    ],
    text: [
      '{{if isProxied}}kube-proxy가 Ready 파드 가운데 다음 차례를 골랐습니다.',
      '{{if chosen}}규칙이 Ready 파드 중 하나를 선택했습니다. 규칙은 kube-proxy가 작성하고, 패킷은 커널이 전달합니다.',
      '이 주소와 일치하는 서비스 규칙이 없어 목적지로 바로 라우팅됩니다.',
    ],
  },
  answers: {
    title: ['{{if isMachine}}{{other}}이(가) 응답합니다.', '{{other}}의 파드가 응답합니다.'],
    text: '응답은 같은 경로로 돌아갑니다.',
  },
  back: {
    title: '{{totalUs}} 만에 사용자가 응답을 받았습니다.',
    text: 'API 서버, 스케줄러, etcd는 거치지 않았습니다. 이 컴포넌트가 멈춰도 트래픽은 계속 처리됩니다.',
  },
  returns: {
    title: ['{{totalUs}} 만에 {{client}}이(가) 응답을 받았습니다.', '{{totalUs}} 만에 응답이 왔습니다.'],
    text: [
      '서버의 응답 코드는 {{status}}입니다. {{client}}에는 {{asked}}이(가) 응답한 것으로 보입니다.',
      '서버의 응답 코드는 {{status}}입니다. 보낸 쪽에서는 {{asked}}이(가) 응답한 것으로 보입니다.',
      '보낸 쪽에서는 {{asked}}이(가) 응답한 것으로 보입니다.',
    ],
  },
  found: {
    title: '{{totalUs}} 만에 응답이 왔습니다. {{host}}의 주소는 {{address}}입니다.',
    text: [
      '{{tried}} 조회에는 실패했습니다. 리졸버는 검색 도메인을 차례로 시도합니다.',
      'CoreDNS는 API 서버에서 모든 서비스를 워치하므로 주소를 알고 있습니다.',
    ],
  },
  unknown: {
    title: 'DNS 서버가 {{host}}을(를) 찾지 못했습니다.',
    text: '{{tried}}에 모두 NXDOMAIN이라고 답했습니다. 그런 서비스가 이 네임스페이스에 있는지 확인하세요.',
  },
  rejected: {
    title: [
      '{{if isDropped}}{{node}}이(가) 패킷을 폐기합니다. 이 노드에는 {{service}}의 Ready 파드가 없습니다.',
      '{{node}}이(가) 요청을 거부합니다. {{service}}에 Ready 파드가 없습니다.',
      '{{node}}이(가) 요청을 거부합니다.',
    ],
    text: ['적용된 kube-proxy 규칙: {{rule}}', '셀렉터에 맞는 레이블을 가진 파드가 없거나, 아직 Ready가 아닙니다.'],
  },
  stopped: {
    title: [
      '{{if ingress}}패킷이 차단됩니다. {{policies}}이(가) 이 수신(ingress)을 허용하지 않습니다.',
      '{{if egress}}패킷이 차단됩니다. {{policies}}이(가) 이 송신(egress)을 허용하지 않습니다.',
      '패킷이 차단됩니다.',
    ],
    text: '네트워크폴리시가 {{kept}}을(를) 선택하면 명시된 트래픽만 허용됩니다. 패킷은 응답 없이 폐기되었고, 보낸 쪽은 {{totalUs}} 동안 기다렸습니다.',
  },
  refused: {
    title: [
      '{{pod}}에는 {{port}}번 포트에서 수신하는 프로그램이 없습니다.',
      '이 노드에는 {{port}}번 포트에서 수신하는 프로그램이 없습니다.',
    ],
    text: [
      '연결이 거부됩니다. {{service}}의 targetPort가 컨테이너의 수신 포트와 같은지 확인하세요.',
      '연결이 거부됩니다.',
    ],
  },
  unrouted: {
    title: '두 노드의 파드 사이에 네트워크 경로가 없습니다.',
    text: 'cloud-controller-manager는 노드마다 파드 라우트를 생성합니다. 출발지나 목적지의 라우트가 빠져 있습니다.',
  },
  'no-route': {
    title: ['{{chosen}} 주소에 접근할 수 없습니다.', '{{asked}} 주소를 가진 호스트가 없습니다.'],
    text: [
      '{{if chosen}}파드나 노드가 중단되었지만 쿠버네티스가 감지할 때까지 규칙에 남습니다. {{node}}은(는) {{totalUs}} 뒤에 시도를 중단합니다.',
      '{{totalUs}} 뒤에 노드가 “no route to host” 오류를 반환합니다.',
    ],
  },
  timeout: {
    title: '{{totalUs}} 뒤에 요청이 시간 초과됩니다.',
    text: [
      '{{if isNameless}}이 클러스터에는 DNS 서버가 없어 {{asked}}에 맞는 규칙이 없습니다. “kubectl apply -f examples/dns.yaml”로 CoreDNS를 설치하세요.',
      '{{if isPortless}}{{service}}의 주소이지만 포트가 달라 {{asked}}에 맞는 규칙이 없습니다.',
      '규칙이 선택한 {{chosen}}이(가) 응답하지 않습니다. 노드가 꺼졌거나 네트워크가 단절되었을 수 있습니다.',
      '{{asked}}에서 응답이 없습니다.',
    ],
  },
};

import type { Translation } from '../../../../app/i18n/translation.ts';
import type { recall as english } from '../en/lazy.ts';

export const recall: Translation<typeof english> = {
  title: '다음은 누구 차례일까?',
  about:
    '면접과 시험에서는 “…하면 무슨 일이 일어나나요?”라고 묻습니다. 컴포넌트를 차례로 고르면 클러스터가 그 단계를 재생합니다.',
  contents: '연습',
  exercise: '연습 문제',
  best: '최고 기록: {{of}}개 중 {{right}}개',
  invitation:
    '마지막으로 직접 확인해 보세요. **다음은 누구 차례일까?** 연습에서는 앱을 스케일할 때 일어나는 일을 한 단계씩 설명합니다.',
  rounds: {
    'scale-up': {
      name: '스케일 업',
      question: '레플리카를 늘리면 무슨 일이 일어날까요?',
      start: '디플로이먼트 {{app}}의 파드 두 개가 서비스에 연결되어 있습니다. 세 번째 파드를 요청합니다.',
      point:
        '어느 컴포넌트도 다음 컴포넌트를 호출하지 않았습니다. 각자 API 서버를 워치하다가 앞 단계에서 저장된 내용을 보고 동작했습니다.',
    },
    'deleted-pod': {
      name: '삭제된 파드',
      question: '파드를 삭제하면 무슨 일이 일어날까요?',
      start: '디플로이먼트 {{app}}의 파드 두 개가 서비스에 연결되어 있습니다. {{node}}에 있는 파드를 삭제합니다.',
      point:
        '대체 파드는 기존 파드가 종료되기를 기다리지 않았습니다. Terminating 상태가 된 파드는 레플리카 수에 포함되지 않습니다.',
    },
    'new-deployment': {
      name: '새 디플로이먼트',
      question: '디플로이먼트를 만들면 무슨 일이 일어날까요?',
      start: '레플리카가 하나인 디플로이먼트 {{other}}을(를) 만듭니다. 서비스는 없습니다.',
      point:
        '디플로이먼트 컨트롤러는 파드를 직접 만들지 않습니다. 레플리카셋을 만들면 레플리카셋 컨트롤러가 파드를 만듭니다.',
    },
    rollout: {
      name: '롤링 업데이트',
      question: '이미지를 바꾸면 무슨 일이 일어날까요?',
      start:
        '디플로이먼트 {{app}}의 파드 두 개가 서비스에 연결되어 있습니다. 이미지를 바꾸고, 첫 번째 파드가 교체되는 과정을 따라갑니다.',
      point:
        '새 파드가 Ready가 된 뒤에야 기존 파드가 삭제되었습니다. 이어서 두 번째 파드도 같은 단계로 교체되었습니다.',
    },
    drain: {
      name: '노드 드레인',
      question: '노드를 드레인하면 무슨 일이 일어날까요?',
      start:
        '디플로이먼트 {{app}}의 파드가 노드마다 하나씩 있고 서비스에 연결되어 있습니다. `kubectl drain {{node}}` 명령을 실행합니다.',
      point:
        '드레인을 맡는 컨트롤러는 없습니다. kubectl이 직접 파드를 축출했고, 코든 때문에 대체 파드는 {{node}}에 배치되지 않았습니다.',
    },
    'lost-node': {
      name: '노드 장애',
      question: '노드에 장애가 나면 무슨 일이 일어날까요?',
      start:
        '디플로이먼트 {{app}}의 파드가 노드마다 하나씩 있고 서비스에 연결되어 있습니다. {{node}}의 전원이 꺼집니다.',
      point:
        '노드가 NotReady로 표시되자마자 파드가 서비스에서 제외되었습니다. 대체 파드는 축출이 끝난 뒤에야 생성되었습니다.',
    },
    'no-scheduler': {
      name: '스케줄러 없이',
      question: '스케줄러가 없으면 스케일 업은 어디까지 진행될까요?',
      start: '스케줄러가 중지되어 있습니다. 파드가 두 개인 디플로이먼트 {{app}}에 세 번째 파드를 요청합니다.',
      point: '새 파드는 생성되었지만 Pending 상태로 남습니다. 이미 실행 중인 파드에는 스케줄러가 필요하지 않습니다.',
    },
    'no-controllers': {
      name: '컨트롤러 없이',
      question: '컨트롤러가 없을 때 파드를 삭제하면 어떻게 될까요?',
      start:
        '컨트롤러 매니저가 중지되어 있습니다. 디플로이먼트 {{app}}의 파드 두 개 중 {{node}}에 있는 것을 삭제합니다.',
      point:
        'kubelet은 컨트롤러 없이도 파드를 종료했습니다. 하지만 대체 파드가 생성되지 않아 {{app}}의 파드가 하나 부족한 채로 남습니다.',
    },
    'unwatched-node': {
      name: '동시에 두 가지 장애',
      question: '컨트롤러가 없을 때 노드에 장애가 나면 어떻게 될까요?',
      start:
        '컨트롤러 매니저가 중지되어 있습니다. 디플로이먼트 {{app}}의 파드가 노드마다 하나씩 있고, {{node}}의 전원이 꺼집니다.',
      point:
        '몇 분이 지나도 API에서는 {{node}}이(가) Ready이고 그 파드도 Running입니다. 장애를 감지하는 것은 노드 컨트롤러의 일입니다.',
    },
  },
  rules:
    '단계마다 시계가 멈추면 다음에 동작할 컴포넌트를 고르세요. API 서버와 etcd는 모든 단계를 전달하므로 답이 아닙니다.',
  carriers: 'API 서버와 etcd는 모든 단계를 전달합니다. 알파벳이 붙은 항목을 고르세요.',
  start: '시작',
  skip: '건너뛰기',
  wrong: '지금은 아닙니다.',
  later: '({{time}} 후)',
  ask: {
    onStage: '맞습니다. 이제 번호가 붙은 목록에서 고르세요.',
    controller: '어느 컨트롤러일까요?',
    kubelet: '{{node}}의 kubelet은 무엇을 할까요?',
  },
  picks: {
    'kube-scheduler': '스케줄러',
    'kube-controller-manager': '컨트롤러 매니저',
    kubelet: '{{node}}의 kubelet',
    containerd: 'containerd',
    'kube-proxy': 'kube-proxy',
    kubectl: 'kubectl',
    nobody: '아무도 없음: 대기',
    deployment: '디플로이먼트 컨트롤러',
    replicaset: '레플리카셋 컨트롤러',
    endpointslice: '엔드포인트슬라이스 컨트롤러',
    node: '노드 컨트롤러',
    eviction: '테인트 축출 컨트롤러',
    start: '컨테이너 시작',
    stop: '컨테이너 중지',
    report: '파드를 Ready로 보고',
    remove: '파드를 API에서 제거',
  },
  roles: {
    'kube-scheduler': '스케줄러는 노드가 정해지지 않은 파드의 노드를 고릅니다.',
    'kube-controller-manager': '컨트롤러 매니저의 컨트롤러들은 오브젝트를 만들고 바꾸고 삭제합니다.',
    kubelet: 'kubelet은 자기 노드에 할당된 파드를 실행합니다.',
    containerd: 'containerd는 kubelet이 요청하면 컨테이너를 실행합니다.',
    'kube-proxy': 'kube-proxy는 서비스의 엔드포인트슬라이스를 라우팅 규칙으로 바꿉니다.',
    kubectl: 'kubectl은 사용자의 요청을 API 서버로 보냅니다.',
    nobody: '처리할 일이 있습니다.',
    deployment: '디플로이먼트 컨트롤러는 파드가 아니라 레플리카셋을 만들고 스케일합니다.',
    replicaset: '레플리카셋 컨트롤러는 개수가 맞을 때까지 파드를 만들거나 삭제합니다.',
    endpointslice: '엔드포인트슬라이스 컨트롤러는 서비스의 Ready 파드 목록을 관리합니다.',
    node: '노드 컨트롤러는 하트비트가 끊긴 노드를 NotReady로 표시합니다.',
    eviction: '테인트 축출 컨트롤러는 `NoExecute` 테인트가 있는 노드의 파드를 축출합니다.',
    start: 'kubelet은 파드가 자기 노드에 할당되면 컨테이너를 시작합니다.',
    stop: 'kubelet은 파드가 삭제되면 컨테이너를 중지합니다.',
    report: 'kubelet은 컨테이너가 실행된 뒤에 파드를 Ready로 보고합니다.',
    remove: 'kubelet은 삭제된 파드의 컨테이너가 중지된 뒤에 그 파드를 API에서 제거합니다.',
  },
  idle: {
    'kube-scheduler': '노드를 기다리는 파드가 없습니다.',
    'kube-controller-manager': '지금 이 파드에 필요한 컨트롤러는 없습니다.',
    kubelet: '지금 {{node}}에는 시작하거나 중지할 파드가 없습니다.',
    kubelet_scheduled: '새 파드는 아직 노드에 할당되지 않았습니다.',
    kubelet_started: '새 파드는 다른 노드에 할당되었습니다.',
    containerd: '지금은 요청하는 kubelet이 없습니다.',
    'kube-proxy': '마지막 갱신 이후 바뀐 엔드포인트슬라이스가 없습니다.',
    kubectl: '더 보낼 요청이 없으며, 클러스터는 kubectl 없이 계속 진행합니다.',
    nobody: '그 일을 맡은 컴포넌트도 실행 중입니다.',
    deployment: '지금은 바꿔야 할 레플리카셋이 없습니다.',
    replicaset: '지금은 파드가 부족하거나 남는 레플리카셋이 없습니다.',
    replicaset_failed: '장애가 난 노드의 파드도 삭제되기 전까지는 개수에 포함됩니다.',
    endpointslice: 'API 기준으로 그 목록은 최신입니다.',
    node: '새로 표시할 장애가 없습니다.',
    eviction: '그런 이유로 축출할 파드가 없습니다.',
    eviction_evicted: '코든은 `NoSchedule` 테인트만 추가하며, 이 테인트는 파드를 축출하지 않습니다.',
    'eviction_not-ready': '아직 그 테인트가 붙은 노드가 없습니다.',
    start: '{{node}}에는 시작을 기다리는 파드가 없습니다.',
    stop: '{{node}}에는 중지를 기다리는 파드가 없습니다.',
    report: '{{node}}에는 아직 새로 실행된 컨테이너가 없습니다.',
    remove: '{{node}}에는 그 단계에 이른 파드가 없습니다.',
    stopped: '하지만 지금은 중지되어 있습니다.',
    powerless: '하지만 {{node}}의 전원이 꺼져 있습니다.',
  },
  also: '이것도 맞습니다: {{step}}. 또 누가 동작할까요?',
  remarks: {
    taint: '**노드 컨트롤러**가 {{node}}에 `{{effect}}` 테인트 추가',
    slice: '**{{name}}**가 기존 파드의 변경 반영',
    status: '**{{name}}**가 status의 Ready 파드 수 갱신',
  },
  arguable: {
    runtime: '실제 작업은 containerd가 하지만 kubelet 단계의 일부입니다. 다음 일을 결정하는 것은 누구일까요?',
    pause: '한동안은 그렇지만 이 대기는 저절로 끝납니다. 그다음에는 누가 동작할까요?',
    unconfirmed: '기존 파드는 kubelet이 없어서 대기합니다. 하지만 동작할 수 있는 컴포넌트가 있습니다. 누구일까요?',
    unreplaced: '대체 파드는 기다려야 합니다. 그렇다면 삭제된 파드는 누가 처리할까요?',
  },
  meanwhile: '함께 일어난 일',
  result: { right: '정답', missed: '틀림' },
  missed: '고른 답: {{picks}}',
  shown: '정답 보기를 사용함',
  score: '{{of}}단계 중 {{right}}단계를 한 번에 맞혔습니다',
  perfect: '모든 단계를 맞혔습니다',
  changed: {
    title: '클러스터를 변경했습니다',
    text: '라운드를 계속하려면 원래 클러스터가 필요합니다. 지금까지의 답은 유지됩니다.',
    back: '라운드로 돌아가기',
  },
  again: '이 라운드 다시 하기',
  nextRound: '다음 라운드',
  toLearn: '배우기로 돌아가기',
  leave: '라운드 나가기',
  review: {
    title: '복습',
    offer_one: '전에 틀린 문제 {{count}}개를 다시 풀어 보세요.',
    offer_other: '전에 틀린 문제 {{count}}개를 다시 풀어 보세요.',
    place: '복습 {{current}}/{{total}}',
    failed: '복습 문제를 불러오지 못했습니다. 연결을 확인하고 다시 시도하세요.',
    outdated: '레슨이 바뀌어 이 문제들은 더 이상 나오지 않습니다.',
    leave: '복습 나가기',
    next: '다음 문제',
    done: '완료',
  },
};

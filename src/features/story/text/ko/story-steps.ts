import type * as english from '../en/story-steps.ts';
import type { Translation } from '../../../../app/i18n/translation.ts';

export const storySteps: Translation<typeof english.storySteps> = {
  birth: {
    asked: {
      title: '{{asker}}이(가) 파드 생성을 요청합니다.',
      text: [
        '레플리카셋 {{replicaset}}의 파드가 부족합니다. API 서버가 요청을 인증, 인가, 검증합니다.',
        'API 서버가 요청을 인증, 인가, 검증합니다.',
      ],
    },
    stored: {
      title: '파드가 노드 없이 etcd에 저장됩니다.',
      text: '이름은 {{pod}}입니다. 아직 저장된 명세일 뿐, 실행 중인 컨테이너는 없습니다.',
    },
    seen: {
      title: '스케줄러가 노드가 없는 파드를 발견합니다.',
      text: '스케줄러는 API 서버를 워치(watch)하므로 따로 호출하지 않아도 새 파드를 알 수 있습니다.',
    },
    chosen: {
      title: '스케줄러가 노드를 비교해 {{node}}을(를) 선택합니다.',
      text: [
        '노드 {{feasible}}개가 조건에 맞고 {{tied}}개가 동점이어서 무작위로 골랐습니다. 스케줄러는 컨테이너를 시작하지 않습니다.',
        '노드 {{feasible}}개가 조건에 맞고 {{node}}이(가) {{score}}점으로 가장 높습니다. 스케줄러는 컨테이너를 시작하지 않습니다.',
        '{{if only}}조건에 맞는 유일한 노드입니다. 스케줄러는 컨테이너를 시작하지 않습니다.',
        '스케줄러는 컨테이너를 시작하지 않습니다.',
      ],
    },
    bound: {
      title: '파드가 {{node}}에 바인딩됩니다.',
      text: '스케줄러는 {{node}}과(와) 직접 통신하지 않습니다. API 서버에 알리면 바인딩이 etcd에 저장됩니다.',
    },
    told: {
      title: '{{node}}의 kubelet이 새 파드를 발견합니다.',
      text: 'kubelet은 API 서버에서 자기 노드에 바인딩된 파드를 워치합니다.',
    },
    started: {
      title: 'kubelet이 {{runtime}}에 컨테이너 시작을 요청합니다.',
      text: [
        '먼저 {{image}} 이미지를 받는 데 {{pullUs}} 걸렸습니다.',
        '{{image}} 이미지가 노드에 이미 있어 받지 않았습니다.',
        '컨테이너는 kubelet이 아니라 컨테이너 런타임이 실행합니다.',
      ],
    },
    reported: {
      title: [
        '{{if ready}}kubelet이 파드가 Running, Ready 상태라고 보고합니다.',
        'kubelet이 파드의 상태를 보고합니다.',
      ],
      text: ['지금까지는 {{node}}에만 있던 정보입니다.', '지금까지는 해당 노드에만 있던 정보입니다.'],
    },
    kept: {
      title: '상태가 etcd에 저장되어 다른 컴포넌트도 볼 수 있습니다.',
      text: [
        '{{if mostlyPull}}첫 요청부터 여기까지 {{totalUs}} 걸렸고, 대부분은 이미지를 받는 시간이었습니다.',
        '첫 요청부터 여기까지 {{totalUs}} 걸렸습니다.',
      ],
    },
  },
  loss: {
    alive: {
      title: '{{node}}이(가) 마지막 하트비트를 보냅니다.',
      text: 'kubelet은 Lease를 주기적으로 갱신합니다. 이제 갱신이 멈추지만 아직 감지되지 않습니다.',
    },
    silent: {
      title: '{{graceUs}} 동안 하트비트가 없어 {{node}}의 상태가 Unknown이 됩니다.',
      text: '쿠버네티스는 노드가 꺼졌는지 네트워크만 단절되었는지 구분할 수 없습니다.',
    },
    unready: {
      title: '노드 라이프사이클 컨트롤러가 이 노드의 파드를 Ready가 아닌 상태로 표시합니다.',
      text: '{{pod}}이(가) 아직 실행 중일 수도 있지만 컨트롤 플레인은 확인할 수 없습니다.',
    },
    endpoints: {
      title: '해당 파드가 서비스의 Ready 엔드포인트에서 제외됩니다.',
      text: '이제 트래픽은 남은 파드로만 전달됩니다.',
    },
    toleration: {
      title: [
        '{{node}}에 테인트가 추가됩니다. 파드의 톨러레이션은 {{tolerationUs}}입니다.',
        '노드에 테인트가 추가되어 새 파드가 스케줄링되지 않습니다.',
      ],
      text: '노드가 복구될 수도 있으므로 아직 파드를 대체하지 않습니다.',
    },
    evicted: {
      title: ['{{tolerationUs}} 뒤 톨러레이션이 만료되어 {{pod}}이(가) 축출됩니다.', '파드를 축출합니다.'],
      text: '{{node}}이(가) 삭제를 확인해 줄 수 없어 파드는 API에 Terminating 상태로 남습니다.',
    },
    replaced: {
      title: '파드가 하나 부족해 {{asker}}이(가) 대체 파드를 생성합니다.',
      text: [
        '파드는 노드 사이를 이동하지 않습니다. {{heir}}은(는) 새 파드입니다.',
        '파드는 노드 사이를 이동하지 않습니다.',
      ],
    },
    reborn: {
      title: '{{heirNode}}의 kubelet이 {{heir}}의 Ready 상태를 보고합니다.',
      text: '마지막 하트비트부터 복구까지 {{totalUs}} 걸렸습니다.',
    },
  },
  rollout: {
    wanted: {
      title: ['{{deployment}}에 새 파드 템플릿({{image}})이 적용됩니다.', '{{deployment}}의 스펙이 변경됩니다.'],
      text: '의도한 상태만 바뀌었습니다. 실행 중인 파드는 수정되지 않고 새 파드로 교체됩니다.',
    },
    second: {
      title: '디플로이먼트 컨트롤러가 새 버전의 레플리카셋을 생성합니다.',
      text: '이름은 {{next}}입니다. 이전 레플리카셋은 롤백할 수 있도록 남겨 둡니다.',
    },
    first: {
      title: '레플리카셋 컨트롤러가 새 버전의 첫 파드를 생성합니다.',
      text: '이전 버전의 파드는 계속 요청을 처리합니다.',
    },
    ready: {
      title: 'kubelet이 첫 번째 새 파드가 Ready라고 보고합니다.',
      text: [
        '{{newPod}}이(가) Ready가 되지 않았다면 롤아웃은 여기서 멈췄을 것입니다.',
        '이제 롤아웃이 계속 진행됩니다.',
      ],
    },
    fewer: {
      title: ['이전 레플리카셋이 {{from}}개에서 {{to}}개로 줄어듭니다.', '이전 레플리카셋이 줄어듭니다.'],
      text: '동시에 사용할 수 없는 파드 수는 maxUnavailable로 제한됩니다.',
    },
    goes: {
      title: ['이전 파드 {{gone}}이(가) 삭제됩니다.', '이전 파드 하나가 삭제됩니다.'],
      text: '새 파드가 시작되고 이전 파드가 종료되는 과정이 반복됩니다.',
    },
    complete: {
      title: '이제 모든 파드가 새 버전입니다.',
      text: '롤아웃에 {{totalUs}} 걸렸습니다.',
    },
  },
  choice: {
    seen: {
      title: '스케줄러가 아직 노드가 없는 {{pod}}을(를) 발견합니다.',
      text: '스케줄러는 API 서버를 워치(watch)하므로 따로 호출하지 않아도 새 파드를 알 수 있습니다.',
    },
    fit: {
      title: [
        '{{if alone}}먼저 노드를 필터링합니다. {{fitting}}만 조건에 맞습니다.',
        '먼저 노드를 필터링합니다. {{evaluated}}개 중 {{feasible}}개가 조건에 맞습니다.',
      ],
      text: [
        '{{small}}은(는) 리소스가 부족하고, {{tainted}}에는 파드가 허용하지 않는 테인트가 있습니다.',
        '{{small}}은(는) 리소스가 부족합니다.',
        '{{tainted}}에는 파드가 허용하지 않는 테인트가 있습니다.',
        '{{fitting}}만 남습니다.',
      ],
    },
    best: {
      title: [
        '{{if tied}}다음으로 점수를 매깁니다. {{node}}과(와) {{second}} 모두 {{score}}점이어서 무작위로 고릅니다.',
        '다음으로 점수를 매깁니다. {{node}} {{score}}점, {{second}} {{secondScore}}점입니다.',
      ],
      text: [
        '{{if NodeResourcesFit}}{{node}}의 여유 리소스가 더 많은 것이 주된 이유입니다.',
        '{{if NodeResourcesBalancedAllocation}}{{node}}의 CPU와 메모리 요청이 더 균형 잡힌 것이 주된 이유입니다.',
        '{{if PodTopologySpread}}같은 워크로드의 파드가 더 적은 것이 주된 이유입니다.',
        '{{if ImageLocality}}{{node}}에 이미지가 이미 있는 것이 주된 이유입니다.',
        '여유 리소스, 리소스 균형, 이미지 보유 여부가 점수에 반영됩니다.',
      ],
    },
    chosen: {
      title: '스케줄러가 {{node}}을(를) 선택하고 API 서버에 알립니다.',
      text: [
        '결정에 {{choiceUs}} 걸렸습니다. 스케줄러는 {{node}}과(와) 통신하거나 컨테이너를 시작하지 않습니다.',
        '스케줄러는 컨테이너를 시작하지 않습니다.',
      ],
    },
    bound: {
      title: '파드가 {{node}}에 바인딩됩니다.',
      text: '스케줄러의 역할은 여기까지입니다.',
    },
    told: {
      title: '{{node}}의 kubelet이 새 파드를 발견합니다.',
      text: 'kubelet이 컨테이너를 시작합니다. 실패해도 파드는 다시 스케줄링되지 않고 이 노드에 남습니다.',
    },
  },
  leader: {
    renewed: {
      title: '{{old}}의 {{component}}이(가) 리더 Lease를 마지막으로 갱신합니다.',
      text: '리더는 몇 초마다 Lease를 갱신합니다. 이제 갱신이 멈추지만 아직 감지되지 않습니다.',
    },
    idle: {
      title: '대기 중인 {{next}}은(는) 노드가 없는 파드를 보고도 처리하지 않습니다.',
      text: '스케줄러끼리 충돌하지 않도록 리더만 스케줄링합니다. 파드는 Pending 상태로 남습니다.',
    },
    asked: {
      title: '{{next}}이(가) 몇 초마다 Lease를 확인합니다.',
      text: '{{leaseUs}} 동안 갱신되지 않아 {{next}}이(가) 만료된 것으로 판단합니다.',
    },
    taken: {
      title: '{{next}}이(가) Lease를 획득해 리더가 됩니다.',
      text: '둘이 동시에 시도하면 먼저 도착한 갱신만 성공합니다.',
    },
    chosen: {
      title: [
        '{{waitedUs}} 동안 기다린 {{pod}}이(가) {{node}}에 스케줄링됩니다.',
        '{{pod}}이(가) {{node}}에 스케줄링됩니다.',
      ],
      text: '새 리더는 대기 중에도 캐시를 최신으로 유지했으므로 바로 시작할 수 있습니다.',
    },
    runs: {
      title: '{{pod}}이(가) {{node}}에서 실행됩니다.',
      text: '이전 리더의 마지막 갱신부터 {{totalUs}} 걸렸습니다. 실행 중이던 파드는 영향을 받지 않았습니다.',
    },
  },
  arrival: {
    joined: {
      title: '새 노드 {{node}}이(가) API 서버에 등록됩니다.',
      text: 'cloud-controller-manager가 노드를 초기화할 때까지 테인트가 파드 배치를 막습니다.',
    },
    refused: {
      title: 'cloud-controller-manager가 클라우드 API를 호출하지만 응답이 없습니다.',
      text: [
        '실행 중인 파드는 영향을 받지 않습니다. 새 노드와 {{pod}}만 기다립니다.',
        '실행 중인 파드는 영향을 받지 않습니다. 새 노드만 기다립니다.',
      ],
    },
    asked: {
      title: [
        '{{outUs}} 뒤에 다시 시도하자 클라우드가 응답합니다.',
        'cloud-controller-manager가 클라우드 API를 호출합니다.',
      ],
      text: [
        '그동안 {{tries}}번 실패했고, 간격을 늘려 가며 계속 재시도했습니다.',
        '머신의 인스턴스 유형과 영역을 조회합니다.',
      ],
    },
    named: {
      title: [
        '노드에 인스턴스 유형({{type}})과 영역({{zone}}) 레이블을 추가합니다.',
        '클라우드에서 받은 정보를 노드에 기록합니다.',
      ],
      text: '테인트도 제거하므로 이제 스케줄러가 {{node}}을(를) 선택할 수 있습니다.',
    },
    chosen: {
      title: '{{pod}}이(가) 바로 스케줄링됩니다.',
      text: '다른 노드에는 배치할 수 없던 파드입니다. 테인트가 제거되자 스케줄러가 다시 시도했습니다.',
    },
    routed: {
      title: '마지막으로 클라우드 네트워크에 {{node}}의 파드로 가는 라우트가 생성됩니다.',
      text: [
        '지금까지는 {{node}}에서만 {{cidr}}에 접근할 수 있었습니다. 조인에 {{totalUs}} 걸렸습니다.',
        '지금까지는 {{node}}에서만 이 파드에 접근할 수 있었습니다.',
      ],
    },
  },
  any: {
    message: {
      title: '{{from}}이(가) {{to}}에 메시지를 보냅니다: {{method}}',
      text: '{{about}}에 관한 메시지입니다.',
    },
  },
};

export const storyQuestions: Translation<typeof english.storyQuestions> = {
  birth: {
    text: '{{node}}은(는) 이 파드를 어떻게 알게 될까요?',
    choices: {
      'kube-scheduler': '스케줄러가 알려 줌',
      etcd: 'etcd가 알려 줌',
      'kube-apiserver': 'kube-apiserver를 워치함',
    },
  },
  loss: {
    text: '{{pod}}을(를) 대신할 새 파드는 언제 생길까요?',
    choices: { once: '즉시', toleration: '{{tolerationUs}} 뒤', back: '{{node}}이(가) 돌아오면' },
  },
  rollout: {
    text: '이전 파드는 언제부터 삭제될까요?',
    choices: { once: '즉시', ready: '새 파드 하나가 준비되면', all: '새 파드가 모두 준비되면' },
  },
  choice: { text: '어느 노드가 선택될까요?' },
  request: {
    text: '{{node}}은(는) 무엇을 보고 파드를 고를까요?',
    choices: { 'kube-apiserver': 'kube-apiserver', 'kube-scheduler': '스케줄러', linux: '노드에 있는 규칙' },
  },
  leader: {
    text: '대기 중인 스케줄러는 언제 리더가 될까요?',
    choices: { once: '즉시', lease: 'Lease가 만료되면', person: '관리자가 개입하면' },
  },
  arrival: {
    text: '지금 클라우드가 응답하지 않습니다. {{node}}은(는) 어떻게 될까요?',
    choices: { works: '그래도 파드를 받음', waits: '파드 없이 기다림', removed: '제거됨' },
  },
};

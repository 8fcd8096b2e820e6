import type { Translation } from '../../../../app/i18n/translation.ts';
import type { drillReport as english } from '../en/drill.ts';

export const drillReport: Translation<typeof english> = {
  title: '장애 훈련',
  headline: {
    dataLoss_other: '워크로드 {{count}}개의 데이터가 손실됩니다',
    outage_other: '워크로드 {{total}}개 중 {{count}}개가 중단됩니다',
    only: '워크로드가 중단되는 장애가 있습니다',
    degraded_other: '중단은 없지만 워크로드 {{count}}개의 가용성이 저하됩니다',
    none: '중단을 발견하지 못했습니다',
    untested: 'Ready 파드가 있는 워크로드가 없습니다',
  },
  totals: {
    tried_other: '장애 {{count}}건을 실행했습니다.',
    outage_other: '워크로드 {{count}}개가 중단됩니다.',
    onlyDegraded_other: '워크로드 {{count}}개의 가용성이 저하됩니다.',
    degraded_other: '그 밖에 워크로드 {{count}}개의 가용성이 저하됩니다.',
    blocked_other: '드레인 {{count}}건은 끝나지 않습니다.',
    untested_other: '오브젝트 {{count}}개는 시험하지 못했습니다.',
  },
  failure: { node: '{{target}} 전원 꺼짐', zone: '{{target}} 영역 전원 꺼짐', drain: '{{target}} 드레인' },
  kind: { node: '노드 장애', zone: '영역 장애', drain: '노드 드레인' },
  andMore: '{{names}} 외 {{more}}개',
  seconds_other: '{{count}}초',
  minutes: '{{minutes}}분',
  when: '{{failure}}: {{effect}}',
  loss: {
    title: '데이터 손실',
    text: '새 파드는 이전 파드의 파일 없이 시작합니다. 데이터 디렉터리에 PVC를 마운트하세요. 이 변경도 파드를 교체하므로 먼저 데이터를 백업하세요.',
    has: '**{{name}}**의 데이터가 손실됩니다.',
    when: '{{kinds}} 시 데이터가 손실됩니다.',
    emptyDir: '`{{image}}`의 데이터는 emptyDir 볼륨 `{{volume}}`(`{{path}}`)에 있어 파드와 함께 삭제됩니다.',
    ephemeral: '`{{image}}`의 데이터는 임시(ephemeral) 볼륨 `{{volume}}`(`{{path}}`)에 있어 파드와 함께 삭제됩니다.',
    hostPath:
      '`{{image}}`의 데이터는 hostPath 볼륨 `{{volume}}`(`{{path}}`)에 있어 이전 노드에 남고 새 파드로 옮겨지지 않습니다.',
    container:
      '`{{path}}`에 볼륨이 없으므로 `{{image}}`의 데이터는 컨테이너 자체의 파일 시스템에 저장되고 파드와 함께 삭제됩니다.',
    guess:
      '`{{image}}` 이미지는 데이터베이스로 보이지만 데이터용 퍼시스턴트 볼륨이 없어, 저장한 내용이 파드와 함께 삭제됩니다.',
    some: '파드 {{before}}개 중 {{pods}}개가 해당합니다. 나머지 파드에 복제본이 있어야만 데이터가 보존됩니다.',
  },
  secondNode: {
    assumed:
      '**{{name}}** 파드가 Pending 상태로 남는 것은 가정한 클러스터의 {{zone}}에 노드가 하나뿐이기 때문입니다. 그 영역에 노드를 하나 더 두자 파드가 교체되었습니다. 영역별 노드 수를 실제와 같게 설정해 다시 실행하세요.',
    replaced: '{{zone}}에 노드를 하나 더 두자 **{{name}}** 파드가 교체되었습니다.',
    attached:
      '{{zone}}에 노드를 하나 더 두어도 볼륨이 장애 노드에 연결된 채로 남아 **{{name}}** 파드가 시작되지 못했습니다.',
  },
  effect: {
    dataLost: '데이터가 손실됩니다.',
    someDataLost: '일부 파드의 데이터가 손실됩니다.',
    assumed: '파드가 Pending 상태로 남는 것은 가정한 클러스터의 {{zone}}에 노드가 하나뿐이기 때문입니다.',
    outage: '{{time}} 동안 동작하는 파드가 없습니다.',
    down: '동작하는 파드가 없고 복구되지 않습니다.',
    stranded: '동작하는 파드가 없고, 볼륨이 있는 영역에 파드를 실행할 다른 노드가 없어 복구되지 않습니다.',
    held: '동작하는 파드가 없고, 스테이트풀셋은 연결이 끊긴 노드의 파드를 교체하지 않으므로 복구되지 않습니다.',
    heldInZone:
      '동작하는 파드가 없고, 스테이트풀셋은 연결이 끊긴 노드의 파드를 교체하지 않으므로 복구되지 않습니다. 볼륨도 장애가 난 영역에 있습니다.',
    notEvicted: '동작하는 파드가 없고, 장애 노드의 파드가 축출되지 않아 복구되지 않습니다.',
    zoneLost: '동작하는 파드가 없고, 볼륨이 장애가 난 영역에 있어 복구되지 않습니다.',
    attached: '동작하는 파드가 없고, 볼륨이 장애 노드에 연결된 채로 남아 복구되지 않습니다.',
    mayBeDown: '동작하는 파드가 없고, 파드 배치 순서에 따라 복구되지 않을 수 있습니다.',
    capped: '{{time}}이 지나도 동작하는 파드가 없습니다.',
    operator: '오퍼레이터가 교체할 때까지 동작하는 파드가 없습니다.',
    budget: '파드가 {{before}}개에서 {{least}}개로 줄어 PDB가 요구하는 {{pods}}개에 못 미칩니다.',
    majority: '파드가 {{before}}개에서 {{least}}개로 줄어 과반수를 잃습니다. 쿼럼이 필요하다면 중단됩니다.',
    recovers: '{{time}} 뒤 복구됩니다.',
    lasts: '복구되지 않습니다.',
    blocked: 'PDB가 드레인을 막습니다.',
    short: '파드 {{before}}개 중 {{after}}개로 계속 동작합니다.',
    pending: '일부 파드가 시작되지 못합니다.',
  },
  cause: {
    'one-replica': {
      title: '레플리카가 하나뿐임',
      has: '**{{name}}**의 레플리카는 하나뿐입니다.',
      text: '노드에 장애가 나거나 노드를 드레인하면 새 파드가 Ready가 될 때까지 워크로드가 중단됩니다.',
    },
    'one-node': {
      title: '모든 레플리카가 한 노드에 있음',
      has: '**{{name}}**의 모든 레플리카가 한 노드에 있습니다.',
      text: '그 노드에 장애가 나면 모든 레플리카가 함께 멈춥니다.',
    },
    'one-zone': {
      title: '모든 레플리카가 한 영역에 있음',
      has: '**{{name}}**의 모든 레플리카가 한 영역에 있습니다.',
      text: '그 영역에 장애가 나면 모든 레플리카가 함께 멈춥니다.',
    },
    uneven: {
      title: '레플리카가 한곳에 몰려 있음',
      has: '**{{name}}**의 레플리카가 이곳에 몰려 있습니다.',
      text: '잃어도 되는 수보다 많은 레플리카가 한 노드나 영역에 있습니다.',
    },
    'two-members': {
      title: '멤버가 둘인 스테이트풀셋',
      has: '**{{name}}**의 멤버는 둘입니다.',
      text: '하나만으로는 과반수가 되지 않습니다. 멤버끼리 투표한다면 셋을 실행하세요. 그렇지 않다면 무시해도 됩니다.',
    },
    'no-controller': {
      title: '컨트롤러가 없는 파드',
      has: '**{{name}}**에는 컨트롤러가 없습니다.',
      text: '이 파드는 다시 생성되지 않습니다. 디플로이먼트나 스테이트풀셋으로 실행하세요.',
    },
    budget: {
      title: '중단을 전혀 허용하지 않는 PDB',
      has: '**{{name}}**의 PDB는 중단을 전혀 허용하지 않습니다.',
      text: '파드를 하나만 잃어도 PDB를 위반하므로 `kubectl drain`이 끝없이 재시도하고 노드 업그레이드가 멈춥니다. 레플리카가 하나뿐일 때 PDB를 완화하면 드레인 중에 잠시 중단됩니다.',
    },
    'no-capacity': {
      title: '여유 용량 부족',
      has: '남은 노드에 **{{name}}**의 파드가 들어갈 자리가 없습니다.',
      text: '새 파드가 Pending 상태로 남습니다. 노드를 추가하거나, 리소스 요청을 줄이거나, 중요한 파드의 우선순위를 높이세요.',
    },
    'zonal-volume': {
      title: '한 영역에 묶인 볼륨',
      has: '**{{name}}**의 볼륨이 있는 영역에 알맞은 노드가 더 없습니다.',
      text: '파드는 볼륨이 있는 영역에서만 실행할 수 있습니다. 그 영역에 여유 노드가 있으면 드레인할 때 파드를 옮길 수 있습니다. 영역 장애를 견디려면 데이터를 복제하거나 여러 영역에 걸친 스토리지를 사용하세요.',
    },
    operator: {
      title: '오퍼레이터가 관리하는 파드',
      has: '**{{name}}**의 파드는 오퍼레이터가 관리합니다.',
      text: 'Kubeglass에서는 오퍼레이터가 실행되지 않으므로 복구는 시험하지 못합니다. 레플리카를 여러 개 실행하는 방법은 오퍼레이터 문서에서 확인하세요.',
    },
    other: {
      title: '그 밖의 원인',
      has: '**{{name}}**의 파드가 줄어듭니다.',
      text: '예를 들어 다른 레플리카가 장애 전부터 Ready가 아니었거나, 파드가 선점되었거나, 의존하는 워크로드가 중단된 경우입니다.',
    },
  },
  obstacle: {
    managed: '{{detail}} 리소스가 소유하므로 패치해도 오퍼레이터가 되돌립니다. 그 리소스를 수정하세요.',
    database:
      '`{{detail}}` 이미지를 실행하므로 레플리카를 늘리면 데이터가 서로 다른 별개의 인스턴스가 됩니다. 오퍼레이터나 차트의 HA 모드로 제품 자체의 복제를 구성하거나, 관리형 서비스를 사용하거나, 중단 시간을 감수하세요.',
    'single-writer':
      '`{{detail}}` 볼륨에는 한 노드만 쓸 수 있어 레플리카를 늘려도 데이터를 공유하지 못합니다. 데이터를 데이터베이스, 오브젝트 스토리지, ReadWriteMany 볼륨으로 옮기거나, 애플리케이션 자체의 복제를 사용하거나, 중단 시간을 감수하세요.',
    'own-disks':
      '레플리카마다 클레임 템플릿 `{{detail}}`에서 별도의 디스크를 받습니다. 캐시처럼 그렇게 동작할 수 있는 애플리케이션이면 레플리카를 늘리세요.',
    same: '{{name}}의 설명이 여기에도 해당합니다(`{{detail}}`).',
    'pod-affinity':
      '필수 파드 어피니티 때문에 `{{detail}}` 파드 옆에서만 실행됩니다. 이 규칙을 preferred로 바꾸거나 그 파드부터 분산하세요.',
    'unlabeled-nodes':
      '분배 제약 조건이 `topology.kubernetes.io/zone` 레이블이 없는 노드({{detail}})를 제외합니다. `kubectl label node`로 레이블을 추가하세요.',
    'one-node-fits':
      '노드 셀렉터, 어피니티, 톨러레이션, 크기에 맞는 노드가 {{detail}}뿐입니다. 같은 조건의 노드를 추가하세요.',
    'few-zones':
      '사용할 수 있는 영역이 {{detail}}개뿐입니다. 영역 장애를 견디려면 두 영역에, 과반수를 유지하려면 세 영역에 노드가 있어야 합니다.',
  },
  advice: {
    replicas: '레플리카를 늘리고 분산하기',
    'spread-zones': '여러 영역에 분산하기',
    'spread-nodes': '여러 노드에 분산하기',
    budget: 'PDB가 중단 하나를 허용하게 하기',
    deployment: '디플로이먼트로 실행하기',
    nodes: '여유 노드 추가하기',
    tested: '시험 결과: 모든 장애에서 파드 {{before}}개 중 {{least}}개 이상이 계속 동작했습니다.',
    testedEach: '시험 결과: 모든 장애에서 워크로드마다 파드가 {{least}}개 이상 계속 동작했습니다.',
    partly: '시험 결과: 도움이 되지만 {{kinds}} 시에는 여전히 중단되거나 가용성이 저하됩니다.',
    fits: '시험 결과: 이 장애에서 Pending이던 파드가 노드에 배치되었습니다.',
    or: ' 또는 ',
    caveat: '애플리케이션을 여러 개 실행해도 되는지 먼저 확인하세요.',
    deletesData: '이 변경은 파드를 교체하므로 데이터가 삭제됩니다. 먼저 데이터를 퍼시스턴트 볼륨으로 옮기세요.',
    example: '아래는 {{name}}의 변경 내용입니다. 나머지도 비슷하며 명령은 워크로드마다 따로 있습니다.',
    above: '검증된 해결 방법은 위에 있습니다.',
  },
  notes: {
    budget: '드레인이 끝나지 않습니다. PDB {{budgets}}이(가) {{pods}} 파드의 축출을 막습니다.',
    gaveUp: '드레인이 오류로 중단됩니다: {{error}}',
    blocked: '{{minutes}}분이 지나도 드레인이 {{pods}} 파드를 기다립니다.',
    capped: '{{minutes}}분 뒤 훈련을 멈출 때까지도 클러스터가 계속 바뀌고 있었습니다.',
    dead: '{{names}} 서비스에 `publishNotReadyAddresses`가 설정되어 있어 멈춘 파드가 엔드포인트에 남아 계속 트래픽을 받습니다.',
    paused:
      '한 영역의 노드 대부분이나 클러스터의 모든 노드가 NotReady이면 쿠버네티스가 축출을 일시 중지하므로 그 노드의 파드 {{total}}개가 교체되지 않습니다.',
    unschedulable_other: '**{{name}}** 파드 {{amount}}개가 Pending 상태로 남습니다: {{why}}',
    starting_other: '**{{name}}** 파드 {{amount}}개가 Ready가 되지 않습니다: {{why}}',
    terminating:
      '스테이트풀셋은 연결할 수 없는 노드의 파드를 교체하지 않으므로 **{{name}}** 파드가 Terminating 상태로 남습니다.',
    terminatingAgain: '**{{name}}** 파드가 Terminating 상태로 남습니다.',
    'not-evicted':
      '**{{name}}** 파드는 톨러레이션 시간이 훈련 시간보다 길어 축출되지 않습니다. `tolerationSeconds`를 줄이세요.',
    volume: '볼륨이 있는 영역에 알맞은 노드가 남아 있지 않음.',
    outOfService:
      '꺼진 노드의 파드와 볼륨을 해제하려면 노드를 삭제하거나 `node.kubernetes.io/out-of-service:NoExecute` 테인트를 추가하세요.',
  },
  untested: {
    title: '시험하지 못한 항목',
    custom: '커스텀 리소스와 그 오퍼레이터가 생성할 워크로드: {{names}}',
    recovery: '오퍼레이터의 파드 교체: {{names}}',
    job: '잡과 그 밖의 일회성 파드: {{names}}',
    'scaled-to-zero': '파드를 요청하지 않는 워크로드: {{names}}',
    'not-ready': '장애 전부터 Ready 파드가 없는 워크로드: {{names}}',
    refused: '가져오지 못한 워크로드: {{names}}',
  },
  sections: {
    fixes: '검증된 해결 방법',
    findings: '발견한 문제',
    failures: '장애별 결과',
    already: '장애 전부터 Ready가 아닌 파드',
    assumptions: '가정',
    harmless_other: '중단이나 지속적인 영향이 없는 장애 {{count}}건',
    same: '결과가 같은 장애: {{names}}.',
    columns: '워크로드 | 장애 전 | 최저 | 장애 후 | 결과',
    change: '변경 내용 보기',
  },
  assume: {
    terms:
      '중단은 워크로드에 동작하는 파드가 하나도 없는 상태입니다. 가용성 저하는 파드가 PDB가 요구하는 수보다 적거나 스테이트풀셋이 과반수를 잃은 상태입니다.',
    standIns:
      '실제 이미지 대신 모의 프로그램(stand-in)이 실행됩니다. {{seconds}}초 뒤 프로브를 통과하며, 프로브가 없으면 바로 Ready가 됩니다. 크래시가 나지 않고 시작이 느려도 재시작되지 않으므로, 파드가 시작되는지는 `kubeglass check`로 확인하세요.',
    pods: '동작하는 파드 수만 셉니다. 워크로드 사이의 의존 관계나 남은 파드가 부하를 감당할 수 있는지는 확인하지 않습니다.',
    data: '데이터 손실은 알려진 데이터베이스이거나 이름이 데이터베이스로 보이는 이미지에 한해 볼륨 마운트를 보고 판단합니다. Redis와 같은 저장소는 영속성을 켜는 설정이 없으면 캐시로 간주합니다.',
    controlPlane:
      '컨트롤 플레인은 계속 동작합니다. 오토스케일러, 오퍼레이터, 클라우드 제공자가 노드를 교체하거나 삭제하지 않으며, 장애가 난 노드는 복구되지 않습니다.',
    timings:
      '쿠버네티스 v{{version}}의 기본값을 따릅니다. 노드는 약 50초 뒤 NotReady로 표시되고, 톨러레이션을 따로 지정하지 않은 파드는 그로부터 5분 뒤 축출됩니다. NotReady로 표시되기 전까지는 일부 요청이 그 노드의 파드로 전달되어 실패합니다.',
    ownTimings: '이 클러스터에서 바꾼 시간 설정을 제외하면 쿠버네티스 v{{version}}의 기본값을 따릅니다.',
    runs: '각 장애는 클러스터가 안정될 때까지 최대 {{minutes}}분 동안 따로 실행합니다. 드레인은 `kubectl drain --ignore-daemonsets --delete-emptydir-data --force`이며, 그 노드는 cordon 상태로 남습니다.',
    orders:
      '파드들이 여유 용량을 두고 경쟁하면 축출 순서를 최대 {{orders}}가지 비교하고, 그중 최대 {{runs}}가지를 끝까지 실행해 최악의 결과를 표시합니다. 더 나쁜 순서가 있을 수 있습니다.',
  },
};

import type { Translation } from '../../../../app/i18n/translation.ts';
import type { shops as english } from '../en/shops.ts';

export const shops: Translation<typeof english> = {
  title: '내 쇼핑몰 지키기',
  round: '라운드 {{round}}/{{rounds}}',
  roundAgain: '라운드 {{round}}/{{rounds}}, {{attempt}}번째 시도',
  rehearsal: '리허설: Bot은 컴퓨터가 플레이합니다',
  loading: '클러스터 준비 중…',
  unreachable: '서버가 응답하지 않습니다. 연결을 확인하고 다시 시도하세요.',
  full: '쇼핑몰은 {{max}}개까지 열 수 있습니다. 쇼핑몰이 있는 친구와 함께하세요.',
  backToShops: '쇼핑몰 현황으로',
  backToShop: '내 쇼핑몰로',
  resultIn: '결과까지 {{seconds}}초',
  placement: '{{node}}: shop {{shop}}개, cart {{cart}}개',
  replicas: '레플리카 설정은 shop {{shop}}개, cart {{cart}}개입니다.',
  gap_other: '트래픽이 꺼진 노드를 피하기 전까지 요청 {{count}}개가 실패했습니다.',
  yes: '예',
  no: '아니요',
  pause: '일시 정지',
  cancel: '취소',
  close: '닫기',
  start: {
    text: '학생마다 쇼핑몰을 하나씩 받아 장애에 대비하고 결과를 예측합니다. 강사가 장애를 일으킨 뒤 함께 토론합니다. 세 라운드에 약 20분이 걸립니다.',
    kept: '활동은 별도의 클러스터에서 진행됩니다. 활동을 끝내면 지금의 클러스터와 모든 작업이 돌아옵니다.',
    nobody: '아직 참여한 학생이 없습니다. 다음 화면에 참여 코드가 나옵니다.',
    joined_other: '{{count}}명이 참여했으며 리허설에서도 쇼핑몰을 받습니다. 시작한 뒤에도 참여할 수 있습니다.',
    rehearse: '봇 30개로 리허설',
    play: '학생들과 시작',
  },
  join: {
    code: '참여 코드',
    show: 'QR 코드 보기',
    hide: 'QR 코드 숨기기',
  },
  away: {
    loading: '쇼핑몰을 준비하고 있습니다.',
    prepare: '라운드 {{round}} 준비 시간입니다.',
    failure: '라운드 {{round}}: 장애가 시작되었습니다.',
    result: '라운드 {{round}}: 결과가 나왔습니다.',
    interrupted: '활동이 중단되었습니다.',
    private: '라운드 {{round}}: 수업으로 돌아가 대비하세요.',
  },
  interrupted: {
    title: '다른 클러스터가 쇼핑몰 클러스터를 대체했습니다.',
    text: '라운드를 다시 시작하거나, 활동을 끝내고 이전 클러스터로 돌아가세요.',
  },
  rounds: {
    power: {
      name: '노드 전원 꺼짐',
      task: '노드 하나가 꺼집니다. 대비하세요.',
      facts: '사용자는 shop에 접속하고, shop은 cart가 있어야 응답할 수 있습니다. 어느 노드를 끌지는 강사가 정합니다.',
      begins: '0초: 전원 꺼짐',
      takeaway:
        '앱의 모든 구성 요소는 다른 노드에도 파드가 있어야 하며, 없으면 파드가 교체될 때까지 중단됩니다. 있더라도 쿠버네티스가 알아차리기 전에는 요청이 일부 실패할 수 있습니다.',
      question: '토론: 어느 노드가 꺼져도 버틸 쇼핑몰은 어디일까요? 쇼핑몰을 선택하면 결과의 이유가 나옵니다.',
    },
    release: {
      name: '잘못된 릴리스',
      task: '잘못된 버전이 배포됩니다. 대비하세요.',
      facts: 'shop 버전 2는 실행은 되지만 8080 포트에서 연결을 받지 않습니다. 롤링 업데이트로 배포됩니다.',
      cause: '버전 2 배포',
      happening:
        '요청에 응답하지 못하는 버전 2가 배포되었습니다. 롤링 업데이트는 새 파드가 Ready가 되는 한 계속됩니다.',
      begins: '0초: 배포',
      takeaway:
        '롤링 업데이트는 Ready 상태를 믿고 진행합니다. 잘못된 버전을 막는 것은 readiness 프로브이며, 재시작이나 레플리카 추가로는 막지 못합니다.',
      question: '토론: 새 파드의 고장을 쿠버네티스가 어떻게 알 수 있을까요? 쇼핑몰을 선택하면 결과의 이유가 나옵니다.',
    },
    load: {
      name: '부하 세 배',
      task: '부하가 세 배로 늘어납니다. 대비하세요.',
      facts:
        '요청이 초당 5개에서 15개로 늘어납니다. CPU가 100m(코어의 10분의 1)인 shop 파드는 초당 최대 5개를 처리합니다.',
      cause: '부하 세 배로 늘리기',
      happening:
        '쇼핑몰마다 초당 15개의 요청이 들어옵니다. 파드가 바쁘면 요청이 대기하고, 2초 넘게 기다려야 하면 실패합니다.',
      begins: '0초: 부하 증가',
      takeaway:
        '일을 하는 파드에 평균 부하보다 넉넉한 CPU를 주세요. 오토스케일러도 CPU를 늘려 주지만, 부하가 늘어난 뒤에야 동작합니다.',
      question: '토론: CPU는 어느 파드에 얼마나 필요할까요? 쇼핑몰을 선택하면 결과의 이유가 나옵니다.',
    },
  },
  node: {
    drag: '끌어내면 꺼집니다',
    drop: '놓으면 꺼집니다',
    powerOff: '전원 끄기',
    powerOffNamed: '{{node}} 전원 끄기',
    off: '{{node}} 전원 꺼짐',
    short: '{{node}}: 꺼짐',
    believed: '쿠버네티스의 판단: {{believed}}',
    allOn: '세 노드 모두 켜져 있습니다.',
    unnoticed:
      '{{node}}의 전원이 꺼졌지만 쿠버네티스는 하트비트를 약 50초 동안 기다립니다. 그동안 서비스는 그 노드의 파드로 계속 요청을 보냅니다.',
    noticed:
      '쿠버네티스가 {{node}} 노드를 NotReady로 표시해 서비스가 그 노드의 파드를 제외합니다. 기본 설정에서는 5분이 더 지나야 파드가 축출됩니다.',
    shared: '모든 쇼핑몰이 함께 쓰는 노드',
  },
  status: {
    starting: '시작 중',
    up: '정상',
    lucky: '운 좋음',
    failing: '일부 실패',
    down: '중단',
    untested: '판정 불가',
  },
  summary: {
    waiting: '참여해서 쇼핑몰을 받으세요.',
    waitingText: '학생이 참여하면 여기에 쇼핑몰이 나타납니다.',
    votes_other: '{{all}}명 중 {{count}}명이 예측했습니다.',
    quota: 'shop에는 cart가 필요하고, 쿼터는 파드 {{pods}}개입니다.',
    up_other: '쇼핑몰 {{all}}개 중 {{count}}개가 정상입니다.',
    wereUp_other: '{{seconds}}초 뒤에는 {{all}}개 중 {{count}}개가 정상이었습니다.',
    none: '판정할 수 있는 쇼핑몰이 없습니다.',
    lucky_other: '그중 {{count}}개는 운이 좋았을 뿐입니다.',
    predicted_other: '{{count}}명이 정상을 예측했습니다.',
    untested_other: '그 밖의 {{count}}개는 판정할 수 없습니다.',
    previous: '지난 시도에서는 {{shops}}개 중 {{up}}개가 운에 기대지 않고 버텼습니다.',
  },
  hint: {
    prepare:
      '타일의 세 칸은 node-1, node-2, node-3에 놓인 그 쇼핑몰의 파드입니다. 대비하고 예측할 시간을 2분쯤 준 뒤 위에서 장애를 일으키세요.',
    failure: '타일의 숫자는 실패한 요청 수입니다. 모든 요청이 실패하면 중단으로 표시됩니다.',
  },
  tile: {
    preparing: '준비 중…',
    predicted: '✓ 예측 완료',
    failed_other: '요청 {{count}}개 실패',
    quota: '쿼터 초과',
    missing: '{{app}} {{kind}} 없음',
    otherApp: '다른 이미지',
    selector: '셀렉터 불일치',
    otherPods: '쿼터 초과',
    probe: '프로브 포트 오류',
  },
  problems: {
    quota: '레플리카 추가나 롤링 업데이트에 필요한 새 파드를 만들 쿼터가 없습니다. 파드의 수나 크기를 줄이세요.',
    missing: '{{app}} {{kind}} 오브젝트가 없습니다. 처음부터 다시를 누르면 다시 만들어집니다.',
    otherApp:
      '서비스가 다른 이미지의 파드를 선택하고 있어 결과를 판정할 수 없습니다. 처음부터 다시를 누르면 복구됩니다.',
    selector: '{{app}} 서비스의 셀렉터와 일치하는 {{app}} 파드가 없습니다. 셀렉터를 고치거나 처음부터 다시를 누르세요.',
    otherPods:
      '쇼핑몰과 무관한 파드가 필요한 쿼터를 차지하고 있습니다. 그 워크로드를 삭제하거나 처음부터 다시를 누르세요.',
    probe: '프로브가 shop의 8080 포트를 검사하지 않습니다. 정상 파드도 Ready가 될 수 없습니다.',
  },
  legend: {
    shop: 'shop 파드',
    cart: 'cart 파드',
    new: '버전 2',
    large: 'CPU 2배',
    other: '기타 파드',
    unready: 'Ready 아님',
  },
  chart: {
    title: '요청:',
    answered_other: '성공 {{count}}개',
    failed_other: '실패 {{count}}개',
    judged: '{{from}}–{{to}}초로 결과 판정',
  },
  compare: {
    open: '두 개 비교',
    close: '전체 보기',
    left: '왼쪽 쇼핑몰',
    right: '오른쪽 쇼핑몰',
    default: '기본값',
  },
  rewind: {
    label: '되감기',
    replay: '다시 보기',
    play: '재생',
    time: '{{seconds}}초',
  },
  steps: {
    again: '고쳐서 다시 도전',
    next: '다음 라운드',
    skip: '결과로 건너뛰기',
    undo: '장애 취소',
    resume: '시계 재개',
    more: '더 보기',
    stage: '학생 화면처럼 클러스터 보기',
    round: '라운드 {{round}} 시작: {{name}}',
    roundText: '모두 새 쇼핑몰을 받습니다. 지금의 쇼핑몰은 더 이상 비교하거나 되감을 수 없습니다.',
    confirmRound: '시작',
    end: '활동 끝내기',
    endText: '쇼핑몰과 결과가 삭제되고, 모두 활동 전의 클러스터로 돌아갑니다.',
    confirmEnd: '끝내기',
    againText:
      '모든 쇼핑몰이 장애 직전으로 돌아가고 학생들이 다시 예측합니다. 이번 시도는 더 이상 비교하거나 되감을 수 없으며, 그 뒤에 학생이 연 편집기는 저장되지 않고 닫힙니다.',
  },
  own: {
    up: '내 쇼핑몰은 정상입니다.',
    lucky: '정상이지만 운이 좋았을 뿐입니다.',
    failing: '내 쇼핑몰의 요청 일부가 실패합니다.',
    down: '내 쇼핑몰이 중단되었습니다.',
    untested: '내 쇼핑몰은 판정할 수 없습니다.',
    failed_other: '지금까지 요청 {{count}}개가 실패했습니다.',
    previous: '지난 시도: {{status}}.',
    creating: '쇼핑몰을 만드는 중…',
    locked: '준비한 그대로 시험하기 위해 다음 시도까지 모든 쇼핑몰의 변경이 잠깁니다.',
    paused: '강사가 클러스터를 일시 정지했습니다.',
    lesson: '레슨 열기: {{title}}',
    recentFailures: '최근 몇 초 사이에 요청이 실패했습니다. 복구한 뒤에도 정상으로 표시되기까지 최대 20초가 걸립니다.',
  },
  controls: {
    title: '내 쇼핑몰 설정',
    shop: 'shop 레플리카',
    cart: 'cart 레플리카',
    cpu: 'shop 파드당 CPU',
    liveness: 'liveness 프로브',
    readiness: 'readiness 프로브',
    autoscaler: '오토스케일러(HPA)',
    about: {
      liveness: '응답하지 않는 컨테이너를 재시작합니다',
      readiness: '응답하지 않는 파드를 Ready에서 제외합니다',
      autoscaler: 'CPU 사용량에 따라 shop 레플리카를 조절합니다',
    },
    less: '{{label}} 줄이기',
    more: '{{label}} 늘리기',
    automatic: '오토스케일러가 조절합니다',
  },
  quota: {
    pods: '현재 쿼터 사용량: 파드 {{pods}}/{{maxPods}}개',
    both: '현재 쿼터 사용량: 파드 {{pods}}/{{maxPods}}개, CPU {{cpu}}m/{{maxCpu}}m',
    over: {
      pods: '쿼터는 파드 {{pods}}개입니다. 먼저 하나를 줄이세요.',
      cpu: 'CPU 쿼터는 {{cpu}}m입니다. 먼저 다른 값을 줄이세요.',
    },
  },
  predict: {
    title: '예측',
    question: '장애 {{seconds}}초 뒤에 정상일까요?',
    hint: '준비가 끝나면 예측하세요.',
    counted: '제출했습니다. 강사를 기다리세요.',
    up: '정상일 것으로 예측했습니다.',
    down: '정상이 아닐 것으로 예측했습니다.',
  },
  yaml: {
    title: '클러스터에 저장된 내 YAML(일부)',
    ran: '방금 실행한 명령:',
    terminal: 'kubectl 사용',
    startOver: '처음부터 다시',
    startOverText: '내 네임스페이스의 워크로드와 서비스를 삭제하고, 라운드를 시작할 때의 쇼핑몰을 다시 만듭니다.',
  },
  brief: {
    late: '늦게 시작',
    otherApp: '다른 이미지',
    missing: '{{app}} {{kind}} 없음',
    selector: '셀렉터 불일치',
    brokenBefore: '이미 중단됨',
    unexplained: '원인 불명',
    spread: '둘 다 분산됨',
    replaced: '일찍 교체됨',
    oneNode: '{{app}} 분산 안 됨',
    lostAll: '남은 {{app}} 없음',
    heldBack: '롤아웃 멈춤',
    noRoom: 'v2 자리 없음',
    noRollout: 'v2 시작 안 됨',
    noProbe: '프로브 없음',
    onlyLiveness: 'liveness만 있음',
    probePassed: 'v2가 프로브 통과',
    wasReady: 'v2가 Ready였음',
    oldPodsGone: 'v1 먼저 삭제됨',
    enoughCpu: 'CPU 여유 있음',
    scaledUp: 'HPA가 확장',
    notScaled: 'HPA 확장 부족',
    noHeadroom: 'CPU 여유 없음',
    tooLittleCpu: 'CPU 부족',
    notReplaced: '교체 안 됨',
    powerBack: '노드 복구됨',
    neverReady: 'v2 Ready 안 됨',
    noPod: '이미 중단됨',
    wrongProbe: '프로브 포트 오류',
    missed: '장애가 비껴감',
    noRoomToScale: 'HPA 자리 없음',
  },
  reasons: {
    late: '장애가 시작될 때 아직 쇼핑몰이 열리지 않았습니다. 다음 시도부터 참여합니다.',
    otherApp: '서비스가 다른 이미지의 파드를 선택하고 있어 결과를 판정할 수 없습니다.',
    missing:
      '장애가 시작될 때 이미 {{app}} {{kind}} 오브젝트가 없어서, 모든 요청에 필요한 {{app}} 파드에 요청이 닿지 못했습니다.',
    selector:
      '장애가 시작될 때 이미 {{app}} 서비스의 셀렉터와 일치하는 {{app}} 파드가 없어 엔드포인트가 없었습니다. 모든 요청에는 {{app}} 파드가 필요합니다.',
    brokenBefore:
      '파드는 Ready였지만 장애 전부터 모든 요청이 실패했습니다. 서비스의 셀렉터와 포트, 네트워크 정책을 확인하세요.',
    unexplained: '요청이 실패했지만 이 라운드의 일반적인 원인은 아닙니다. kubectl로 파드, 이벤트, 로그를 살펴보세요.',
    spread: 'shop과 cart 모두 파드가 서로 다른 노드에 있어, 어느 노드가 꺼져도 하나씩은 남습니다.',
    replaced:
      '{{node}} 노드가 꺼져 {{app}} 파드가 남지 않았지만 다른 파드가 제때 Ready가 되었습니다. 기본값으로는 5분 넘게 걸리며, tolerationSeconds가 짧으면 빨라집니다.',
    oneNode_other:
      'Ready인 {{app}} 파드({{count}}개)가 {{node}}에만 있었습니다. 그 노드가 꺼졌다면 하나도 남지 않았을 것입니다.',
    lostAll_other:
      '모든 요청에 필요한 {{app}} 파드({{count}}개)가 {{node}}에만 있었습니다. 기본 설정에서는 5분 넘게 지나야 파드가 교체됩니다.',
    heldBack:
      'readiness 프로브 때문에 버전 2가 Ready가 되지 못했습니다. 버전 2에는 요청이 가지 않았고, 롤아웃이 멈춰 버전 1이 계속 응답했습니다.',
    noRoom:
      '쿼터가 가득 차 버전 2 파드를 시작하지 못했습니다. 정상 릴리스도 막히므로 성공으로 치지 않습니다. 파드 한 개의 여유를 남기세요.',
    noRollout:
      '버전 2 파드가 시작되지 않아 성공으로 치지 않습니다. shop 디플로이먼트가 일시 정지 상태는 아닌지, 새 파드를 스케줄할 수 있는지 확인하세요.',
    noProbe:
      'readiness 프로브가 없으면 파드는 시작하자마자 Ready가 됩니다. 그래서 버전 2가 정상으로 취급되어 서비스가 요청을 보냈습니다.',
    onlyLiveness:
      'liveness 프로브는 고장 난 버전을 재시작할 뿐입니다. readiness 프로브가 없어 파드가 시작하자마자 Ready가 되어 요청을 받았습니다.',
    probePassed:
      '버전 2가 readiness 프로브를 통과해 요청을 받았습니다. 프로브는 사용자가 쓰는 8080 포트를 검사해야 합니다.',
    wasReady:
      '버전 2 파드가 Ready가 되어 서비스가 요청을 보낼 수 있었습니다. 마지막 구간에 우연히 요청을 받지 않았을 뿐입니다.',
    oldPodsGone:
      '버전 2는 Ready가 되지 못했고 Ready인 버전 1 파드도 남지 않았습니다. 디플로이먼트의 strategy와 maxUnavailable을 확인하세요.',
    enoughCpu:
      'shop의 CPU는 합계 {{cpu}}m였고 부하는 {{needed}}m를 씁니다. 남는 CPU가 순간적으로 몰리는 요청을 처리합니다.',
    scaledUp:
      '오토스케일러가 레플리카를 더 요청해, 쿼터 안에서 Ready인 shop 파드가 {{from}}개에서 {{to}}개로 늘었습니다. 부하를 측정한 뒤에야 동작하므로 그 전에는 요청이 실패할 수 있습니다.',
    notScaled:
      '오토스케일러가 있는데도 shop의 CPU는 {{cpu}}m뿐이었고 부하는 {{needed}}m를 씁니다. 오토스케일러는 maxReplicas, 목표값, 쿼터의 제한을 받습니다.',
    noHeadroom:
      'shop의 CPU가 부하가 쓰는 {{needed}}m와 똑같았습니다. 여유가 없으면 요청이 조금만 몰려도 실패할 수 있습니다. 이번 실패율은 {{percent}}%이며 2%까지 정상으로 봅니다.',
    tooLittleCpu:
      'shop의 CPU는 합계 {{cpu}}m였는데 부하는 {{needed}}m를 씁니다. CPU가 넉넉히 필요한 쪽은 cart가 아니라 shop 파드입니다.',
    notReplaced:
      '{{node}} 노드가 꺼져 {{app}} 파드가 남지 않았습니다. 파드는 일찍 축출되었지만 새 파드가 제때 Ready가 되지 못했습니다. 새 파드에도 쿼터가 필요하며, 종료 중인 파드도 쿼터를 차지합니다.',
    powerBack: '끝나기 전에 노드가 다시 켜져 이번 시도는 판정하지 않습니다.',
    neverReady:
      '버전 2가 Ready가 되지 못해 롤아웃이 멈추고 버전 1이 계속 응답했습니다. readiness 프로브 외에 startup 프로브도 같은 효과를 냅니다.',
    noPod: '모든 요청에 필요한 {{app}} 파드 중 Ready인 것이 장애 전부터 없었습니다.',
    wrongProbe:
      '프로브가 shop이 쓰지 않는 포트를 검사합니다. 정상 릴리스도 막히므로 성공으로 치지 않습니다. 8080 포트를 사용하세요.',
    missed:
      '{{app}} 파드는 {{node}}에만 있고, 짧은 톨러레이션으로 빨리 교체되도록 설정되어 있습니다. 다른 노드가 꺼져 그 설정은 시험되지 않았습니다.',
    noRoomToScale:
      '쿼터가 가득 차 오토스케일러가 shop 파드를 늘리지 못했습니다. shop의 CPU는 {{cpu}}m였고 부하는 {{needed}}m를 씁니다. cart 같은 다른 파드를 줄이세요.',
  },
  pausedAt: '일시 정지, {{seconds}}초 남음',
  hadProblem: {
    quota: '장애 전부터 쿼터 때문에 만들지 못한 파드가 있었습니다.',
    otherPods: '쇼핑몰과 무관한 파드가 쿼터를 차지하고 있었습니다.',
    selector: '{{app}} 서비스의 셀렉터와 일치하는 {{app}} 파드가 없었습니다.',
    missing: '{{app}} {{kind}} 오브젝트가 없었습니다.',
    probe: '프로브가 잘못된 포트를 검사했습니다.',
  },
  recap: {
    title: '요약',
    try: '{{attempt}}번째 시도: {{shops}}개 중 {{up}}개 정상(운 제외)',
    untested: '{{attempt}}번째 시도: 판정 불가',
  },
  briefing: {
    title: '학생 화면 보기',
    pods: '쿼터는 파드 {{pods}}개입니다.',
    both: '쿼터는 파드 {{pods}}개와 CPU {{cpu}}m입니다.',
    text: '학생은 각자의 기기에서 이 설정이나 kubectl을 사용합니다. 그런 다음 장애 {{seconds}}초 뒤에 쇼핑몰이 정상일지 예측합니다.',
  },
};

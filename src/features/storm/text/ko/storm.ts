import type { storm as english } from '../en/storm.ts';
import type { Translation } from '../../../../app/i18n/translation.ts';

export const storm: Translation<typeof english> = {
  contents: '장애 미션',
  label: '장애 미션',
  title: '오늘의 장애 미션',
  link: {
    badDay: '“{{name}}”은(는) 올바른 날짜가 아닙니다. 2026-12-22 형식으로 입력하거나 배우기에서 선택하세요.',
    forged: '노드나 장애 구성이 그날의 장애 미션과 달라 링크를 열지 않았습니다. 원래 미션은 배우기에서 시작하세요.',
  },
  card: {
    about: '10분간의 노드 장애와 트래픽 급증에 대비하세요. 같은 날에는 모두에게 같은 장애가 일어납니다.',
    day: '날짜',
    begin: '시작',
    yesterday: '어제 미션의 풀이 보기',
  },
  before: {
    title_other: '{{count}}분 뒤에 장애 미션이 시작됩니다.',
    text: '노드에 장애가 나고 트래픽이 급증합니다. 레플리카와 노드를 늘리면 도움이 되지만 코인이 듭니다.',
  },
  prepare: '쇼핑몰 준비하기',
  change: '쇼핑몰 변경',
  start: '장애 미션 시작',
  minute: '{{current}}/{{total}}분',
  coins: '{{coins}}코인',
  strip: '{{total}}분 중 {{good}}분 양호',
  quiet: { title: '장애 미션이 진행 중입니다.', text: '지금도 쇼핑몰을 변경할 수 있습니다.' },
  spike: {
    title: '트래픽이 초당 {{rate}}건으로 급증했습니다.',
    overloaded: '요청이 느려지거나 시간 초과됩니다. 지금이라도 레플리카를 늘리면 도움이 됩니다.',
    failing: '일부 요청이 실패하고 있습니다.',
    served: '쇼핑몰이 요청을 잘 처리하고 있습니다.',
  },
  plan: {
    rules:
      '요청 100건에 응답하면 2코인을 얻고, 100건이 실패하면 5코인을 잃습니다. 레플리카와 노드는 쓰지 않아도 1분마다 코인이 듭니다.',
    noShop: '디플로이먼트 "shop"이 삭제되었습니다. 실행 취소로 복구하세요.',
    replicas: '레플리카',
    nodes: '노드',
    lines: '같은 작업을 하는 kubectl 명령',
    noLines: '위의 설정을 바꾸면 명령이 표시됩니다.',
    cost: '1분에 {{coins}}코인',
    apply: '적용',
    close: '닫기',
  },
  precautions: {
    spread: {
      title: '레플리카를 여러 영역에 분산',
      about: '토폴로지 분배 제약 조건을 쓰면 영역 하나에 장애가 나도 그 영역의 파드만 잃습니다.',
    },
    strong: {
      title: '레플리카마다 CPU 두 배',
      about: '레플리카 2개보다 저렴하지만, 장애가 나면 잃는 용량도 두 배입니다.',
    },
    impatient: {
      title: '장애 노드 톨러레이션 단축',
      about: '5분이 아니라 20초 뒤에 파드를 축출합니다. 노드가 돌아올 때까지 이전 파드와 새 파드의 비용을 모두 냅니다.',
    },
    probe: {
      title: 'readiness 프로브 추가',
      about: '파드가 Ready가 된 뒤에만 요청을 받으므로 새 파드의 투입이 조금 늦어집니다.',
    },
    budget: {
      title: 'PDB(PodDisruptionBudget) 추가',
      about: '드레인할 때 레플리카를 한 번에 하나만 축출합니다. 노드 장애에도 도움이 될까요?',
    },
  },
  result: {
    title: '장애 미션이 끝났습니다: {{coins}}코인',
    answered: '요청 {{total}}건 중 {{answered}}건에 응답했습니다.',
    noneFailed: '실패한 요청이 없습니다.',
    worst_other: '{{minute}}분째에 가장 많은 {{count}}건이 실패했습니다.',
    spent: '레플리카와 노드에 {{coins}}코인이 들었습니다.',
    practice: '연습 기록',
    copy: '결과 복사',
    copied: '복사됨',
    again: '다시 도전',
    close: '결과 닫기',
  },
  par: {
    unprepared: '준비 없이',
    yours: '내 점수',
    good: '좋은 점수',
    computing: '같은 미션을 준비 없이 한 번, 준비하고 한 번 실행하는 중…',
    failed: '비교할 점수를 계산하지 못했습니다.',
    retry: '다시 계산',
  },
  causes: {
    nodeFailed:
      '{{node}}에 장애가 났는데도 요청이 계속 전달되었습니다. 쿠버네티스는 노드가 `NotReady`로 표시될 때까지 그 노드를 계속 사용합니다.',
    notSpread: '파드 {{total}}개 중 {{count}}개가 장애가 난 {{node}}에 있었습니다. 레플리카를 여러 노드에 분산하세요.',
    allLost_other: '쇼핑몰의 파드 {{count}}개가 모두 장애가 난 노드에 있었습니다. 레플리카를 늘리세요.',
    overloaded_other:
      '요청을 처리하던 파드 {{count}}개로는 급증한 트래픽을 감당하지 못해 요청이 시간 초과되었습니다. 레플리카를 늘리세요.',
    pending_other:
      '파드가 부족했는데, 실행할 수 있는 노드가 없어 {{count}}개가 `Pending` 상태였습니다. 파드의 리소스 요청을 노드의 용량과 비교해 보세요.',
    cordoned_other: '파드가 부족했는데, {{node}}이(가) 코든(cordon)된 동안 {{count}}개가 `Pending` 상태였습니다.',
    notServing:
      '응답할 수 없는 파드에 요청이 전달되었습니다. readiness 프로브를 쓰면 이런 파드가 서비스의 엔드포인트에서 제외됩니다.',
    noneReady: 'Ready 상태인 파드가 하나도 없어 서비스에 엔드포인트가 없었습니다.',
    noPods: '쇼핑몰의 파드가 하나도 없어 서비스에 엔드포인트가 없었습니다.',
  },
  lessons: {
    'node-dies': '노드 장애 배우기',
    'scale-out': '스케일링 배우기',
    affinity: '파드 분산 배우기',
    probes: '프로브 배우기',
    'requests-limits': '리소스 요청과 제한 배우기',
    draining: '노드 드레인 배우기',
    'pod-dies': '파드 교체 배우기',
  },
  practice: {
    forged: '그날의 장애 미션과 시작 조건이 달라 연습 기록으로 처리됩니다.',
    users: '트래픽을 직접 변경하여 연습 기록으로 처리됩니다.',
    weather: '미션의 장애를 직접 되돌려 연습 기록으로 처리됩니다.',
    shop: '쇼핑몰의 이미지를 바꾸어 연습 기록으로 처리됩니다.',
  },
};

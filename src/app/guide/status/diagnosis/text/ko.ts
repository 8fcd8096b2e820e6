import type { Translation } from '../../../../i18n/translation.ts';
import type { diagnosis as english } from './en.ts';
import { korean } from './ko/shared/index.ts';

export const diagnosis: Translation<typeof english> = {
  ...korean,
  eyebrow: '가장 유력한 원인',
  eyebrowPast: '이 시점의 가장 유력한 원인',
  lesson: '레슨: {{title}}',
  moreMistakes: '표시하지 않은 실수: {{more}}개.',
  failing: {
    none: '{{name}} 서비스의 사용자 요청이 모두 실패합니다.',
    most: '{{name}} 서비스의 요청이 대부분 실패합니다.',
    few: '{{name}} 서비스의 요청이 일부 실패합니다.',
    oneIn: '{{name}} 서비스의 요청 {{total}}개 중 1개가 실패합니다.',
  },
  ownLimit: 'Kubeglass의 한계가 원인일 수 있습니다.',
  edit: '{{name}} 편집',
  show: '{{name}} 보기',
  chain: {
    title: '{{because}} {{symptom}}.',
    share: {
      none: '요청이 모두 실패합니다',
      most: '요청이 대부분 실패합니다',
      few: '요청이 일부 실패합니다',
      oneIn: '요청 {{total}}개 중 1개가 실패합니다',
    },
    call: '{{from}}의 호출이 실패합니다',
    because: {
      cannotStart: '{{to}} 파드가 시작되지 않아',
      crashes: '{{to}} 파드가 계속 종료되어',
      memory: '{{to}}의 메모리가 부족해',
      noPods: '{{to}}에 파드가 없어',
      notReady: '{{to}}에 Ready 상태인 파드가 없어',
      port: '{{to}}의 포트가 맞지 않아',
      policy: '네트워크폴리시가 {{to}} 연결을 차단해',
      dnsPolicy: '네트워크폴리시가 {{from}}의 DNS 조회를 차단해',
      name: '{{from}}에서 {{to}} 주소를 찾지 못해',
      errors: '{{to}}에서 오류로 응답해',
      slow: '{{to}}의 응답이 늦어',
      unreachable: '{{from}}에서 {{to}}에 연결하지 못해',
    },
    step: '{{from}} → {{to}}',
    and: ', ',
    path: '호출 경로는 {{steps}}입니다.',
    guess: '{{to}} 호출은 `{{source}}`에서 추측한 것입니다.',
    unnoticed:
      '실제 사용자는 오류를 받을 수 있습니다. Kubeglass는 {{name}}에 연결되는지만 확인하므로 모의 사용자는 오류를 받지 않습니다. 오류가 전달되게 하려면 앱 보기에서 {{name}}에 대한 추정한 호출을 확정하세요.',
    change: '추측 수정',
  },
  sent: { pod: '{{pod}} 파드가 보낸 요청이 실패했습니다.', you: '방금 보낸 요청이 실패했습니다.' },
  namespace: {
    hidden: '원인은 필터로 숨긴 `{{namespace}}` 네임스페이스에 있습니다.',
    named: '원인은 `{{namespace}}` 네임스페이스에 있습니다.',
    capacity: '다른 네임스페이스에 있는 파드의 요청도 함께 계산합니다.',
  },
  phase: {
    unnoticed: '쿠버네티스에는 아직 Ready로 표시됩니다.',
    waiting: '노드가 NotReady이므로 서비스는 이 노드의 파드를 사용하지 않습니다.',
    over: '노드는 NotReady이며, 축출할 파드는 남아 있지 않습니다.',
  },
  phases: {
    unnoticed: '아직 Ready로 표시되는 노드가 있습니다.',
    waiting: '노드가 모두 NotReady이므로 그 노드의 파드도 Ready로 보지 않습니다.',
    over: '노드는 모두 NotReady이며, 축출할 파드는 남아 있지 않습니다.',
  },
  evicted_other:
    '이 노드에서 파드 {{count}}개가 축출되거나 거부되었습니다. 스케줄러가 이 노드에 다시 배정한 대체 파드도 함께 셉니다.',
  servedByStaleRules:
    '`{{name}}` 서비스에 Ready 엔드포인트가 없는데도 요청은 성공합니다. kube-proxy가 이 변경을 받지 못해 각 노드의 이전 규칙이 계속 파드로 트래픽을 보내기 때문입니다.',
  rollout: {
    serving_other: '롤아웃은 멈췄지만 이전 파드가 계속 요청을 처리합니다.',
    ready_other: '롤아웃은 멈췄지만 이전 파드 {{count}}개는 아직 Ready 상태입니다.',
    gone: '롤아웃이 멈췄고, 이전 파드는 남아 있지 않습니다.',
    outdated:
      '파드가 아직 이전 템플릿을 사용합니다. 스테이트풀셋은 Ready가 아닌 파드를 교체하지 않으므로 직접 삭제하세요.',
    deletePod: '스테이트풀셋을 롤백한 뒤에도 멈춘 파드가 남아 있으면 직접 삭제하세요.',
  },
  log: { last: '종료 전 마지막 로그:', empty: '컨테이너가 로그를 남기지 않고 종료되었습니다.' },
};

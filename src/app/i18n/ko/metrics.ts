import type { metrics as en } from '../en/metrics.ts';
import type { Translation } from '../translation.ts';

export const metrics: Translation<typeof en> = {
  title: '노드와 파드의 사용량',
  filter: '이름으로 필터링',
  filterHint: '노드나 파드',
  window: '시간 범위',
  minutes: '{{value}}분',
  noServer: '이 클러스터에는 metrics-server가 없어 사용량을 측정하지 않습니다. “클러스터 만들기”에서 켤 수 있습니다.',
  empty: 'metrics-server가 15초 간격으로 두 번 수집한 뒤에 사용량이 표시됩니다.',
  nothingFound: '이름이 일치하는 노드나 파드가 없습니다.',
  users: '사용자',
  autoscalers: '오토스케일러',
  nodes: '노드',
  pods: '사용량 상위 파드',
  cpu: 'CPU',
  memory: '메모리',
  requested: '{{amount}} 요청',
  limited: '제한 {{amount}}',
  allocatable: '할당 가능 {{amount}}',
  answers: '최근 1초: 성공 {{answered}}건, 실패 {{failed}}건, 응답 시간 {{latency}}',
  unanswered: '{{count}}건 실패',
  legend: { used: '사용', request: '요청', limit: '제한' },
};

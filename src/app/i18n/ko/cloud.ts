import type { cloud as english } from '../en/cloud.ts';
import type { Translation } from '../translation.ts';

export const cloud: Translation<typeof english> = {
  provider: '클라우드 제공자',
  api: '클라우드 API',
  creating_other: 'VM {{count}}대 생성 중',
  refused: '새 VM 생성 거부',
  quota: '할당량',
  machines: {
    name: 'VM 할당량',
    left_other: '남은 할당량: VM {{count}}대',
    full: 'VM 할당량 도달',
    help: '컨트롤 플레인을 포함해 가상 머신(VM) {{limit}}대 중 {{used}}대를 사용 중입니다.',
  },
  balancers: {
    name: '로드 밸런서 할당량',
    used: '할당량: {{used}}/{{limit}} 사용',
    help: '로드 밸런서 {{limit}}개 중 {{used}}개를 사용 중입니다.',
  },
  short: { creating: '{{count}}대 생성 중', refused: '거부됨' },
  earlier: '이전 호출:',
  call: {
    findMachine: 'VM {{name}} 조회',
    createMachines_other: 'VM {{count}}대 생성',
    deleteMachine: 'VM {{name}} 삭제',
    createBalancer: '{{name}}의 로드 밸런서 생성',
    updateBalancer: '{{name}}의 로드 밸런서 갱신',
    deleteBalancer: '{{name}}의 로드 밸런서 삭제',
    createRoute: '{{name}}의 라우트 생성',
    deleteRoute: '{{name}}의 라우트 삭제',
  },
  outcome: { pending: '진행 중', accepted: '접수됨', done: '완료', notFound: '찾을 수 없음', overQuota: '할당량 초과' },
};

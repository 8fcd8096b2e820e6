import type { controlPlanes as english } from '../en/control-planes.ts';
import type { Translation } from '../translation.ts';

export const controlPlanes: Translation<typeof english> = {
  leader: '리더',
  follower: '팔로워',
  learner: '러너',
  candidate: '후보',
  off: '꺼짐',
  term: 'Raft 임기 {{term}}',
  standby: '대기',
  standbyHelp: '리더만 작업합니다. 대기 중인 인스턴스는 리더의 Lease가 만료되면 작업을 이어받습니다.',
  noLease: 'API 서버가 Lease를 저장하지 못하는 동안에는 리더가 될 수 없습니다',
  external: {
    name: '외부 etcd',
    help: '멤버마다 별도의 머신에서 실행되므로 컨트롤 플레인 노드에 장애가 나도 계속 실행됩니다.',
  },
  stacked: {
    name: '중첩된 etcd',
    help: '각 멤버가 컨트롤 플레인 노드에서 실행되므로 그 노드에 장애가 나면 함께 중지됩니다.',
  },
  quorum: {
    long: '쿼럼: 멤버 {{of}}개 중 {{up}}개 정상, {{needed}}개 필요',
    short: '쿼럼: {{of}}개 중 {{up}}개 정상, {{needed}}개 필요',
    shortest: '{{of}}개 중 {{up}}개 정상, {{needed}}개 필요',
  },
  noQuorum: {
    long: '쿼럼 상실: 멤버 {{of}}개 중 {{up}}개 정상, {{needed}}개 필요',
    short: '쿼럼 상실: {{of}}개 중 {{up}}개 정상, {{needed}}개 필요',
    shortest: '쿼럼 상실: {{of}}개 중 {{up}}개 정상',
  },
  quorumHelp: 'etcd는 쿼럼(멤버의 과반수)이 정상일 때만 변경 사항을 저장할 수 있습니다.',
  proxyPod: '아래 kube-proxy 프로세스는 같은 이름의 파드가 실행합니다',
  staticPods: {
    component: '이 파드는 컨트롤 플레인에 있는 같은 이름의 컴포넌트를 실행하므로 두 곳에 모두 표시됩니다.',
  },
};

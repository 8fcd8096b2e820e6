import type { next as english } from '../en/next.ts';
import type { Translation } from '../translation.ts';

export const next: Translation<typeof english> = {
  label: '다음 실험: {{label}}',
  addShop: '쇼핑몰 추가',
  deletePod: '파드 하나 삭제',
  powerOff: '{{node}} 전원 끄기',
  uncordon: '{{node}} 언코든(uncordon)',
  addNode: '노드 추가',
  scaleBack: '{{name}} 레플리카를 다시 {{replicas}}개로',
  recreate: '서비스 {{name}} 다시 생성',
  rollBack: '이전 버전으로 롤백',
  release: '새 버전 배포',
  badRelease: '잘못된 버전 배포',
  overload: '쇼핑몰에 과부하 걸기',
  stop: 'etcd 중지',
  'live-zones': {
    open: '영역 하나 통째로 끄기',
    title: '영역 하나가 통째로 멈추면?',
    text: '영역(zone)은 데이터 센터처럼 함께 장애가 날 수 있는 머신의 묶음입니다. 세 영역에 각각 노드 2개와 shop 파드 2개가 있습니다.',
    first: '{{zone}} 전원 끄기',
  },
  'live-ha': {
    open: '고가용성 클러스터',
    title: 'etcd 멤버를 몇 개까지 잃어도 될까요?',
    text: '고가용성(HA) 클러스터는 컨트롤 플레인 컴포넌트를 3개씩 실행합니다. etcd는 멤버의 과반수인 쿼럼(quorum)이 받은 변경만 저장합니다.',
    first: 'etcd 리더 전원 끄기',
    answer: '멤버 3개 중 2개면 아직 쿼럼이므로 클러스터는 계속 변경을 저장할 수 있습니다.',
    second: '두 번째 etcd 멤버 전원 끄기',
  },
  'live-cloud': {
    open: '스스로 커지는 클라우드 클러스터',
    title: '노드가 가득 차면 어떻게 될까요?',
    text: '작은 노드 2개에는 쇼핑몰 파드가 4개까지 들어갑니다. 파드가 바빠지면 오토스케일러(HPA)가 파드를 늘리고, 클러스터 오토스케일러가 클라우드에 노드를 요청합니다.',
    first: '부하를 초당 {{rate}}건으로 올리기',
    second: '부하 내리기',
    waiting: '클러스터 오토스케일러는 10분 동안 필요하지 않았던 노드만 제거합니다.',
    shrunk: '노드가 다시 2개가 되었습니다.',
  },
  'live-gpu': {
    open: 'GPU가 있는 클러스터',
    title: 'GPU 워크로드는 어디에서 실행될까요?',
    text: 'gpu-1과 gpu-2에는 GPU가 2개씩 있고, 쇼핑몰 파드를 막는 표시인 테인트(taint)가 있습니다. 새 워크로드 `trainer`는 GPU 1개를 요청하고 이 테인트를 허용합니다.',
    first: 'GPU 워크로드 시작',
    answer: '{{node}}에서 실행됩니다. GPU는 GPU 노드 2개에만 있고, 이 파드는 그 노드의 테인트를 허용합니다.',
    second: 'trainer 파드를 {{count}}개로 조정',
  },
};

import type { componentHelp as english } from '../en/component-help.ts';
import type { Translation } from '../translation.ts';

export const componentHelp: Translation<typeof english> = {
  'kube-apiserver': {
    what: 'API 서버는 컨트롤 플레인의 프런트엔드입니다. 모든 요청을 인증하고, 권한을 확인하고, 유효성을 검사합니다.',
    talksTo: '모든 컴포넌트 및 kubectl과 통신합니다. etcd에 접근하는 유일한 컴포넌트입니다.',
    without: '오브젝트를 조회하거나 변경할 수 없습니다. 실행 중인 파드는 계속 실행됩니다.',
    docker: 'Docker 데몬의 API와 비슷하지만 클러스터 전체를 다룹니다.',
  },
  'kube-scheduler': {
    what: '스케줄러는 노드가 정해지지 않은 파드를 찾아 노드를 필터링하고 점수를 매긴 뒤 가장 알맞은 노드에 할당합니다. 파드를 시작하는 것은 kubelet입니다.',
    talksTo: 'API 서버하고만 통신합니다.',
    without: '새 파드가 Pending 상태로 남습니다. 실행 중인 파드에는 영향이 없습니다.',
    docker: 'Compose는 호스트 한 대에서 모두 실행하므로 스케줄러가 없습니다.',
  },
  'kube-controller-manager': {
    what: '컨트롤러 매니저는 내장 컨트롤러를 실행합니다. 각 컨트롤러는 의도한 상태와 현재 상태를 비교해 차이를 조정하는 컨트롤 루프입니다.',
    talksTo: 'API 서버하고만 통신합니다.',
    without: '없어진 파드가 대체되지 않고 롤아웃이 멈춥니다.',
    docker: '"restart: always"와 비슷하지만 노드 장애, 스케일링, 업데이트까지 처리합니다.',
  },
  etcd: {
    what: 'etcd는 클러스터의 모든 오브젝트를 보관하는 키-값 저장소입니다. 쓰기가 일어날 때마다 리비전이 올라갑니다.',
    talksTo: 'API 서버와 통신합니다. 멤버가 여럿이면 다른 etcd 멤버와도 통신합니다.',
    without: 'API 서버가 오브젝트를 읽거나 쓸 수 없습니다. 실행 중인 파드는 계속 실행됩니다.',
    docker: '/var/lib/docker의 컨테이너 메타데이터와 비슷하지만 클러스터 전체를 다룹니다.',
  },
  'cloud-controller-manager': {
    what: '클라우드 컨트롤러 매니저는 클라우드 제공자의 API를 호출합니다. 로드 밸런서와 라우트를 만들고, 새 노드를 초기화하고, 머신이 없어진 노드를 삭제합니다.',
    talksTo: 'API 서버 및 클라우드 제공자와 통신합니다.',
    without: 'LoadBalancer 서비스가 주소를 받지 못하고, 새 노드에 파드가 스케줄되지 않습니다.',
    docker: 'Docker에서는 클라우드 콘솔에서 직접 하는 작업입니다.',
  },
  'cluster-autoscaler': {
    what: '클러스터 오토스케일러는 파드를 배치할 곳이 없으면 노드를 추가합니다. 사용률이 10분 동안 절반 미만이고 파드를 다른 곳에 배치할 수 있는 노드는 제거합니다.',
    talksTo: 'API 서버 및 클라우드 제공자와 통신합니다.',
    without: '배치할 곳이 없는 파드는 노드를 추가할 때까지 Pending 상태이고, 유휴 노드의 비용이 계속 발생합니다.',
    docker: 'Docker에서는 서버를 직접 추가하고 제거합니다.',
  },
  kubectl: {
    what: 'kubectl은 쿠버네티스 명령줄 도구입니다. 의도한 상태를 선언하고 클러스터를 조회할 때 사용합니다.',
    talksTo: 'API 서버하고만 통신합니다.',
    without: '클러스터는 마지막으로 선언된 상태를 계속 유지합니다.',
    docker: '"docker" 명령과 비슷합니다.',
  },
  kubelet: {
    what: 'kubelet은 각 노드에서 실행되는 에이전트입니다. 노드에 할당된 파드를 시작하고, 프로브를 실행하고, 상태를 보고합니다.',
    talksTo: 'API 서버 및 같은 노드의 컨테이너 런타임과 통신합니다.',
    without: '컨테이너는 계속 실행되지만 하트비트가 끊깁니다. 기본 설정에서는 50초 뒤 노드가 NotReady로 표시됩니다.',
    docker: '"docker run"을 대신 실행해 주는 에이전트와 비슷합니다.',
  },
  'kube-proxy': {
    what: 'kube-proxy는 서비스 트래픽을 Ready 파드 중 하나로 전달하는 네트워크 규칙을 노드에 설정합니다.',
    talksTo: 'API 서버하고만 통신합니다. 트래픽은 규칙을 따를 뿐 kube-proxy를 거치지 않습니다.',
    without: '기존 규칙은 계속 동작하지만, 이 노드에서는 새 파드로 트래픽이 전달되지 않습니다.',
    docker: 'Compose의 "ports:"와 비슷하지만 모든 노드의 파드가 대상입니다.',
  },
  runtime: {
    what: '컨테이너 런타임은 kubelet의 요청에 따라 이미지를 받고 컨테이너를 시작하거나 중지합니다.',
    talksTo: '같은 노드의 kubelet 및 이미지 레지스트리와 통신합니다.',
    without: '컨테이너는 계속 실행되지만 새로 시작하거나 중지할 수 없습니다.',
    docker: 'Docker도 containerd로 컨테이너를 실행합니다.',
  },
  registry: {
    what: '레지스트리는 클러스터 외부에서 컨테이너 이미지를 보관합니다. 쿠버네티스는 이미지를 실행할 뿐 빌드하지 않습니다.',
    talksTo: '각 노드의 컨테이너 런타임과 통신합니다.',
    without: '노드에 이미지가 없는 파드는 시작할 수 없습니다.',
    docker: 'Docker Hub와 같습니다.',
  },
  storage: {
    what: '스토리지 시스템은 퍼시스턴트볼륨에 쓸 디스크를 제공합니다. 파드가 삭제되어도 데이터는 남습니다.',
    talksTo: '클레임을 확인하기 위해 API 서버와, 디스크를 마운트하기 위해 kubelet과 통신합니다.',
    without: '새 볼륨이 필요한 파드는 시작할 수 없습니다. 다른 파드에는 영향이 없습니다.',
    docker: '다른 호스트에서도 마운트할 수 있는 네임드 볼륨과 비슷합니다.',
  },
  cloud: {
    what: '클라우드 제공자는 머신, 서비스에 외부 주소를 주는 로드 밸런서, 각 노드의 파드로 가는 라우트를 제공합니다. 항목마다 할당량이 있습니다.',
    talksTo: '클라우드 컨트롤러 매니저와 통신하고, 로드 밸런서가 각 노드의 상태를 확인합니다.',
    without: '머신, 로드 밸런서, 라우트를 새로 만들 수 없습니다. 기존 리소스는 계속 동작합니다.',
    docker: 'Docker 서버를 호스팅하는 업체에 해당합니다.',
  },
  traffic: {
    what: '사용자는 서비스를 통해 앱에 요청을 보냅니다. 어느 파드나 노드가 응답하는지는 알지 못합니다.',
    talksTo: '임의의 노드로 요청을 보내면 그 노드의 kube-proxy 규칙이 파드로 전달합니다.',
    without: '앱은 계속 실행되지만 요청을 받지 않습니다.',
  },
  'load-balancer': {
    what: '로드 밸런서는 여러 API 서버에 주소 하나를 제공하고 클라이언트를 정상인 서버로 연결합니다.',
    talksTo: 'API 서버 및 모든 클라이언트와 통신합니다.',
    without: 'API 서버 하나에 장애가 나도 클라이언트가 다른 서버로 전환할 수 없습니다.',
  },
};

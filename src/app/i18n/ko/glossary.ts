import type { glossary as english } from '../en/glossary.ts';
import type { Translation } from '../translation.ts';

type Words = Record<keyof typeof english.terms, { readonly word: string }>;

export const glossary: Translation<typeof english> & { readonly terms: Words } = {
  title: '용어집',
  search: '용어 찾기',
  none: '검색 결과가 없습니다.',
  otherWords: { 'API 서버': 'kube-apiserver', CoreDNS: 'DNS', Lease: '리스' },
  notTerms: '잡[^이의 ]|리스[트너크]',
  terms: {
    cluster: {
      word: '클러스터',
      text: '컨테이너화된 앱을 실행하는 노드들과 컨트롤 플레인의 집합입니다.',
    },
    node: {
      word: '노드',
      text: '파드를 실행하는 물리 머신 또는 가상 머신입니다.',
    },
    'control plane': {
      word: '컨트롤 플레인',
      text: '클러스터를 관리하는 API 서버, etcd, 스케줄러, 컨트롤러 매니저입니다. 마스터라고도 합니다. 중단되어도 실행 중인 파드는 계속 실행됩니다.',
    },
    'kube-apiserver': {
      word: 'kube-apiserver',
      text: 'API 서버입니다. 모든 컴포넌트와 kubectl이 이곳을 통해 오브젝트를 읽고 쓰며, 요청마다 권한을 확인합니다.',
    },
    etcd: {
      word: 'etcd',
      text: '의도한 상태와 현재 상태를 포함해 모든 오브젝트를 저장하는 키-값 저장소입니다.',
    },
    scheduler: {
      word: '스케줄러',
      text: '새 파드를 노드에 할당하는 컴포넌트입니다. 파드는 그 노드의 kubelet이 시작합니다.',
    },
    'controller manager': {
      word: '컨트롤러 매니저',
      text: '디플로이먼트 컨트롤러, 레플리카셋 컨트롤러 같은 내장 컨트롤러를 실행하는 컴포넌트입니다.',
    },
    'cloud controller manager': {
      word: '클라우드 컨트롤러 매니저',
      text: '클러스터를 클라우드 제공자의 머신, 라우트, 로드 밸런서와 연결하는 컴포넌트입니다.',
    },
    controller: {
      word: '컨트롤러',
      text: '오브젝트를 워치하며 현재 상태를 의도한 상태에 맞추는 컨트롤 루프입니다.',
    },
    kubelet: {
      word: 'kubelet',
      text: '각 노드의 에이전트입니다. 노드의 파드를 실행하고 상태를 보고합니다.',
    },
    'kube-proxy': {
      word: 'kube-proxy',
      text: '서비스 트래픽을 파드로 전달하는 규칙을 각 노드에 설정하는 컴포넌트입니다.',
    },
    containerd: {
      word: 'containerd',
      text: '이미지를 받고 컨테이너를 실행하는 컨테이너 런타임입니다. Docker도 사용합니다.',
    },
    kubectl: {
      word: 'kubectl',
      text: 'API 서버에 요청을 보내는 쿠버네티스 명령줄 도구입니다.',
    },
    registry: {
      word: '레지스트리',
      text: '컨테이너 이미지를 저장하는 서버입니다. 노드는 여기서 이미지를 받습니다.',
    },
    namespace: {
      word: '네임스페이스',
      text: '클러스터 안에서 오브젝트를 묶는 단위입니다. 네임스페이스가 다르면 같은 이름을 쓸 수 있습니다.',
    },
    zone: {
      word: '영역',
      text: '데이터 센터 하나처럼 함께 장애가 날 수 있는 노드의 묶음입니다. 레플리카는 여러 영역에 분산하세요.',
    },
    heartbeat: {
      word: '하트비트',
      text: '노드가 동작 중임을 알리려고 kubelet이 주기적으로 보내는 신호입니다. 기본 설정에서는 50초 동안 없으면 노드가 NotReady로 표시됩니다.',
    },
    Lease: {
      word: '리스',
      text: '노드의 마지막 하트비트나 컴포넌트의 현재 리더를 기록하는 오브젝트입니다.',
    },
    watch: {
      word: '워치',
      text: '오브젝트가 변경될 때마다 API 서버가 알려 주는, 오래 유지되는 요청입니다.',
    },
    declarative: {
      word: '선언형',
      text: '절차 대신 원하는 결과를 기술하는 방식입니다. 두 번 적용해도 결과가 같습니다.',
    },
    'desired state': {
      word: '의도한 상태',
      text: '오브젝트의 spec에 선언한 상태입니다. 컨트롤러가 현재 상태를 여기에 맞춥니다.',
    },
    quorum: {
      word: '쿼럼',
      text: 'etcd 멤버의 과반수(정족수)입니다. 쿼럼에 못 미치면 etcd에 쓸 수 없습니다.',
    },
    object: {
      word: '오브젝트',
      text: '파드, 서비스, 컨피그맵처럼 쿠버네티스 API에 저장되는 항목입니다.',
    },
    manifest: {
      word: '매니페스트',
      text: '오브젝트를 기술한 파일입니다. 보통 YAML로 작성하고 "kubectl apply"로 적용합니다.',
    },
    event: {
      word: '이벤트',
      text: '오브젝트에 일어난 일의 기록입니다. 1시간 동안 보관됩니다.',
    },
    label: {
      word: '레이블',
      text: 'app=shop처럼 오브젝트에 붙이는 키-값 쌍입니다. 셀렉터는 레이블로 오브젝트를 찾습니다.',
    },
    selector: {
      word: '셀렉터',
      text: '레이블로 오브젝트를 고르는 조건입니다. 서비스는 셀렉터로 파드를 찾습니다.',
    },
    cordon: {
      word: '코든',
      text: '노드에 새 파드가 스케줄되지 않게 표시하는 작업입니다. 기존 파드는 계속 실행됩니다.',
    },
    drain: {
      word: '드레인',
      text: '노드를 코든하고 파드를 축출하는 작업입니다. 보통 유지보수 전에 합니다.',
    },
    pod: {
      word: '파드',
      text: '한 노드에서 함께 실행되는 하나 이상의 컨테이너입니다. 쿠버네티스가 배포하는 가장 작은 단위입니다.',
    },
    container: {
      word: '컨테이너',
      text: '의존성과 함께 패키징되어 격리된 채 실행되는 프로세스입니다. Docker의 컨테이너와 같습니다.',
    },
    'stand-in': {
      word: '모의 프로그램',
      text: 'Kubeglass가 실행할 수 없는 이미지 대신 실행하는 가상 프로그램입니다. 프로브를 통과하고 모든 요청에 응답합니다. Kubeglass에만 있고 쿠버네티스에는 없습니다.',
    },
    image: {
      word: '이미지',
      text: '컨테이너를 시작하는 데 쓰는 읽기 전용 패키지입니다. 앱의 버전마다 이미지가 다릅니다.',
    },
    Deployment: {
      word: '디플로이먼트',
      text: '파드의 레플리카 수를 선언하고, 업데이트할 때 파드를 점진적으로 교체하는 오브젝트입니다.',
    },
    ReplicaSet: {
      word: '레플리카셋',
      text: '동일한 파드를 지정된 수만큼 유지하는 오브젝트입니다. 디플로이먼트가 버전마다 하나씩 생성합니다.',
    },
    StatefulSet: {
      word: '스테이트풀셋',
      text: '디플로이먼트와 비슷하지만 파드마다 고정된 이름과 전용 스토리지를 갖습니다. 데이터베이스에 많이 사용합니다.',
    },
    DaemonSet: {
      word: '데몬셋',
      text: '로그 수집기처럼 노드마다 파드를 하나씩 실행하는 오브젝트입니다.',
    },
    Job: {
      word: '잡',
      text: '작업이 완료될 때까지 파드를 실행하는 오브젝트입니다.',
    },
    CronJob: {
      word: '크론잡',
      text: '일정에 따라 잡을 생성하는 오브젝트입니다.',
    },
    rollout: {
      word: '롤아웃',
      text: '워크로드의 파드를 새 버전으로 점진적으로 교체하는 과정입니다. 롤백할 수 있습니다.',
    },
    autoscaler: {
      word: '오토스케일러',
      text: '용량을 자동으로 조정하는 컨트롤러입니다. HPA는 파드 수를, 클러스터 오토스케일러는 노드 수를 조정합니다.',
    },
    Pending: {
      word: 'Pending',
      text: '컨테이너가 아직 시작되지 않은 파드의 단계입니다. 노드가 할당되지 않은 경우가 많습니다. 원인은 "kubectl describe"로 확인하세요.',
    },
    Ready: {
      word: 'Ready',
      text: '파드가 요청을 처리할 수 있거나 노드가 파드를 실행할 수 있는 상태입니다. 서비스는 Ready인 파드에만 트래픽을 보냅니다.',
    },
    NotReady: { word: 'NotReady', text: '응답하지 않거나 스스로 비정상이라고 보고한 노드의 상태입니다.' },
    Terminating: { word: 'Terminating', text: '삭제되었지만 종료가 아직 확인되지 않은 파드의 상태입니다.' },
    CrashLoopBackOff: {
      word: 'CrashLoopBackOff',
      text: '컨테이너가 반복해서 종료되는 상태입니다. kubelet은 재시작할 때마다 더 오래 기다립니다.',
    },
    probe: {
      word: '프로브',
      text: 'kubelet이 컨테이너에 수행하는 상태 검사입니다. readiness 프로브가 실패하면 트래픽이 중단되고, liveness 프로브가 실패하면 재시작됩니다.',
    },
    'resource request': {
      word: '리소스 요청',
      text: '스케줄러가 컨테이너를 위해 노드에 확보하는 CPU와 메모리의 양입니다.',
    },
    'resource limit': {
      word: '리소스 제한',
      text: '컨테이너가 쓸 수 있는 CPU와 메모리의 최대량입니다. CPU 제한에 도달하면 스로틀링되고, 메모리 제한을 넘으면 종료됩니다.',
    },
    taint: {
      word: '테인트',
      text: '일치하는 톨러레이션이 없는 파드가 배치되지 않도록 노드에 지정하는 설정입니다. NoExecute 테인트는 실행 중인 파드도 축출합니다.',
    },
    toleration: {
      word: '톨러레이션',
      text: '테인트가 있는 노드에서도 파드를 계속 또는 정해진 시간 동안 실행할 수 있게 하는 설정입니다. 그 노드를 선호하게 만들지는 않습니다.',
    },
    affinity: {
      word: '어피니티',
      text: '파드를 특정 노드에, 또는 다른 파드와 가깝거나 멀게 배치하는 스케줄링 규칙입니다.',
    },
    ServiceAccount: { word: '서비스어카운트', text: '파드가 API 서버를 호출할 때 사용하는 계정입니다.' },
    RBAC: {
      word: '역할 기반 접근 제어',
      text: '롤에 허용할 동작을 적고, 롤바인딩으로 사용자나 서비스어카운트에 부여합니다.',
    },
    'custom resource': {
      word: '커스텀 리소스',
      text: 'CustomResourceDefinition(CRD)으로 API에 추가한 종류의 오브젝트입니다.',
    },
    operator: {
      word: '오퍼레이터',
      text: '파드로 실행되며, 커스텀 리소스에 적힌 대로 애플리케이션을 관리하는 컨트롤러입니다.',
    },
    eviction: {
      word: '축출',
      text: '파드를 종료해 노드에서 제거하는 것입니다. 컨트롤러가 있으면 대체할 파드를 생성합니다.',
    },
    Service: {
      word: '서비스',
      text: '계속 바뀌는 파드 집합에 고정된 이름과 주소를 제공하는 오브젝트입니다.',
    },
    EndpointSlice: {
      word: '엔드포인트슬라이스',
      text: '서비스에 속한 파드의 주소와 준비 여부를 나열하는 오브젝트입니다.',
    },
    DNS: {
      word: 'DNS',
      text: '이름을 주소로 변환하는 시스템입니다. 클러스터에서는 서비스마다 DNS 이름이 있습니다.',
    },
    Ingress: {
      word: '인그레스',
      text: '외부 HTTP 요청을 호스트 이름과 경로에 따라 서비스로 라우팅하는 오브젝트입니다.',
    },
    NetworkPolicy: {
      word: '네트워크폴리시',
      text: '파드의 수신 및 송신 트래픽을 제한하는 오브젝트입니다. 없으면 모든 트래픽이 허용됩니다.',
    },
    ConfigMap: {
      word: '컨피그맵',
      text: '설정을 이미지와 분리해 저장하는 오브젝트입니다.',
    },
    Secret: {
      word: '시크릿',
      text: '비밀번호와 키를 저장하는 오브젝트입니다. 기본적으로 암호화되지 않으므로 읽기 권한을 제한하세요.',
    },
    volume: {
      word: '볼륨',
      text: '파드의 컨테이너에 마운트하는 디렉터리입니다. 유형에 따라 파드가 삭제되어도 데이터가 유지됩니다.',
    },
    PersistentVolume: {
      word: '퍼시스턴트볼륨',
      text: '파드와 독립적으로 유지되는 클러스터의 스토리지입니다.',
    },
    PersistentVolumeClaim: {
      word: '퍼시스턴트볼륨클레임',
      text: '크기와 클래스를 지정한 스토리지 요청(PVC)입니다. 파드는 볼륨 대신 PVC를 참조합니다.',
    },
    StorageClass: {
      word: '스토리지클래스',
      text: 'PVC가 요청할 수 있는 스토리지 유형입니다. 볼륨은 필요할 때 프로비저닝됩니다.',
    },
  },
  controllers: {
    '노드 컨트롤러': '마지막 하트비트부터 50초(기본값)가 지난 노드를 NotReady로 표시하고 테인트를 붙입니다.',
    '엔드포인트슬라이스 컨트롤러': 'Ready인 파드만 요청을 받도록 서비스의 파드 주소 목록을 갱신합니다.',
    '테인트 축출 컨트롤러':
      '노드의 NoExecute 테인트를 허용하지 않는 파드를 삭제합니다. 장애가 난 노드는 돌아올 수도 있으므로 기본적으로 5분을 기다립니다.',
    '디플로이먼트 컨트롤러': '앱의 버전마다 레플리카셋을 만들고, 그 레플리카 수를 늘리거나 줄입니다.',
    '레플리카셋 컨트롤러': '요청한 개수와 같아질 때까지 앱의 파드를 생성하거나 삭제합니다.',
    '스테이트풀셋 컨트롤러': '이름과 디스크가 고정된 파드를 관리합니다. 기존 파드가 종료된 뒤에만 교체합니다.',
    '데몬셋 컨트롤러': '로그 수집기 같은 데몬셋의 파드를 조건에 맞는 노드마다 하나씩 유지합니다.',
    '잡 컨트롤러': '작업이 완료될 때까지 잡의 파드를 생성하고, 실패한 파드를 교체합니다.',
    '파드 가비지 컬렉터': '삭제되었거나 out-of-service로 표시된 노드의 파드처럼, 남겨진 파드를 정리합니다.',
    '연결/분리 컨트롤러': '파드의 디스크를 노드에 연결하고, 그 노드에서 더 쓰지 않으면 분리합니다.',
  },
};

export const causes = {
  who: '{{app}}의 파드 {{count}}개',
  who_single: '{{pod}} 파드',
  who_any: '{{app}}의 파드',
  effect: '근본 원인은 {{other}}§2에 있습니다.',
  ended: '`{{container}}` 컨테이너의 마지막 종료 코드는 {{code}}(`{{ended}}`)입니다.',
  ended_StartError: '`{{container}}` 컨테이너의 명령을 시작하지 못했습니다.',
  pending_other: '{{who}}는 실행할 노드가 없어 Pending 상태입니다.',
  nodes_other: '노드 {{count}}개',
  obstacle: {
    cpu: '{{nodes}}는 CPU가 부족합니다.',
    memory: '{{nodes}}는 메모리가 부족합니다.',
    resources: '{{nodes}}는 리소스가 부족합니다.',
    resources_extended: '{{nodes}}는 남은 `{{extended}}` 리소스가 부족합니다.',
    cordon: '{{nodes}}는 코든(cordon) 상태입니다.',
    taint: '{{nodes}}에는 파드가 허용하지 않는 테인트가 있습니다.',
    unhealthy: '{{nodes}}는 NotReady이거나 리소스 압박 등의 문제가 있습니다.',
    outOfService: '{{nodes}}는 `out-of-service` 테인트를 제거해야 쓸 수 있습니다.',
    disk: '{{nodes}}에서는 볼륨을 쓸 수 없습니다.',
    labels: '{{nodes}}는 노드 셀렉터나 노드 어피니티와 맞지 않습니다.',
    affinity: '{{nodes}}는 파드 어피니티 규칙에 맞지 않습니다.',
    antiAffinity: '{{nodes}}는 파드 안티-어피니티 규칙에 맞지 않습니다.',
    spread: '{{nodes}}는 토폴로지 분배 제약 조건에 맞지 않습니다.',
    port: '{{nodes}}는 호스트 포트가 이미 사용 중입니다.',
  },
  cause: {
    finalizer: {
      title: '{{who}}의 삭제가 끝나지 않습니다.',
      text: '`metadata.finalizers`에서 파이널라이저(finalizer)가 제거될 때까지 파드가 API에 남습니다.',
    },
    evicted: {
      title_other: '{{node}}에서 파드 {{count}}개가 축출되었습니다.',
      title_limit_other: '{{who}}가 축출되었습니다.',
      text: '노드의 디스크나 메모리가 부족했습니다. 축출된 파드는 재시작되지 않으며, 삭제할 때까지 목록에 남습니다.',
      text_limit: '파드가 자신의 제한보다 많은 디스크 공간을 사용했습니다. 축출된 파드는 재시작되지 않습니다.',
    },
    claim: {
      title: '{{who}}는 볼륨이 없어 시작할 수 없습니다.',
      text: '`{{claim}}` PVC가 없거나 바인딩되지 않았습니다. 조건에 맞는 볼륨이나, 볼륨을 만들 수 있는 스토리지클래스가 필요합니다.',
    },
    resources: {
      text: '스케줄러는 실제 사용량이 아니라 리소스 요청을 계산합니다. 리소스 요청을 줄이거나 노드를 추가하세요.',
      text_growing: '새 노드가 Ready 상태가 되면 대기 중인 파드를 시작할 수 있습니다.',
      text_extended:
        '이 리소스는 쓰지 않는 동안에도 다른 파드와 나눠 쓸 수 없습니다. 파드 수를 줄이거나 이 리소스가 있는 노드를 추가하세요.',
    },
    cordon: { text: '새 파드를 받을 노드에 `kubectl uncordon`을 실행하세요.' },
    noNodes: {
      text: '클러스터에 워커 노드가 없습니다. 노드를 추가하거나, 삭제한 노드의 kubelet을 재시작해 다시 등록하세요.',
    },
    unhealthyNodes: { text: '노드가 시작 중이면 기다리세요. 그렇지 않으면 노드를 복구하거나 추가하세요.' },
    taint: { text: '파드에 톨러레이션을 추가하거나 테인트의 원인을 없애세요.' },
    nodeSelector: { text: '노드에 레이블을 붙이거나 파드의 셀렉터를 수정하세요.' },
    affinity: { text: '규칙을 완화하거나 노드를 추가하세요.' },
    unschedulable: { text: '클러스터가 바뀌면 스케줄러가 다시 시도합니다.' },
    gated: {
      title: '{{who}}는 아직 스케줄링할 수 없습니다.',
      text: '스케줄러는 `schedulingGates`가 제거될 때까지 파드를 처리하지 않습니다.',
    },
    noScheduler: {
      title: '{{who}}가 스케줄링되지 않습니다.',
      text: '파드의 `schedulerName`에 지정된 `{{scheduler}}` 스케줄러가 이 파드를 처리하지 않았습니다.',
    },
    image: {
      title: '{{who}}의 이미지를 받을 수 없습니다.',
      text: '{{node}}의 kubelet이 `{{image}}` 이미지를 받지 못했습니다. 이미지 이름과 태그를 확인하세요.',
      text_brief: '{{node}}의 kubelet이 `{{image}}` 이미지를 받지 못했습니다.',
    },
    configMap: {
      title: '{{who}}는 컨피그맵이 없어 시작할 수 없습니다.',
      title_key: '{{who}}는 컨피그맵에 필요한 키가 없어 시작할 수 없습니다.',
      text: '파드가 참조하는 컨피그맵이나 키가 없습니다. kubelet이 계속 재시도하므로, 추가하면 파드가 시작됩니다.',
    },
    secret: {
      title: '{{who}}는 시크릿이 없어 시작할 수 없습니다.',
      title_key: '{{who}}는 시크릿에 필요한 키가 없어 시작할 수 없습니다.',
      text: '파드가 참조하는 시크릿이나 키가 없습니다. kubelet이 계속 재시도하므로, 추가하면 파드가 시작됩니다.',
    },
    volume: {
      title: '{{who}}의 볼륨을 마운트할 수 없습니다.',
      text: '파드의 모든 볼륨이 {{node}}에 연결되고 마운트되어야 컨테이너가 시작됩니다.',
    },
    podNetwork: {
      title: '{{who}}가 IP 주소를 받지 못합니다.',
      text: '{{node}}의 네트워크 플러그인이 파드를 설정하지 못해 컨테이너가 시작되지 않습니다.',
    },
    hung: {
      title: '{{who}}가 응답하지 않습니다.',
      text: '컨테이너에 프로브가 없어 쿠버네티스는 여전히 Ready로 판단합니다. liveness 프로브가 있으면 컨테이너가 재시작됩니다.',
      text_readiness:
        'readiness 프로브는 파드를 서비스에서 제외할 뿐입니다. 재시작하려면 liveness 프로브가 필요합니다.',
      text_liveness: 'liveness 프로브가 정해진 횟수만큼 실패하면 kubelet이 컨테이너를 재시작합니다.',
    },
    unknownImage: {
      title: 'Kubeglass가 실행할 수 없는 이미지입니다.',
      text: '`{{image}}` 이미지의 동작은 추측한 것이므로, 실제 클러스터에서는 정상적으로 실행될 수 있습니다.',
    },
    cannotStart: {
      title: '{{who}}의 컨테이너를 시작할 수 없습니다.',
      text: '`{{container}}` 컨테이너가 프로그램을 실행하기 전에 실패합니다. 명령과 보안 컨텍스트를 확인하세요.',
    },
    oomKilled: {
      title: '{{who}}의 메모리가 부족합니다.',
      text: '`{{container}}` 컨테이너가 강제 종료되었습니다(`OOMKilled`). 메모리 제한은 {{limit}}입니다. 제한을 늘리거나 사용량을 줄이세요.',
      text_node:
        '`{{container}}` 컨테이너에는 메모리 제한이 없습니다. {{node}}의 메모리가 바닥나 커널이 강제 종료했습니다(`OOMKilled`).',
    },
    tinyLimit: {
      title: '{{who}}의 메모리 제한이 너무 작습니다.',
      text: '이 제한으로는 어떤 프로세스도 시작할 수 없습니다. 단위를 확인하세요. `512Mi`는 512MiB이지만 `512m`은 약 0.5바이트입니다.',
    },
    throttled: {
      title_other: '{{who}}가 CPU 제한에 걸려 스로틀링됩니다.',
      text: '`{{container}}` 컨테이너가 과부하 상태입니다. CPU를 {{millicores}}m(1000m은 CPU 1개)만 쓸 수 있어 {{probe}} 프로브가 시간 초과됩니다. 제한이나 레플리카를 늘리거나 부하를 줄이세요.',
      text_starting:
        'CPU를 {{millicores}}m(1000m은 CPU 1개)만 쓸 수 있어 `{{container}}` 컨테이너가 {{probe}} 프로브 전에 포트를 열지 못했습니다. 제한을 늘리거나 startup 프로브로 시간을 더 주세요.',
    },
    contended: {
      title: '노드가 바빠서 {{who}}가 CPU를 충분히 받지 못합니다.',
      text: '{{node}}의 CPU가 모두 사용 중이어서 리소스 요청에 비례해 나뉩니다. `{{container}}` 컨테이너는 {{millicores}}m(1000m은 CPU 1개)만 받아 {{probe}} 프로브를 통과하지 못했습니다. CPU 리소스 요청을 늘리세요.',
    },
    overloaded: {
      title_other: '{{who}}가 과부하 상태입니다.',
      text: '`{{container}}` 컨테이너가 {{node}}의 CPU를 거의 다 쓰고도 일이 밀려 {{probe}} 프로브가 실패합니다. 다른 노드에 레플리카를 늘리거나 부하를 줄이세요.',
    },
    dependency: {
      title: '{{who}}가 {{service}} 서비스에 연결하지 못합니다.',
      text: '`{{container}}` 컨테이너가 연결을 시도하지만, `{{service}}` 서비스에는 동작하는 파드가 없습니다.',
    },
    postStart: {
      title_other: '{{who}}가 postStart 훅을 기다립니다.',
      text: '`{{container}}` 컨테이너의 훅이 아직 실행 중이며 시간 제한은 없습니다. 파드는 훅이 끝날 때까지 `{{status}}` 상태입니다.',
    },
    hookFailed: {
      title: '{{who}}의 postStart 훅이 실패했습니다.',
      text: '훅이 실패할 때마다 kubelet이 `{{container}}` 컨테이너를 종료합니다.',
    },
    unfinished: {
      title_other: '{{who}}가 아직 완료되지 않았습니다.',
      text: '`{{container}}` 컨테이너는 성공했지만, 파드는 모든 컨테이너가 끝나야 완료됩니다.',
    },
    restarted: {
      title: '{{who}}가 재시작된 적이 있습니다.',
      text: '`{{container}}` 컨테이너가 코드 {{code}}(으)로 종료되었고, 지금은 Ready 상태입니다. 지금까지 {{restarts}}번 재시작되었습니다.',
    },
    liveness: {
      title: '{{who}}의 {{probe}} 프로브가 실패했습니다.',
      text: '그때마다 kubelet이 `{{container}}` 컨테이너를 재시작합니다. 앱이 정상이라면 프로브의 포트, 경로, 시간 설정을 확인하세요.',
    },
    failed: {
      title: '{{who}}가 실패했습니다.',
      text: '상태는 `{{status}}`입니다. 실패한 파드는 재시작되지 않으며, 삭제할 때까지 목록에 남습니다.',
    },
    completes: {
      title: '{{who}}가 실행을 마치고 재시작되었습니다.',
      text: '`{{container}}` 컨테이너는 종료 코드 0으로 끝나지만, `restartPolicy: Always`에서는 계속 실행되어야 합니다. 계속 실행되는 명령을 지정하거나 잡을 사용하세요.',
    },
    crashLoop: {
      title_other: '{{who}}가 계속 비정상 종료됩니다.',
      text: '`{{container}}` 컨테이너의 종료 코드는 {{code}}입니다. kubelet은 재시작할 때마다 더 오래 기다립니다(`CrashLoopBackOff`).',
    },
    crashed: {
      title: '{{who}}가 비정상 종료되었습니다.',
      text: '`{{container}}` 컨테이너의 종료 코드는 {{code}}입니다. kubelet이 같은 파드 안에서 컨테이너를 재시작했습니다.',
      text_now: '`{{container}}` 컨테이너의 종료 코드는 {{code}}입니다.',
    },
    readiness: {
      title_other: '{{who}}의 readiness 프로브가 실패합니다.',
      text: '컨테이너는 실행 중이지만, 서비스는 Ready가 아닌 파드를 사용하지 않습니다. 프로브의 포트와 경로를 확인하세요.',
    },
    notReady: {
      title_other: '{{who}}가 아직 Ready 상태가 아닙니다.',
      text: '상태는 `{{status}}`입니다. 어디까지 진행되었는지는 파드의 이벤트에서 확인하세요.',
      text_final: '상태는 `{{status}}`입니다. Kubeglass가 대기를 마쳤지만 원인을 찾지 못했습니다.',
    },
    jobFailed: {
      title: '{{name}} 잡이 실패했습니다.',
      text: '더는 재시도하지 않습니다.',
      text_BackoffLimitExceeded: '`backoffLimit`({{backoffLimit}})에 도달해 더는 재시도하지 않습니다.',
      text_DeadlineExceeded: '`activeDeadlineSeconds`({{activeDeadlineSeconds}}초)보다 오래 실행되었습니다.',
    },
    quota: {
      title: '쿼터 때문에 {{app}}의 파드를 생성할 수 없습니다.',
      text: 'API 서버는 네임스페이스의 리소스쿼터에 맞지 않는 파드를 거부합니다. 그래서 Pending으로도 표시되지 않습니다.',
    },
    webhook: {
      title: '웹훅이 {{app}}의 새 파드를 막고 있습니다.',
      text: 'API 서버가 failurePolicy가 Fail인 어드미션 웹훅에 연결하지 못했습니다. 컨트롤러는 간격을 늘려 가며 재시도합니다.',
    },
    serverExpired: {
      title: 'API 서버의 인증서가 만료되었습니다.',
      text: '어떤 클라이언트도 새로 연결할 수 없습니다. 컨트롤 플레인에서 `kubeadm certs check-expiration`으로 만료일을 확인하고, `kubeadm certs renew all`로 CA를 제외한 인증서를 갱신하세요.',
    },
    clientExpired: {
      title: '만료된 인증서를 쓰는 클라이언트가 있습니다.',
      text: 'API 서버가 Unauthorized로 응답합니다. `kubeadm certs renew all`을 실행한 뒤 컨트롤 플레인 파드를 재시작하고, kubectl이 쓸 새 `admin.conf`를 복사하세요.',
    },
    admission: {
      title: '{{app}}의 파드를 생성할 수 없습니다.',
      text: 'API 서버가 파드를 거부하므로 Pending으로도 표시되지 않습니다. 컨트롤러는 계속 재시도합니다.',
    },
    powerOff: {
      title: '{{node}}의 전원이 꺼져 있습니다.',
      text: '이 노드에서는 아무것도 실행되지 않습니다.',
      title_zone: '{{zone}} 영역에 장애가 발생했습니다.',
      title_all: '모든 워커 노드의 전원이 꺼져 있습니다.',
      text_zone: '이 영역의 워커 노드 {{count}}개가 모두 꺼져 있습니다.',
      text_all: '노드의 전원을 켜야 파드를 실행할 수 있습니다.',
    },
    kubelet: {
      title: '{{node}}의 kubelet이 동작하지 않습니다.',
      text: '컨테이너는 계속 실행되지만 노드가 하트비트를 보내지 않습니다.',
      title_zone: '{{zone}} 영역에서 모든 워커 노드의 kubelet이 멈췄습니다.',
      title_all: '모든 워커 노드의 kubelet이 멈췄습니다.',
      text_zone: '컨테이너는 계속 실행되지만 워커 노드 {{count}}개가 하트비트를 보내지 않습니다.',
      text_all: '컨테이너는 계속 실행되지만 노드가 하트비트를 보내지 않습니다.',
    },
    partition: {
      title: '{{node}}이(가) API 서버와 단절되었습니다.',
      text: '컨테이너는 계속 실행되지만 하트비트가 도착하지 않습니다.',
      title_zone: '{{zone}} 영역이 API 서버와 단절되었습니다.',
      title_all: '모든 워커 노드가 API 서버와 단절되었습니다.',
      text_zone: '컨테이너는 계속 실행되지만 워커 노드 {{count}}개의 하트비트가 도착하지 않습니다.',
      text_all: '컨테이너는 계속 실행되지만 하트비트가 도착하지 않습니다.',
    },
    returning: {
      title: '{{node}}이(가) 아직 상태를 보고하지 않았습니다.',
      text: '노드가 부팅되거나 다시 연결된 뒤 kubelet이 API 서버에 상태를 보고하기까지 시간이 조금 걸립니다.',
      title_zone: '{{zone}} 영역의 노드가 아직 상태를 보고하지 않았습니다.',
      title_all: '워커 노드가 아직 상태를 보고하지 않았습니다.',
    },
    runtime: {
      title: '{{node}}의 컨테이너 런타임({{runtime}})이 응답하지 않습니다.',
      text: '실행 중인 컨테이너는 계속 실행되지만, kubelet이 컨테이너를 시작하거나 중지하거나 확인할 수 없습니다.',
    },
    diskPressure: {
      title: '{{node}}의 디스크 공간이 부족합니다.',
      text: 'kubelet이 `DiskPressure`를 보고하고 새 파드를 거부하며, 공간을 확보하려고 파드를 축출합니다.',
      title_lingering: '{{node}}이(가) 디스크 압박 상태입니다.',
      text_lingering: '디스크 공간이 5분 동안 충분해야 kubelet이 새 파드를 다시 받습니다.',
    },
    memoryPressure: {
      title: '{{node}}의 메모리가 부족합니다.',
      text: 'kubelet이 `MemoryPressure`를 보고하고, 요청보다 많이 쓰는 파드부터 축출합니다.',
      title_lingering: '{{node}}이(가) 메모리 압박 상태입니다.',
      text_lingering: '메모리가 5분 동안 충분해야 스케줄러가 이 노드를 다시 사용합니다.',
    },
    nodeNotReady: {
      title: '{{node}}이(가) NotReady 상태입니다.',
      text: 'kubelet이 문제를 보고했으므로 새 파드가 배정되지 않습니다.',
    },
    proxyDown: {
      title: '{{node}}의 kube-proxy가 동작하지 않습니다.',
      text: '이 노드의 서비스 규칙이 더 이상 갱신되지 않습니다. 엔드포인트가 바뀌면 이 노드를 거치는 요청이 실패할 수 있습니다.',
      title_cut: '{{node}}의 kube-proxy가 API 서버에 연결할 수 없습니다.',
    },
    policy: {
      text: '{{pod}} 파드에 적용된 `{{policies}}` 네트워크폴리시가 이 트래픽을 허용하지 않아 패킷이 버려집니다.',
      text_egress: '`{{policies}}` 네트워크폴리시가 {{pod}} 파드에서 나가는 이 연결을 허용하지 않아 패킷이 버려집니다.',
      text_dns: '`{{policies}}` 네트워크폴리시가 DNS(53번 포트)를 막아 `{{host}}`의 주소를 조회할 수 없습니다.',
    },
    unknownName: {
      text: 'DNS에 `{{host}}`의 주소가 없습니다. 서비스 이름을 확인하세요. 다른 네임스페이스에서는 `이름.네임스페이스` 형식을 사용하세요.',
      text_deleted: '서비스가 삭제되어 DNS에 `{{host}}`의 주소가 없습니다. 서비스를 다시 만드세요.',
    },
    dnsDown: {
      text: 'DNS 서버가 응답하지 않아 `{{host}}`의 주소를 조회할 수 없습니다. CoreDNS 파드를 확인하세요.',
      text_missing:
        '이 클러스터에는 DNS 서버가 없어 `{{host}}`의 주소를 조회할 수 없습니다. CoreDNS를 설치하려면 `kubectl apply -f examples/dns.yaml`을 실행하세요.',
    },
    noRoute: {
      text: '`{{host}}`에 맞는 인그레스나 게이트웨이 규칙이 없어 컨트롤러가 직접 {{status}} 응답을 보냅니다.',
    },
    noService: { text: '요청을 받아야 할 `{{name}}` 서비스가 없습니다.' },
    staleRules: {
      text: '{{node}}의 kube-proxy가 멈췄거나 API 서버에 연결하지 못해 서비스 규칙이 갱신되지 않았습니다. 규칙이 `{{name}}` 서비스의 엔드포인트와 다릅니다.',
    },
    scaledToZero: { text: '워크로드의 레플리카가 0개여서 `{{name}}` 서비스에 엔드포인트가 없습니다.' },
    selector: {
      text: '셀렉터(`{{selector}}`)와 레이블이 일치하는 파드가 없어 `{{name}}` 서비스에 엔드포인트가 없습니다.',
      text_lost:
        '셀렉터(`{{selector}}`)와 일치하는 파드가 모두 종료 중이거나 종료되어 `{{name}}` 서비스에 Ready 엔드포인트가 없습니다.',
      text_none: '`{{name}}` 서비스에는 셀렉터가 없어 엔드포인트도 없습니다.',
    },
    deadEndpoint: {
      text: '`{{name}}` 서비스가 응답할 수 없는 {{pod}} 파드로 요청을 보냈습니다.',
      text_direct: '요청이 응답할 수 없는 {{pod}} 파드의 주소로 직접 전달되었습니다.',
    },
    rebooted: {
      text_direct:
        '요청이 {{pod}} 파드의 주소로 직접 전달되었지만, 이 파드는 {{targetNode}} 노드가 재시작된 뒤 아직 실행되지 않았습니다.',
      text: '`{{name}}` 서비스가 {{pod}} 파드로 요청을 보냈지만, 이 파드는 {{targetNode}} 노드가 재시작된 뒤 아직 실행되지 않았습니다.',
    },
    noEndpoints: { text: '`{{name}}` 서비스에 Ready 엔드포인트가 없습니다.' },
    deadEntry: { text: '요청이 응답할 수 없는 노드로 전달됩니다.' },
    servicePort: { text: '요청은 {{port}}번 포트로 들어오지만 `{{name}}` 서비스에는 그 포트가 없습니다.' },
    localPolicy: { text: '`{{name}}` 서비스의 트래픽 정책이 `Local`인데 {{node}}에는 Ready 상태인 파드가 없습니다.' },
    cutOff: { text: '네트워크 링크가 끊겨 요청이 {{node}}에서 {{pod}} 파드까지 가지 못합니다.' },
    noAnswer: { text: '요청이 시간 초과됩니다.' },
    targetPort: {
      text: '`{{name}}` 서비스는 {{targetPort}} 포트로 요청을 보내지만 파드는 {{listening}} 포트에서 대기합니다. `targetPort`를 수정하세요.',
      text_none: '`{{name}}` 서비스는 {{targetPort}} 포트로 요청을 보내지만 파드에는 열린 포트가 없습니다.',
    },
    podStopped: {
      text: '종료되었거나 종료 중인 파드로 요청이 전달되었습니다. 모든 노드의 규칙에서 파드가 빠지기까지는 시간이 조금 걸립니다.',
      text_outage:
        '종료된 파드로 요청이 전달됩니다. 컨트롤 플레인이 복구될 때까지 엔드포인트슬라이스 컨트롤러가 이 파드를 제외하지 못합니다.',
    },
    notListening: {
      text: '컨테이너가 포트를 열지 않은 동안 {{pod}} 파드에 요청이 도착했습니다.',
      text_starting:
        '서버가 아직 시작 중인 {{pod}} 파드에 요청이 도착합니다. readiness 프로브를 두면 막을 수 있습니다.',
      text_limited:
        'CPU 제한({{cpuLimit}}) 아래에서 아직 시작 중인 {{pod}} 파드에 요청이 도착합니다. 제한이 작으면 시작이 느려집니다. readiness 프로브를 두면 그동안 요청을 막을 수 있습니다.',
    },
    recovering: { text: '최근 변경이 반영되기 전에 보낸 요청입니다. 요청이 시간 초과되기까지 최대 10초가 걸립니다.' },
    httpError: { text: '요청은 {{pod}} 파드에 도착하지만 앱이 HTTP {{status}} 응답을 보냅니다.' },
    overload: {
      text: '요청은 `{{name}}` 서비스의 파드에 도착하지만 제시간에 응답이 오지 않습니다. 과부하일 가능성이 높습니다. 레플리카나 CPU를 늘리거나 트래픽을 줄이세요.',
      text_limited:
        '요청은 `{{name}}` 서비스의 파드에 도착하지만 제시간에 응답이 오지 않습니다. 과부하로 CPU 제한({{cpuLimit}})에 걸렸을 가능성이 높습니다. 제한이나 레플리카를 늘리거나 트래픽을 줄이세요.',
    },
    unknown: {
      text: '클러스터 상태만으로는 원인을 알 수 없습니다. 요청이 어디서 멈추는지 네트워크 보기에서 확인하세요.',
    },
  },
};

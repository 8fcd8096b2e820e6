/** The Korean sentences for the reasons that components give; a test keeps the keys equal to the English ones. */
export const why: Readonly<Record<string, string>> = {
  'cloud.healthy': '{{node}} 노드가 클라우드 로드 밸런서의 헬스 체크를 통과해 서비스 {{name}}의 트래픽을 받습니다.',
  'cloud.unhealthy':
    '{{node}} 노드가 헬스 체크에 3번 실패해 클라우드 로드 밸런서가 서비스 {{name}}의 트래픽 대상에서 제외했습니다.',
  'cloud-controller-manager.load-balancer-ensured':
    '클라우드가 서비스 {{name}}의 로드 밸런서를 만들었습니다. 이제 외부에서 {{address}}(으)로 접속할 수 있습니다.',
  'cloud-controller-manager.load-balancer-failed':
    'cloud-controller-manager가 서비스 {{name}}의 로드 밸런서를 구성하지 못했습니다: {{message}}. 다시 시도합니다.',
  'cloud-controller-manager.node-initialized':
    'cloud-controller-manager가 {{name}} 노드를 초기화했습니다({{zone}}, {{type}}). 이제 파드를 스케줄링할 수 있습니다.',
  'cloud-controller-manager.node-deleted':
    '클라우드에 {{name}} 머신이 없어 cloud-controller-manager가 노드 오브젝트를 삭제했습니다.',
  'cloud-controller-manager.route-created':
    'cloud-controller-manager가 {{cidr}}의 파드 트래픽을 {{name}} 노드로 보내는 라우트를 생성했습니다.',
  'cloud-controller-manager.route-failed':
    '{{name}} 노드의 라우트를 생성하지 못해 다른 노드에서 이 노드의 파드에 접근할 수 없습니다: {{message}}. 10초마다 다시 시도합니다.',
  'cluster-autoscaler.scale-up-failed':
    '클러스터 오토스케일러가 {{name}} 파드에 필요한 노드를 추가하지 못했습니다: {{message}}. {{seconds}}초 뒤에 다시 시도합니다.',
  'cluster-autoscaler.scaled-up':
    '{{name}} 파드를 배치할 노드가 없어 클러스터 오토스케일러가 노드를 {{from}}개에서 {{to}}개로 늘립니다.',
  'cluster-autoscaler.not-scaled-up':
    '새 노드에도 {{name}} 파드를 배치할 수 없어 클러스터 오토스케일러가 노드를 추가하지 않습니다: {{message}}.',
  'cluster-autoscaler.backed-off':
    '최근 노드 추가에 실패해 클러스터 오토스케일러가 몇 분 뒤에 {{name}} 파드용 노드 추가를 다시 시도합니다.',
  'cluster-autoscaler.at-most':
    '클러스터 오토스케일러가 최대 노드 수({{max}}개)에 도달했습니다. {{name}} 파드는 여유가 생길 때까지 Pending 상태입니다.',
  'cluster-autoscaler.removing':
    '클러스터 오토스케일러가 {{name}} 노드를 제거합니다. 리소스 요청이 {{percent}}%뿐이고 파드를 다른 노드에 배치할 수 있습니다.',
  'cluster-autoscaler.removal-failed': '클러스터 오토스케일러가 {{name}} 노드를 제거하지 못했습니다: {{message}}.',
  'containerd.pulled':
    '{{machine}}의 containerd가 이미지 {{image}}을(를) 다 받았습니다. {{size}}, {{seconds}}초 걸렸습니다.',
  'deployment.created-replicaset':
    '디플로이먼트 컨트롤러가 {{name}}의 리비전 {{revision}}에 해당하는 레플리카셋 {{replicaset}}을(를) 생성했습니다(레플리카 {{replicas}}개).',
  'deployment.hash-collision':
    '다른 템플릿이 이미 {{replicaset}}의 해시를 쓰고 있어 디플로이먼트 컨트롤러가 다음 값을 시도합니다.',
  'deployment.history-cleaned':
    'revisionHistoryLimit이 {{limit}}이므로 디플로이먼트 컨트롤러가 오래된 레플리카셋 {{replicaset}}을(를) 삭제했습니다.',
  'deployment.progress': '{{name}} 롤아웃이 {{reason}}.',
  'deployment.progress/NewReplicaSetCreated': '새 레플리카셋으로 시작되었습니다',
  'deployment.progress/FoundNewReplicaSet': '기존 레플리카셋으로 시작되었습니다',
  'deployment.progress/ReplicaSetUpdated': '진행 중입니다',
  'deployment.progress/NewReplicaSetAvailable': '완료되었습니다. 모든 파드가 의도한 버전입니다',
  'deployment.progress/ProgressDeadlineExceeded': '제한 시간을 초과했습니다',
  'deployment.progress/DeploymentPaused': '일시 정지되었습니다',
  'deployment.progress/DeploymentResumed': '재개되었습니다',
  'deployment.progress/ReplicaSetCreateError': '레플리카셋을 만들지 못해 멈췄습니다',
  'deployment.scaled':
    '디플로이먼트 컨트롤러가 레플리카셋 {{replicaset}}의 레플리카를 {{from}}개에서 {{to}}개로 변경했습니다: {{reason}}.',
  'deployment.scaled/surge': 'maxSurge 범위에서 새 파드를 늘립니다',
  'deployment.scaled/complete': '새 버전의 레플리카가 모두 갖춰졌습니다',
  'deployment.scaled/unhealthy': '비정상인 이전 파드를 먼저 삭제합니다',
  'deployment.scaled/available': '사용 가능한 파드가 충분해 이전 파드를 줄입니다',
  'deployment.scaled/recreate': 'Recreate 전략은 이전 파드를 먼저 모두 종료합니다',
  'deployment.scaled/proportional': '변경된 수를 버전별 비율대로 나눕니다',
  'deployment.scaled/scale': '의도한 레플리카 수가 바뀌었습니다',
  'deployment.scaled/saturated': '새 버전의 파드가 모두 사용 가능합니다',
  'dns.unanswered':
    '{{name}} 파드가 {{host}}을(를) 조회했지만 {{server}}에서 응답하는 DNS 서버가 없습니다. “kubectl apply -f examples/dns.yaml”로 CoreDNS를 설치하세요.',
  'endpointslice.mirrored':
    '미러링 컨트롤러가 서비스 {{service}}의 사용자 정의 엔드포인트를 엔드포인트슬라이스로 복사했습니다.',
  'endpointslice.updated': '엔드포인트슬라이스 컨트롤러가 서비스 {{name}}의 엔드포인트를 갱신했습니다.',
  'etcd.elected': '{{member}}이(가) 멤버 과반의 표를 얻어 임기(term) {{term}}의 etcd 리더가 되었습니다.',
  'etcd.added':
    '{{member}}에 etcd 멤버가 추가되었습니다. 시작 전에도 쿼럼 계산에 포함되므로 {{voters}}개 중 {{quorum}}개가 동의해야 합니다.',
  'etcd.learner':
    '{{member}}의 etcd 멤버는 러너(learner)입니다. 모든 내용을 전달받지만, 따라잡을 때까지 투표권이 없습니다.',
  'etcd.promoted':
    '{{member}}의 etcd 멤버가 모든 내용을 따라잡아 투표권을 얻었습니다. 이제 {{voters}}개 중 {{quorum}}개가 동의해야 합니다.',
  'etcd.removed':
    '{{member}}의 멤버가 etcd에서 제거되어 종료됩니다. 이제 {{voters}}개 중 {{quorum}}개가 동의해야 합니다.',
  'etcd.joined': '{{member}}의 새 etcd 멤버가 시작되었습니다. 리더가 데이터를 복제합니다.',
  'garbagecollector.deleted': '소유자 {{owner}}이(가) 없어져 가비지 컬렉터가 {{kind}} {{name}}을(를) 삭제했습니다.',
  'container.own-mistake':
    '{{name}}의 프로그램이 종료되었습니다. 작성한 코드가 아니라 Kubeglass의 버그 때문입니다: {{problem}}',
  'internet.stood-in':
    '{{name}} 파드가 클러스터 밖의 {{host}}에 요청을 보냈습니다. 시뮬레이션은 인터넷에 연결되지 않으므로 모의 페이지를 반환합니다.',
  'kube-apiserver.webhook-failed': 'API 서버가 {{webhook}} 웹훅에 연결하지 못해 {{resource}} 요청을 거부했습니다.',
  'kube-apiserver.webhook-ignored':
    'API 서버가 {{webhook}} 웹훅에 연결하지 못했지만, failurePolicy가 Ignore여서 건너뛰었습니다.',
  'kube-apiserver.certificate-expired': 'API 서버의 인증서 또는 CA가 만료되어 {{client}}에서 연결을 거부했습니다.',
  'kube-apiserver.client-expired': '{{client}}의 클라이언트 인증서가 만료되어 API 서버가 요청을 거부했습니다.',
  'kube-apiserver.unauthorized':
    'kube-apiserver가 이 {{verb}} 요청의 토큰 또는 인증서를 거부했습니다. 만료되었거나, 서명자 또는 대상(audience)이 다르거나, 서비스어카운트가 삭제되었습니다.',
  'kube-apiserver.forbidden':
    '{{user}}(그룹: {{groups}})에 이 작업을 허용하는 롤이 바인딩되어 있지 않아 RBAC가 요청을 거부했습니다: {{message}}',
  'kube-apiserver.rejected': 'kube-apiserver가 요청을 {{code}} {{reason}}(으)로 거부했습니다: {{message}}',
  'kube-proxy.synced':
    '{{machine}}의 kube-proxy가 규칙을 갱신했습니다. 서비스 {{services}}개 중 {{changed}}개가 바뀌었습니다.',
  'kube-scheduler.bound':
    'kube-scheduler가 {{name}} 파드를 {{node}} 노드에 배치했습니다. 조건에 맞는 노드 {{feasible}}개 중 점수가 가장 높습니다.',
  'kube-scheduler.bound-only':
    'kube-scheduler가 {{name}} 파드를 {{node}} 노드에 배치했습니다. 조건에 맞는 유일한 노드입니다.',
  'kube-scheduler.failed': 'kube-scheduler가 {{name}} 파드를 배치할 노드를 찾지 못했습니다: {{message}}',
  'kube-scheduler.preempted':
    'kube-scheduler가 우선순위가 더 높은 {{by}} 파드의 자리를 만들려고 {{node}} 노드에서 {{name}} 파드를 축출했습니다.',
  'kubelet.back-off':
    '{{name}} 파드의 컨테이너 {{container}}이(가) 계속 종료되어 {{machine}}의 kubelet이 {{seconds}}초 뒤에 재시작합니다.',
  'kubelet.deleted': '{{name}} 파드의 컨테이너가 모두 종료되어 {{machine}}의 kubelet이 파드 오브젝트를 삭제했습니다.',
  'kubelet.image-pull-back-off':
    '이미지 {{image}}을(를) 받지 못했습니다. {{machine}}의 kubelet이 {{seconds}}초 뒤에 다시 시도합니다.',
  'kubelet.killing':
    '{{machine}}의 kubelet이 {{name}} 파드의 컨테이너 {{container}}을(를) 종료합니다. 유예 기간은 {{gracePeriodSeconds}}초입니다.',
  'kubelet.node-not-ready': 'kubelet이 {{name}} 노드를 NotReady로 보고합니다.',
  'kubelet.node-ready': 'kubelet이 {{name}} 노드를 Ready로 보고합니다.',
  'kubelet.node-registered': '{{machine}}의 kubelet이 API 서버에 노드를 등록했습니다.',
  'kubelet.probe': '{{name}} 파드의 컨테이너 {{container}}에 대한 {{probe}} 프로브가 {{result}}.',
  'kubelet.probe/failure': '실패 상태입니다',
  'kubelet.probe/pending': '아직 성공하지 않았습니다',
  'kubelet.probe/success': '성공했습니다',
  'kubelet.pulling': '{{machine}}의 kubelet이 {{name}} 파드의 이미지 {{image}}을(를) 받고 있습니다.',
  'kubelet.ready': '{{name}} 파드가 Ready 상태가 되어 트래픽을 받을 수 있습니다.',
  'network-policy.kept-out':
    '{{other}}에서 {{name}}의 {{port}}번 포트로 들어오는 트래픽이 차단되었습니다. 네트워크폴리시({{policies}})가 허용하지 않습니다.',
  'network-policy.kept-in':
    '{{name}}에서 {{other}}의 {{port}}번 포트로 나가는 트래픽이 차단되었습니다. 네트워크폴리시({{policies}})가 허용하지 않습니다.',
  'network-policy.kept-from-names':
    '{{name}} 파드가 DNS를 조회할 수 없습니다. 네트워크폴리시({{policies}})가 53번 포트로 나가는 트래픽을 허용하지 않습니다. 빠뜨리기 쉬운 규칙입니다.',
  'program.not-played':
    '{{name}} 파드의 “{{program}}”은(는) Kubeglass가 지원하지 않는 {{what}}을(를) 사용합니다. 대신 소스에 적힌 포트에서 요청을 받아 소스의 첫 문자열로 응답합니다.',
  'serviceaccount-token.filled':
    '토큰 컨트롤러가 서비스어카운트 {{account}}의 토큰을 발급해 시크릿 {{name}}에 저장했습니다.',
  'serviceaccount-token.dropped': '서비스어카운트가 없어져 토큰 컨트롤러가 시크릿 {{name}}을(를) 삭제했습니다.',
  'certificate.approved':
    '{{requestor}}은(는) 자신의 인증서를 요청할 권한이 있어 인증서 서명 요청 {{name}}이(가) 자동 승인되었습니다.',
  'certificate.signed': '요청 {{name}}이(가) 승인되어 서명자가 {{subject}}의 인증서를 발급했습니다.',
  'certificate.refused': '서명자가 요청 {{name}}에 서명하지 않습니다: {{problem}}',
  'clusterrole-aggregation.updated':
    '집계 컨트롤러가 다른 클러스터롤을 모아 클러스터롤 {{name}}을(를) 갱신했습니다. 이제 규칙이 {{rules}}개입니다.',
  'kubelet.refreshed-volume':
    '{{name}} 파드의 볼륨 {{volume}} 원본이 바뀌어 {{machine}}의 kubelet이 다음 동기화 때 파일을 갱신했습니다.',
  'kubelet.resize-started': '{{machine}}에 여유가 있어 kubelet이 {{name}} 파드를 다시 만들지 않고 크기를 조정합니다.',
  'kubelet.resize-deferred':
    '{{machine}}의 kubelet이 다른 파드가 리소스를 반환할 때까지 {{name}} 파드의 크기 조정을 보류합니다.',
  'kubelet.resize-infeasible': '새 요청이 {{machine}}의 할당 가능량보다 커서 {{name}} 파드의 크기를 그대로 둡니다.',
  'kubelet.restart-all':
    '종료 코드가 RestartAllContainers 규칙과 일치해 kubelet이 {{name}} 파드의 모든 컨테이너를 재시작합니다.',
  'kubelet.rejected': '{{machine}}의 kubelet이 {{name}} 파드를 거부했습니다: {{reason}}.',
  'kubelet.static-pod':
    '{{machine}}의 kubelet이 매니페스트 디렉터리의 스태틱 파드 {{name}}을(를) 스케줄러 없이 실행합니다.',
  'kubelet.static-pod-removed': '{{machine}}에서 {{name}}의 매니페스트가 삭제되어 kubelet이 파드를 종료합니다.',
  'kubelet.mirrored':
    '{{machine}}의 kubelet이 스태틱 파드 {{name}}을(를) API에서 볼 수 있도록 미러 파드를 생성했습니다.',
  'kubelet.shutting-down':
    '{{machine}}이(가) 종료 중입니다. kubelet이 새 파드를 거부하고 실행 중인 파드를 종료합니다. 중요 파드는 마지막에 종료합니다.',
  'kubelet.started-container':
    '{{machine}}의 kubelet이 이미지 {{image}}(으)로 {{name}} 파드의 컨테이너 {{container}}을(를) 시작했습니다.',
  'namespace.undiscovered':
    '네임스페이스 컨트롤러가 {{apis}}의 리소스를 조회할 수 없어 {{namespace}} 네임스페이스가 Terminating 상태로 남아 있습니다.',
  'namespace.emptied':
    '네임스페이스 컨트롤러가 {{namespace}}의 오브젝트를 삭제하고 있습니다. {{remaining}}개가 남았습니다.',
  'namespace.finalized': '네임스페이스 {{namespace}}이(가) 비어 삭제됩니다.',
  'nodeipam.allocated': '노드 IPAM 컨트롤러가 {{node}} 노드에 파드 CIDR {{cidr}}을(를) 할당했습니다.',
  'nodelifecycle.all-zones-down':
    '모든 영역에 Ready 노드가 없습니다. 노드 라이프사이클 컨트롤러는 컨트롤 플레인의 연결 문제로 보고 파드를 축출하지 않습니다.',
  'nodelifecycle.pod-not-ready':
    '{{node}} 노드가 Ready가 아니어서 노드 라이프사이클 컨트롤러가 {{pod}} 파드를 Ready가 아닌 상태로 표시했습니다. 트래픽은 축출 전에 다른 파드로 전환됩니다.',
  'nodelifecycle.tainted':
    '노드 라이프사이클 컨트롤러가 {{node}} 노드에 테인트 {{taint}}:{{effect}}을(를) 추가했습니다.',
  'nodelifecycle.unknown':
    '{{node}} 노드의 하트비트가 {{seconds}}초 동안 없어 노드 라이프사이클 컨트롤러가 상태를 Unknown으로 변경했습니다.',
  'nodelifecycle.untainted':
    '노드 라이프사이클 컨트롤러가 {{node}} 노드에서 테인트 {{taint}}:{{effect}}을(를) 제거했습니다.',
  'nodelifecycle.zone-state': '{{zone}}: {{state}}.',
  'nodelifecycle.zone-state/Normal': 'Ready 노드가 다시 충분합니다',
  'nodelifecycle.zone-state/PartialDisruption':
    'Ready 노드가 {{ready}}개, NotReady 노드가 {{notReady}}개여서 축출을 늦추거나 중단합니다',
  'nodelifecycle.zone-state/FullDisruption': 'Ready 노드가 없습니다',
  'podgc.deleted': '파드 가비지 컬렉터가 {{pod}} 파드를 삭제했습니다: {{reason}}.',
  'podgc.deleted/terminated': '클러스터에 종료된 파드가 너무 많습니다',
  'podgc.deleted/out-of-service': '노드에 out-of-service 테인트가 있습니다',
  'podgc.deleted/orphaned': '노드가 더 이상 없습니다',
  'podgc.deleted/unscheduled': '노드에 배치되지 않은 채 종료 중이었습니다',
  'podgc.quarantine':
    '{{node}} 노드가 없습니다. {{seconds}}초 안에 다시 등록되지 않으면 파드 가비지 컬렉터가 파드를 삭제합니다.',
  'replicaset.created-pod': '레플리카셋 {{replicaset}}의 파드가 부족해 레플리카셋 컨트롤러가 파드를 생성했습니다.',
  'replicaset.deleted-pod':
    '레플리카셋 {{replicaset}}의 파드가 너무 많아 컨트롤러가 {{pod}} 파드를 삭제했습니다: {{reason}}.',
  'replicaset.deleted-pod/unassigned': '아직 스케줄링되지 않은 파드입니다',
  'replicaset.deleted-pod/pending': '아직 Pending 상태입니다',
  'replicaset.deleted-pod/not-ready': 'Ready 상태가 아닙니다',
  'replicaset.deleted-pod/deletion-cost': 'pod-deletion-cost가 가장 낮습니다',
  'replicaset.deleted-pod/doubled-up': '같은 노드에 다른 레플리카가 있습니다',
  'replicaset.deleted-pod/ready-shorter': '가장 늦게 Ready가 되었습니다',
  'replicaset.deleted-pod/restarts': '재시작 횟수가 더 많습니다',
  'replicaset.deleted-pod/younger': '가장 최근에 생성되었습니다',
  'replicaset.deleted-pod/all': '의도한 레플리카 수가 0입니다',
  'serviceaccount.created':
    '서비스어카운트 컨트롤러가 네임스페이스 {{namespace}}에 기본 서비스어카운트를 생성했습니다.',
  'tainteviction.cancelled': '{{node}} 노드가 제때 복구되어 {{pod}} 파드의 축출이 취소되었습니다.',
  'tainteviction.evicted':
    '{{pod}} 파드가 {{node}} 노드의 테인트를 더 이상 허용하지 않아 테인트 축출 컨트롤러가 파드를 축출했습니다.',
  'tainteviction.scheduled':
    '{{pod}} 파드는 {{node}} 노드의 테인트를 {{seconds}}초(tolerationSeconds) 동안 허용한 뒤 축출됩니다.',
  'cronjob.skipped': '크론잡 {{name}}이(가) 이번 실행을 건너뜁니다. 지난 실행이 아직 끝나지 않았습니다({{reason}}).',
  'cronjob.started': '크론잡 {{cronjob}}이(가) 일정에 따라 잡 {{job}}을(를) 생성했습니다.',
  'daemonset.created-pod':
    '{{node}} 노드에 아직 데몬셋 {{daemonset}}의 파드가 없어 컨트롤러가 {{pod}} 파드를 만들었습니다.',
  'daemonset.deleted-pod': '데몬셋 {{daemonset}}이(가) {{node}} 노드에서 {{pod}} 파드를 삭제했습니다: {{reason}}.',
  'daemonset.deleted-pod/node': '더 이상 이 노드에서 실행할 대상이 아닙니다',
  'daemonset.deleted-pod/surplus': '이 노드에 같은 데몬셋의 파드가 또 있습니다',
  'daemonset.deleted-pod/succeeded': '실행을 마친 파드입니다',
  'disruption.budget':
    'PodDisruptionBudget {{name}}이(가) 이제 중단을 {{allowed}}건 허용합니다. 파드 {{expected}}개 가운데 {{healthy}}개가 정상이고, {{desired}}개는 정상이어야 합니다.',
  'job.backoff': '잡 {{job}}이(가) {{failures}}번 실패했습니다. {{seconds}}초를 기다렸다가 다음 파드를 만듭니다.',
  'job.created-pod': '잡 {{job}}이(가) 완료되지 않아 잡 컨트롤러가 {{pod}} 파드를 생성했습니다.',
  'job.finished': '잡 {{job}}이(가) {{reason}} {{result}}.',
  'job.finished/Complete': '완료되었습니다',
  'job.finished/Failed': '실패했습니다',
  'job.finished/CompletionsReached': '필요한 수만큼 성공해',
  'job.finished/SuccessPolicy': '성공 정책(successPolicy)을 충족해',
  'job.finished/BackoffLimitExceeded': '재시도 한도(backoffLimit)를 넘어',
  'job.finished/DeadlineExceeded': '제한 시간(activeDeadlineSeconds)을 넘어',
  'job.finished/PodFailurePolicy': '파드 실패 정책(podFailurePolicy)에 따라',
  'job.finished/MaxFailedIndexesExceeded': '실패 인덱스 한도(maxFailedIndexes)를 넘어',
  'job.finished/FailedIndexes': '일부 인덱스를 끝내지 못해',
  'resourcequota.counted': '쿼터 컨트롤러가 {{quota}}의 사용량을 다시 계산했습니다: {{used}}.',
  'statefulset.created-pod': '스테이트풀셋 컨트롤러가 {{statefulset}}의 {{ordinal}}번 파드 {{pod}}을(를) 생성했습니다.',
  'statefulset.deleted-pod': '스테이트풀셋 {{statefulset}}이(가) {{pod}} 파드를 삭제했습니다: {{reason}}.',
  'statefulset.deleted-pod/scale-down': '레플리카 수 또는 순번 범위가 바뀌었습니다',
  '*.deleted-pod/failed': '실행이 중단된 파드입니다',
  '*.deleted-pod/update': '이전 파드 템플릿으로 만든 파드입니다',
  'ttl-after-finished.deleted': '잡 {{job}}이(가) 끝난 지 {{seconds}}초가 지나 TTL 컨트롤러가 삭제했습니다.',
  '*.lost-lease': '{{component}}이(가) 제때 Lease를 갱신하지 못해 리더에서 물러나 종료했습니다.',
  '*.took-over':
    '이제 {{machine}}의 {{component}}이(가) 리더입니다. {{before}}의 {{component}}이(가) {{seconds}}초 동안 Lease를 갱신하지 않았습니다.',
  'load-balancer.down':
    '{{server}}의 API 서버가 헬스 체크에 3번 실패해 로드 밸런서가 연결을 끊었습니다. 클라이언트는 다른 API 서버로 다시 연결합니다.',
  'load-balancer.up': '{{server}}의 API 서버가 복구되어 로드 밸런서가 새 연결을 전달합니다.',
  'horizontalpodautoscaler.rescaled':
    '{{reason}} HPA {{name}}이(가) 레플리카를 {{from}}개에서 {{to}}개로 변경했습니다.',
  'horizontalpodautoscaler.rescaled/cpu': 'CPU 사용량이 목표보다 높아',
  'horizontalpodautoscaler.rescaled/memory': '메모리 사용량이 목표보다 높아',
  'horizontalpodautoscaler.rescaled/below': '사용량이 목표보다 낮아',
  'horizontalpodautoscaler.rescaled/Spec': '레플리카 수가 최소·최대 범위를 벗어나',
  'horizontalpodautoscaler.rescaled/earlier': '최근 측정에서 더 많은 파드가 필요했으므로',
  'kubelet.evicted': '{{machine}}에 {{resource}} 리소스가 모자라 kubelet이 {{name}} 파드를 축출합니다.',
  'kubelet.system-oom':
    '{{machine}}의 메모리가 부족해 커널이 OOM 점수가 가장 높은 프로세스 {{process}}을(를) 강제 종료했습니다.',
  'kubelet.memory-pressure':
    '{{machine}}의 kubelet이 MemoryPressure를 보고합니다. 스케줄러가 이 노드를 피해 파드를 배치합니다.',
  'kubelet.memory-relieved': '{{machine}}의 kubelet이 MemoryPressure 해제를 보고합니다.',
  'kubelet.disk-pressure':
    '{{machine}}의 디스크가 거의 찼습니다. kubelet이 DiskPressure를 보고하고 새 파드를 거부하며, 미사용 이미지를 삭제하고 필요하면 파드를 축출합니다.',
  'kubelet.disk-relieved': '{{machine}}의 디스크에 5분 동안 여유가 있었습니다. kubelet이 다시 새 파드를 받습니다.',
  'kubelet.disk-stays-full': '미사용 이미지를 삭제했지만 {{machine}}의 디스크 사용률이 여전히 {{percent}}%입니다.',
  'kubelet.removed-image': '{{machine}}의 kubelet이 미사용 이미지 {{image}}을(를) 삭제해 {{size}}를 확보했습니다.',
  'kubelet.orphan': 'API에서 삭제된 {{name}} 파드가 아직 실행 중이어서 {{machine}}의 kubelet이 종료합니다.',
  'kubelet.rebooted': '{{name}} 노드가 재부팅되어 kubelet이 컨테이너를 다시 시작합니다.',
  'persistentvolume.bound': 'PVC {{claim}}이(가) 볼륨 {{volume}}에 바인딩되었습니다.',
  'attachdetach.attach': '연결/분리 컨트롤러가 {{pod}} 파드에 필요한 볼륨 {{volume}}을(를) {{node}}에 연결합니다.',
  'attachdetach.detach':
    '{{node}}에서 볼륨 {{volume}}을(를) 쓰는 파드가 없고 마운트도 해제되어 연결/분리 컨트롤러가 볼륨을 분리합니다.',
  'attachdetach.force-detach':
    '{{node}}이(가) 비정상 상태이고 6분이 지나도 볼륨 {{volume}}의 마운트가 해제되지 않아 연결/분리 컨트롤러가 강제로 분리합니다.',
  'attachdetach.multi-attach':
    '{{name}}은(는) 기다려야 합니다. 볼륨 {{volume}}은(는) 한 노드에만 연결할 수 있는데 {{holder}}이(가) 아직 가지고 있습니다.',
  'attachdetach.out-of-service':
    '{{node}}에 out-of-service 테인트가 있어 연결/분리 컨트롤러가 볼륨 {{volume}}을(를) 즉시 분리합니다.',
  'kubelet.mounted-volume':
    '{{machine}}의 kubelet이 {{persistentVolume}}을(를) {{name}}의 볼륨 {{volume}}(으)로 마운트했습니다.',
  'kubelet.waits-for-volume':
    '{{name}}은(는) 아직 시작할 수 없습니다. {{machine}}의 kubelet이 {{volume}}이(가) 연결되기를 기다립니다.',
  'storage.attached': '스토리지가 볼륨 {{volume}}의 디스크를 {{node}}에 연결했습니다.',
  'storage.deleted':
    '볼륨 {{volume}}의 PVC가 삭제되었고 반환 정책이 Delete이므로 {{driver}}이(가) 디스크와 데이터를 삭제했습니다.',
  'storage.detached': '스토리지가 볼륨 {{volume}}의 디스크를 {{node}}에서 분리했습니다.',
  'storage.provisioned': '{{driver}}이(가) PVC {{claim}}의 볼륨 {{volume}}을(를) 프로비저닝했습니다.',
  'storage.provisioning-failed': '{{driver}}이(가) PVC {{claim}}의 볼륨을 프로비저닝하지 못했습니다: {{error}}',
  'protection.in-use': '{{name}}이(가) 아직 사용 중이어서 파이널라이저 {{finalizer}}이(가) 삭제를 막고 있습니다.',
  'flannel.no-range':
    '노드에 파드 CIDR이 없어 {{name}} 파드가 종료되었습니다. kubeadm init에 --pod-network-cidr=10.244.0.0/16을 지정하세요.',
  'flannel.other-range':
    '노드의 파드 CIDR은 {{range}}인데 flannel 설정은 {{network}}여서 {{name}} 파드가 종료되었습니다. 컨피그맵 kube-flannel-cfg를 수정하세요.',
  'kubeadm.preflight': 'kubeadm이 {{machine}}에서 사전 검사(preflight)를 실행하고 필요한 이미지를 받습니다.',
  'kubeadm.certs': 'kubeadm이 인증 기관(CA)과 컨트롤 플레인 컴포넌트의 상호 인증에 쓸 인증서를 생성합니다.',
  'kubeadm.control-plane':
    'kubeadm이 {{machine}}에 컨트롤 플레인 컴포넌트의 매니페스트를 작성했습니다. kubelet이 스태틱 파드로 실행합니다.',
  'kubeadm.kubelet-start': 'kubeadm이 {{machine}}의 kubelet을 설정하고 시작합니다.',
  'kubeadm.wait-control-plane':
    '{{machine}}의 kubelet이 컨트롤 플레인을 하나씩 시작합니다. kubeadm은 API 서버를 기다립니다.',
  'kubeadm.upload-config': 'API 서버가 응답합니다. kubeadm이 클러스터 설정을 컨피그맵에 저장합니다.',
  'kubeadm.mark-control-plane':
    'kubeadm이 {{machine}}에 컨트롤 플레인 레이블과 일반 파드의 배치를 막는 테인트를 추가합니다.',
  'kubeadm.bootstrap-token': 'kubeadm이 24시간 동안 클러스터 조인에 쓸 수 있는 부트스트랩 토큰을 생성합니다.',
  'kubeadm.addon': 'kubeadm이 애드온을 설치합니다. 클러스터 DNS인 CoreDNS와 모든 노드에서 실행되는 kube-proxy입니다.',
  'kubeadm.upload-certs':
    'kubeadm이 컨트롤 플레인 인증서를 암호화해 2시간 동안 시크릿에 보관합니다. 다른 컨트롤 플레인 노드가 조인하려면 인증서 키가 필요합니다.',
  'kubeadm.control-plane-prepare/download-certs':
    'kubeadm이 모든 컨트롤 플레인이 함께 쓰는 인증서를 {{machine}}에 내려받습니다.',
  'kubeadm.control-plane-prepare/certs': 'kubeadm이 클러스터의 인증 기관이 서명한 {{machine}}용 인증서를 만듭니다.',
  'kubeadm.check-etcd': 'kubeadm이 멤버를 추가하기 전에 etcd가 정상인지 확인합니다.',
  'kubeadm.etcd':
    'kubeadm이 {{machine}}을(를) etcd에 러너(learner)로 추가합니다. 데이터를 모두 복제할 때까지 투표권이 없습니다.',
  'kubeadm.occupied': '{{machine}} 머신은 이미 클러스터에 속해 있습니다. “kubeadm reset”을 실행한 뒤 다시 시도하세요.',
  'kubeadm.upgrade-manifest':
    'kubeadm이 {{machine}}에서 {{component}}의 매니페스트를 교체합니다. kubelet이 이 파일로 새 스태틱 파드를 시작합니다.',
  'kubeadm.upgrade-kubelet-config':
    'kubeadm이 {{machine}}의 kubelet 설정을 갱신합니다. kubelet 자체는 따로 업그레이드해야 합니다.',
  'kubeadm.upgrade-addon': '모든 API 서버가 {{version}} 버전이므로 kubeadm이 CoreDNS와 kube-proxy를 업그레이드합니다.',
  'kubeadm.reset': 'kubeadm이 {{machine}}에 설정한 내용을 모두 제거합니다.',
  'kubelet.unconfigured':
    '{{machine}}의 kubelet이 설정이 없어 종료되었습니다. kubeadm이 설정할 때까지 10초마다 재시작됩니다.',
  'token-cleaner.deleted': '부트스트랩 토큰 {{token}}이(가) 만료되어 더 이상 조인에 사용할 수 없습니다.',
};

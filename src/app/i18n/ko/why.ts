/** The Korean sentences for the reasons that components give; a test keeps the keys equal to the English ones. */
export const why: Readonly<Record<string, string>> = {
  'cloud.healthy': '{{node}} 노드가 클라우드 로드 밸런서에 응답해, 서비스 {{name}}의 요청이 그리로도 갑니다.',
  'cloud.unhealthy':
    '{{node}} 노드가 세 번 응답하지 않아, 클라우드 로드 밸런서가 서비스 {{name}}의 요청을 더는 그리로 보내지 않습니다.',
  'cloud-controller-manager.load-balancer-ensured':
    '클라우드가 서비스 {{name}}의 로드 밸런서를 만들었습니다. 이제 외부에서 {{address}}(으)로 접속할 수 있습니다.',
  'cloud-controller-manager.load-balancer-failed':
    '서비스 {{name}}이(가) 클라우드에 요청한 것을 받지 못했습니다: {{message}}. cloud-controller-manager가 다시 요청합니다.',
  'cloud-controller-manager.node-initialized':
    '클라우드가 {{name}} 노드의 정보를 알려 주었습니다. {{zone}}에 있는 {{type}} 머신입니다. 이제 파드가 올 수 있습니다.',
  'cloud-controller-manager.node-deleted': '클라우드에 {{name}} 머신이 더는 없어 노드 오브젝트를 바로 지웠습니다.',
  'cloud-controller-manager.route-created':
    '이제 클라우드 네트워크가 {{name}} 노드로 가는 길을 압니다. {{cidr}}의 파드로 가는 패킷이 그 노드로 갑니다.',
  'cloud-controller-manager.route-failed':
    '클라우드가 {{name}} 노드로 가는 경로를 만들어 주지 않아 다른 머신에서 그 노드의 파드에 닿지 못합니다: {{message}}. 10초마다 다시 요청합니다.',
  'cluster-autoscaler.scale-up-failed':
    '{{name}} 파드에 필요한 머신을 클라우드가 주지 않았습니다: {{message}}. 클러스터 오토스케일러가 {{seconds}}초 뒤에 다시 요청합니다.',
  'cluster-autoscaler.scaled-up':
    '{{name}} 파드가 들어갈 노드가 없어 클러스터 오토스케일러가 머신을 {{from}}대에서 {{to}}대로 늘립니다.',
  'cluster-autoscaler.not-scaled-up':
    '머신을 늘려도 {{name}} 파드에 도움이 되지 않아 클러스터 오토스케일러가 새로 주문하지 않습니다: {{message}}.',
  'cluster-autoscaler.backed-off':
    '얼마 전 클라우드가 머신을 주지 않아, 클러스터 오토스케일러가 지금은 {{name}} 파드를 위해 주문하지 않습니다. 몇 분 뒤에 다시 시도합니다.',
  'cluster-autoscaler.at-most':
    '오토스케일러가 주문할 수 있는 머신 {{max}}대가 모두 있습니다. {{name}} 파드는 자리가 날 때까지 기다립니다.',
  'cluster-autoscaler.removing':
    '{{name}} 노드는 한동안 필요하지 않았습니다. 요청된 양이 {{percent}}%뿐이고 파드는 다른 노드에 들어갑니다. 클러스터 오토스케일러가 머신을 반납합니다.',
  'cluster-autoscaler.removal-failed': '클러스터 오토스케일러가 {{name}} 노드를 그대로 두기로 했습니다: {{message}}.',
  'containerd.pulled':
    '{{machine}}의 containerd가 이미지 {{image}}을(를) 다 받았습니다. {{size}}, {{seconds}}초 걸렸습니다.',
  'deployment.created-replicaset':
    '디플로이먼트 컨트롤러가 {{name}}의 리비전 {{revision}}을(를) 위해 레플리카 {{replicas}}개짜리 레플리카셋 {{replicaset}}을(를) 만들었습니다.',
  'deployment.hash-collision':
    '다른 템플릿이 이미 {{replicaset}}의 해시를 쓰고 있어 디플로이먼트 컨트롤러가 다음 값을 시도합니다.',
  'deployment.history-cleaned':
    '디플로이먼트 컨트롤러가 오래된 레플리카셋 {{replicaset}}을(를) 지웠습니다. 이력은 {{limit}}개까지 남깁니다.',
  'deployment.progress': '{{name}}의 롤아웃: {{reason}}.',
  'deployment.progress/NewReplicaSetCreated': '새 버전이 시작됩니다',
  'deployment.progress/FoundNewReplicaSet': '전에 있던 버전으로 돌아갑니다',
  'deployment.progress/ReplicaSetUpdated': '원하는 버전의 파드가 하나 더 실행됩니다',
  'deployment.progress/NewReplicaSetAvailable': '끝났습니다. 모든 파드가 원하는 버전입니다',
  'deployment.progress/ProgressDeadlineExceeded': '너무 오랫동안 나아가지 못했습니다',
  'deployment.progress/DeploymentPaused': '누군가 일시 중지했습니다',
  'deployment.progress/DeploymentResumed': '중지했다가 다시 진행합니다',
  'deployment.progress/ReplicaSetCreateError': '레플리카셋을 만들지 못했습니다',
  'deployment.scaled':
    '디플로이먼트 컨트롤러가 레플리카셋 {{replicaset}}의 파드를 {{from}}개에서 {{to}}개로 바꿉니다: {{reason}}.',
  'deployment.scaled/surge': '새 버전이 늘어납니다',
  'deployment.scaled/complete': '새 버전이 모두 갖춰졌습니다',
  'deployment.scaled/unhealthy': '어차피 작동하지 않는 옛 파드가 먼저 사라집니다',
  'deployment.scaled/available': '새 파드가 충분히 준비되어 옛 파드는 사라져도 됩니다',
  'deployment.scaled/recreate': '옛 파드가 모두 사라진 뒤에 새 파드가 생깁니다',
  'deployment.scaled/proportional': '바뀐 수를 버전마다 나눕니다',
  'deployment.scaled/scale': '누군가 다른 수를 요청했습니다',
  'deployment.scaled/saturated': '새 버전만으로 충분합니다',
  'dns.unanswered':
    '{{name}} 파드가 {{host}}의 주소를 물었지만 {{server}}에서 답하는 네임 서버가 없습니다. “kubectl apply -f examples/dns.yaml”로 CoreDNS를 더할 수 있습니다.',
  'endpointslice.mirrored': '서비스 {{service}}의 직접 만든 엔드포인트가 엔드포인트슬라이스로 복사되었습니다.',
  'endpointslice.updated': '서비스 {{name}}의 엔드포인트가 바뀌었습니다.',
  'etcd.elected': '{{member}}이(가) 멤버 과반의 표를 얻어 임기(term) {{term}}의 etcd 리더가 되었습니다.',
  'etcd.added':
    'etcd가 {{member}}의 새 멤버를 기다립니다. 실행 여부와 상관없이 지금부터 계산에 들어가므로, {{voters}}개 중 {{quorum}}개가 동의해야 합니다.',
  'etcd.learner':
    '{{member}}의 etcd 멤버는 러너(learner)입니다. 모든 내용을 전달받지만, 따라잡을 때까지 투표권이 없습니다.',
  'etcd.promoted':
    '{{member}}의 etcd 멤버가 모든 내용을 따라잡아 투표권을 얻었습니다. 이제 {{voters}}개 중 {{quorum}}개가 동의해야 합니다.',
  'etcd.removed':
    '{{member}}의 멤버가 etcd에서 제거되어 종료됩니다. 이제 {{voters}}개 중 {{quorum}}개가 동의해야 합니다.',
  'etcd.joined': '{{member}}의 새 etcd 멤버가 시작되었습니다. 리더가 모든 내용을 보내 줍니다.',
  'garbagecollector.deleted':
    '가비지 컬렉터가 {{kind}} {{name}}을(를) 지웠습니다. 소유자 {{owner}}이(가) 없어졌기 때문입니다.',
  'container.own-mistake':
    '{{name}} 안의 프로그램이 끝났습니다. 작성한 내용 때문이 아니라 Kubeglass의 오류 때문입니다. {{problem}}',
  'internet.stood-in':
    '{{name}} 파드가 클러스터 밖의 {{host}}에 요청을 보냈습니다. 시뮬레이션은 바깥과 이어져 있지 않아 한 페이지가 인터넷 전체를 대신합니다.',
  'kube-apiserver.unauthorized':
    'kube-apiserver가 이 {{verb}} 요청에 담긴 토큰을 믿지 않습니다. 이 클러스터가 서명하지 않았거나, 만료됐거나, 다른 대상을 위한 것이거나, 서비스어카운트가 이미 없습니다.',
  'kube-apiserver.forbidden':
    '{{user}}(그룹: {{groups}})에게는 이 일을 허용하는 롤이 바인딩되어 있지 않습니다: {{message}}',
  'kube-apiserver.rejected': 'kube-apiserver가 {{code}} {{reason}}(으)로 거절했습니다: {{message}}',
  'kube-proxy.synced':
    '{{machine}}의 kube-proxy가 규칙을 새로 썼습니다. 서비스 {{services}}개 가운데 {{changed}}개가 바뀌었습니다.',
  'kube-scheduler.bound':
    'kube-scheduler가 {{name}} 파드의 자리로 {{node}} 노드를 골랐습니다. 실행할 수 있는 머신 {{feasible}}대 가운데 가장 알맞은 곳입니다.',
  'kube-scheduler.bound-only':
    'kube-scheduler가 {{name}} 파드의 자리로 {{node}} 노드를 골랐습니다. 이곳에서만 실행할 수 있었습니다.',
  'kube-scheduler.failed': 'kube-scheduler가 {{name}} 파드를 둘 노드를 찾지 못했습니다: {{message}}',
  'kube-scheduler.lost-lease': 'kube-scheduler가 제때 Lease를 갱신하지 못해 리더에서 물러나 종료했습니다.',
  'kube-scheduler.took-over':
    '이제 {{machine}}의 kube-scheduler가 리더입니다. {{before}}의 kube-scheduler가 {{seconds}}초 동안 Lease를 갱신하지 않았습니다.',
  'kube-scheduler.preempted':
    'kube-scheduler가 우선순위가 더 높은 {{by}} 파드의 자리를 만들려고 {{node}} 노드에서 {{name}} 파드를 축출했습니다.',
  'kubelet.back-off':
    '{{name}} 파드의 컨테이너 {{container}}이(가) 자꾸 끝나서 {{machine}}의 kubelet이 {{seconds}}초를 기다렸다가 다시 시작합니다.',
  'kubelet.deleted': '{{machine}}에서 {{name}} 파드의 모든 것이 끝나 kubelet이 API에서 파드를 지웠습니다.',
  'kubelet.image-pull-back-off':
    '이미지 {{image}}을(를) 받지 못했습니다. {{machine}}의 kubelet이 {{seconds}}초 뒤에 다시 시도합니다.',
  'kubelet.killing':
    '{{machine}}의 kubelet이 {{name}} 파드의 컨테이너 {{container}}을(를) 멈춥니다. {{gracePeriodSeconds}}초를 줍니다.',
  'kubelet.node-not-ready': 'kubelet이 {{name}} 노드가 준비되지 않았다고 알립니다.',
  'kubelet.node-ready': 'kubelet이 {{name}} 노드가 준비되었다고 알립니다.',
  'kubelet.node-registered': '{{machine}}의 kubelet이 API 서버에 노드를 등록했습니다.',
  'kubelet.probe': '{{name}} 파드의 컨테이너 {{container}}에 대한 {{probe}} 프로브: {{result}}.',
  'kubelet.pulling': '{{machine}}의 kubelet이 {{name}} 파드에 쓸 이미지 {{image}}을(를) 요청합니다.',
  'kubelet.ready': '{{name}} 파드가 준비되었습니다. 이제부터 요청에 응답할 수 있습니다.',
  'network-policy.kept-out':
    '네트워크가 {{other}}을(를) {{name}}의 포트 {{port}} 앞에서 막았습니다. 네트워크폴리시({{policies}}) 중 아무것도 들여보내지 않습니다.',
  'network-policy.kept-in':
    '네트워크가 {{other}}의 포트 {{port}}(으)로 가던 {{name}}을(를) 막았습니다. 네트워크폴리시({{policies}}) 중 아무것도 그곳으로 내보내지 않습니다.',
  'network-policy.kept-from-names':
    '{{name}}은(는) 이름을 물을 수 없습니다. 네트워크폴리시({{policies}}) 중 아무것도 네임 서버의 포트 53으로 내보내지 않습니다. 모두가 잊는 포트입니다.',
  'program.not-played':
    '{{name}} 파드가 “{{program}}”을(를) 실행합니다. 소스가 여기서 실행되지 않는 {{what}}을(를) 써서, 소스에 적힌 포트에서 요청을 받고 소스의 첫 텍스트로 응답합니다.',
  'serviceaccount-token.filled':
    '시크릿 {{name}}에는 서비스어카운트 {{account}}의 토큰이 필요합니다. 토큰 컨트롤러가 토큰에 서명해 써 넣었습니다.',
  'serviceaccount-token.dropped': '시크릿 {{name}}의 서비스어카운트가 사라져서 토큰도 함께 삭제합니다.',
  'certificate.approved':
    '{{requestor}}은(는) 자기 인증서를 요청할 수 있습니다. 그래서 요청 {{name}}을(를) 사람 없이 승인합니다.',
  'certificate.signed': '요청 {{name}}이(가) 승인되어 서명자가 {{subject}}의 인증서를 발급했습니다.',
  'certificate.refused': '서명자가 요청 {{name}}에 서명하지 않습니다: {{problem}}',
  'clusterrole-aggregation.updated':
    '클러스터롤 {{name}}은(는) 다른 롤을 모아 만듭니다. 이제 규칙이 {{rules}}개입니다.',
  'kubelet.refreshed-volume':
    '{{name}}의 볼륨 {{volume}}이(가) 보여 주는 내용이 바뀌어, {{machine}}의 kubelet이 파드의 다음 동기화 때 파일을 새로 썼습니다.',
  'kubelet.rejected': '{{machine}}의 kubelet이 {{name}} 파드를 거절했습니다: {{reason}}.',
  'kubelet.static-pod':
    '{{machine}}의 kubelet이 자기 디렉터리의 파일에서 {{name}}을(를) 찾아 실행합니다. 스태틱 파드는 아무도 스케줄링하지 않습니다.',
  'kubelet.static-pod-removed': '{{name}}의 파일이 {{machine}}에서 사라져 kubelet이 파드를 끝냅니다.',
  'kubelet.mirrored':
    '{{machine}}의 kubelet이 스태틱 파드 {{name}}을(를) API 서버에 보여 줍니다. 거기 있는 것은 사본일 뿐입니다.',
  'kubelet.shutting-down':
    '{{machine}}이(가) 곧 꺼집니다. kubelet이 새 파드를 받지 않고, 가진 파드를 끝냅니다. 중요한 파드는 마지막입니다.',
  'kubelet.started-container':
    '{{machine}}의 kubelet이 이미지 {{image}}(으)로 {{name}} 파드의 컨테이너 {{container}}을(를) 시작했습니다.',
  'namespace.emptied': '네임스페이스 {{namespace}}을(를) 비우는 중입니다. 오브젝트 {{remaining}}개가 남았습니다.',
  'namespace.finalized': '네임스페이스 {{namespace}}이(가) 비어서 사라집니다.',
  'nodeipam.allocated': '{{node}} 노드가 파드 주소 {{cidr}}을(를) 받았습니다.',
  'nodelifecycle.all-zones-down':
    '어느 영역에도 준비된 노드가 없습니다. 잘못이 이쪽에 있을지 모르므로 아무것도 축출하지 않습니다.',
  'nodelifecycle.pod-not-ready':
    '{{node}} 노드에서 소식이 없어 {{pod}} 파드를 준비되지 않음으로 표시했습니다. 축출되기 훨씬 전에 트래픽이 먼저 다른 곳으로 갑니다.',
  'nodelifecycle.tainted': '노드 라이프사이클 컨트롤러가 {{node}} 노드에 테인트 {{taint}}:{{effect}}을(를) 붙였습니다.',
  'nodelifecycle.unknown':
    '노드 라이프사이클 컨트롤러가 {{seconds}}초 동안 {{node}} 노드의 소식을 듣지 못해 상태를 Unknown으로 바꿨습니다.',
  'nodelifecycle.untainted':
    '노드 라이프사이클 컨트롤러가 {{node}} 노드에서 테인트 {{taint}}:{{effect}}을(를) 뗐습니다.',
  'nodelifecycle.zone-state': '{{zone}}: {{state}}.',
  'nodelifecycle.zone-state/Normal': '정상인 머신이 다시 충분합니다',
  'nodelifecycle.zone-state/PartialDisruption':
    '정상인 머신이 {{ready}}대뿐이고 {{notReady}}대는 아니어서 파드를 더 천천히 축출합니다',
  'nodelifecycle.zone-state/FullDisruption': '어느 머신에서도 소식이 없습니다',
  'podgc.deleted': '파드 가비지 컬렉션이 {{pod}} 파드를 지웠습니다: {{reason}}.',
  'podgc.quarantine': '{{node}} 노드가 더는 없습니다. {{seconds}}초 동안 돌아오지 않으면 그 파드를 지웁니다.',
  'replicaset.created-pod': '레플리카셋 {{replicaset}}에 파드가 하나 모자라 컨트롤러가 새 파드를 요청했습니다.',
  'replicaset.deleted-pod': '레플리카셋 {{replicaset}}에 파드가 너무 많아 {{pod}} 파드가 사라집니다: {{reason}}.',
  'replicaset.deleted-pod/unassigned': '아직 자리가 없습니다',
  'replicaset.deleted-pod/pending': '아직 실행되지 않습니다',
  'replicaset.deleted-pod/not-ready': '준비되지 않았습니다',
  'replicaset.deleted-pod/deletion-cost': '잃어도 손해가 가장 적습니다',
  'replicaset.deleted-pod/doubled-up': '같은 머신에 비슷한 파드가 더 있습니다',
  'replicaset.deleted-pod/ready-shorter': '가장 늦게 준비되었습니다',
  'replicaset.deleted-pod/restarts': '더 자주 다시 시작했습니다',
  'replicaset.deleted-pod/younger': '가장 나중에 생겼습니다',
  'replicaset.deleted-pod/all': '더는 하나도 필요하지 않습니다',
  'serviceaccount.created': '네임스페이스 {{namespace}}이(가) 기본 서비스어카운트를 받았습니다.',
  'tainteviction.cancelled': '{{node}} 노드가 제때 돌아왔습니다. {{pod}} 파드는 그대로 남습니다.',
  'tainteviction.evicted':
    '{{pod}} 파드가 더는 {{node}} 노드의 테인트를 견디지 못해 축출됩니다. 컨트롤러가 대신할 파드를 만들 수 있습니다.',
  'tainteviction.scheduled':
    '{{pod}} 파드는 {{node}} 노드의 테인트를 {{seconds}}초 동안 견딥니다. 그 뒤에는 축출됩니다.',
  'cronjob.skipped': '크론잡 {{name}}이(가) 이번 실행을 건너뜁니다. 지난 실행이 아직 끝나지 않았습니다({{reason}}).',
  'cronjob.started': '때가 되어 크론잡 {{cronjob}}이(가) 잡 {{job}}을(를) 시작했습니다.',
  'daemonset.created-pod':
    '{{node}} 노드에 아직 데몬셋 {{daemonset}}의 파드가 없어 컨트롤러가 {{pod}} 파드를 만들었습니다.',
  'daemonset.deleted-pod': '데몬셋 {{daemonset}}이(가) {{node}} 노드에서 {{pod}} 파드를 지웠습니다: {{reason}}.',
  'disruption.budget':
    'PodDisruptionBudget {{name}}이(가) 이제 중단을 {{allowed}}건 허용합니다. 파드 {{expected}}개 가운데 {{healthy}}개가 정상이고, {{desired}}개는 정상이어야 합니다.',
  'job.backoff': '잡 {{job}}이(가) {{failures}}번 실패했습니다. {{seconds}}초를 기다렸다가 다음 파드를 만듭니다.',
  'job.created-pod': '잡 {{job}}에 할 일이 남아 컨트롤러가 {{pod}} 파드를 만들었습니다.',
  'job.finished': '잡 {{job}}이(가) 끝났습니다: {{result}}({{reason}}).',
  'resourcequota.counted': '쿼터 {{quota}}을(를) 다시 셌습니다: {{used}}.',
  'statefulset.created-pod': '스테이트풀셋 {{statefulset}}의 순번 {{ordinal}} 차례가 되어 {{pod}} 파드를 만들었습니다.',
  'statefulset.deleted-pod': '스테이트풀셋 {{statefulset}}이(가) {{pod}} 파드를 지웠습니다: {{reason}}.',
  'ttl-after-finished.deleted': '잡 {{job}}이(가) 끝난 지 {{seconds}}초가 지나 정리되었습니다.',
  'kube-controller-manager.lost-lease':
    'kube-controller-manager가 제때 Lease를 갱신하지 못해 리더에서 물러나 종료했습니다.',
  'kube-controller-manager.took-over':
    '이제 {{machine}}의 kube-controller-manager가 리더입니다. {{before}}의 kube-controller-manager가 {{seconds}}초 동안 Lease를 갱신하지 않았습니다.',
  'load-balancer.down':
    '{{server}}의 API 서버가 세 번 응답하지 않아 로드 밸런서가 그 연결을 끊었습니다. 클라이언트는 다른 API 서버로 다시 연결합니다.',
  'load-balancer.up': '{{server}}의 API 서버가 다시 응답해 로드 밸런서가 새 연결을 그리로 보냅니다.',
  'horizontalpodautoscaler.rescaled':
    '오토스케일러 {{name}}이(가) 레플리카 수를 {{from}}에서 {{to}}(으)로 바꿨습니다: {{reason}}.',
  'kubelet.evicted': '{{machine}}에 {{resource}}이(가) 모자라 kubelet이 {{name}} 파드를 축출합니다.',
  'kubelet.system-oom':
    '{{machine}}에 메모리가 남지 않았습니다. 커널이 가장 먼저 버려도 되는 프로세스 {{process}}을(를) 죽였습니다.',
  'kubelet.memory-pressure': '{{machine}}의 kubelet이 메모리 압박을 알립니다. 새 파드는 오지 않습니다.',
  'kubelet.memory-relieved': '{{machine}}의 kubelet이 메모리가 다시 넉넉하다고 알립니다.',
  'kubelet.disk-pressure':
    '{{machine}}의 디스크가 거의 찼습니다. kubelet이 디스크 압박을 알립니다. 새 파드는 오지 않고, 쓰지 않는 이미지와 파드가 치워집니다.',
  'kubelet.disk-relieved': '{{machine}}의 디스크에 5분 동안 여유가 있었습니다. kubelet이 다시 새 파드를 받습니다.',
  'kubelet.disk-stays-full':
    '{{machine}}의 디스크가 {{percent}} %까지 찬 채로 있습니다. 쓰지 않는 이미지를 치워도 모자랐습니다.',
  'kubelet.removed-image':
    '{{machine}}에서 {{image}} 이미지를 쓰는 컨테이너가 없어 kubelet이 지웠습니다. {{size}}가 비었습니다.',
  'kubelet.orphan': 'API에 더는 없는 {{name}} 파드가 {{machine}}에서 돌고 있어 kubelet이 끝냅니다.',
  'kubelet.rebooted': '{{name}} 노드가 다시 켜졌습니다. 그때 끊긴 컨테이너를 다시 시작합니다.',
  'persistentvolume.bound': '클레임 {{claim}}이(가) 볼륨 {{volume}}에 바인딩되었습니다.',
  'attachdetach.attach':
    '연결/분리 컨트롤러가 볼륨 {{volume}}을(를) 이를 쓰는 {{pod}}이(가) 있는 {{node}}에 연결하도록 요청했습니다.',
  'attachdetach.detach':
    '{{node}}에 볼륨 {{volume}}을(를) 쓰는 파드가 더는 없고 노드가 마운트를 해제했으므로, 연결/분리 컨트롤러가 볼륨을 분리하게 합니다.',
  'attachdetach.force-detach':
    '{{node}}이(가) 6분 동안 정상이 아니고 볼륨 {{volume}}의 마운트를 해제했다고 알리지 않아, 연결/분리 컨트롤러가 강제로 분리합니다.',
  'attachdetach.multi-attach':
    '{{name}}은(는) 기다려야 합니다. 볼륨 {{volume}}은(는) 한 노드에만 연결할 수 있는데 {{holder}}이(가) 아직 가지고 있습니다.',
  'attachdetach.out-of-service':
    '{{node}}이(가) 꺼져 있음을 누군가 테인트로 보증했으므로, 볼륨 {{volume}}을(를) 바로 분리합니다.',
  'kubelet.mounted-volume':
    '{{machine}}의 kubelet이 {{persistentVolume}}을(를) {{name}}의 볼륨 {{volume}}(으)로 마운트했습니다.',
  'kubelet.waits-for-volume':
    '{{name}}은(는) 아직 시작할 수 없습니다. {{machine}}의 kubelet이 {{volume}}이(가) 연결되기를 기다립니다.',
  'storage.attached': '스토리지가 볼륨 {{volume}}의 디스크를 {{node}}에 연결했습니다.',
  'storage.deleted':
    '볼륨 {{volume}}을(를) 쓰는 클레임이 없고 정책이 Delete이므로, {{driver}}이(가) 디스크를 그 내용과 함께 지웠습니다.',
  'storage.detached': '스토리지가 볼륨 {{volume}}의 디스크를 {{node}}에서 분리했습니다.',
  'storage.provisioned': '{{driver}}이(가) 클레임 {{claim}}에 줄 볼륨 {{volume}}을(를) 만들었습니다.',
  'storage.provisioning-failed': '{{driver}}이(가) 클레임 {{claim}}에 줄 볼륨을 만들지 못했습니다: {{error}}',
  'protection.in-use': '{{name}}이(가) 아직 쓰이고 있어 {{finalizer}}이(가) 사라지지 않게 붙듭니다.',
  'flannel.no-range':
    '{{name}} 파드가 포기합니다. 머신에 파드 주소 범위가 없습니다. kubeadm init에 --pod-network-cidr=10.244.0.0/16을 주면 범위를 나누어 줍니다.',
  'flannel.other-range':
    '{{name}} 파드가 포기합니다. 머신의 범위는 {{range}}인데 flannel 설정은 {{network}}입니다. 컨피그맵 kube-flannel-cfg를 고치세요.',
  'kubeadm.preflight': 'kubeadm이 {{machine}}에 클러스터를 만들 수 있는지 살펴보고 필요한 이미지를 받습니다.',
  'kubeadm.certs': 'kubeadm이 인증 기관과 인증서를 만듭니다. 컨트롤 플레인의 구성 요소가 이것으로 서로를 알아봅니다.',
  'kubeadm.control-plane':
    'kubeadm이 컨트롤 플레인의 구성 요소마다 파일을 하나씩 {{machine}}에 썼습니다. kubelet이 이것을 스태틱 파드로 실행합니다.',
  'kubeadm.kubelet-start': 'kubeadm이 {{machine}}의 kubelet에 할 일을 알려 주고 시작합니다.',
  'kubeadm.wait-control-plane':
    '{{machine}}의 kubelet이 컨트롤 플레인을 하나씩 시작합니다. kubeadm은 API 서버를 기다립니다.',
  'kubeadm.upload-config': 'API 서버가 응답합니다. kubeadm이 클러스터를 어떻게 만들었는지 클러스터 안에 적어 둡니다.',
  'kubeadm.mark-control-plane': 'kubeadm이 {{machine}}에 컨트롤 플레인 표시를 합니다. 테인트가 다른 파드를 막습니다.',
  'kubeadm.bootstrap-token': 'kubeadm이 토큰을 만듭니다. 하루 동안 이 토큰을 보여 주는 머신은 들어올 수 있습니다.',
  'kubeadm.addon':
    'kubeadm이 모든 클러스터에 필요한 것을 설치합니다. 이름을 찾아 주는 CoreDNS와 머신마다 하나씩 있는 kube-proxy입니다.',
  'kubeadm.upload-certs':
    'kubeadm이 컨트롤 플레인의 인증서를 봉인해 두 시간 동안 클러스터에 보관합니다. 키가 있으면 이것으로 컨트롤 플레인에 들어올 수 있습니다.',
  'kubeadm.control-plane-prepare/download-certs':
    'kubeadm이 모든 컨트롤 플레인이 함께 쓰는 인증서를 {{machine}}에 내려받습니다.',
  'kubeadm.control-plane-prepare/certs': 'kubeadm이 클러스터의 인증 기관이 서명한 {{machine}}용 인증서를 만듭니다.',
  'kubeadm.check-etcd': 'kubeadm이 멤버를 더하기 전에 etcd가 정상인지 확인합니다.',
  'kubeadm.etcd': 'kubeadm이 {{machine}}을(를) etcd에 더합니다. 모든 내용을 알 때까지는 투표권이 없습니다.',
  'kubeadm.occupied': '{{machine}} 머신은 이미 클러스터에 속해 있습니다. “kubeadm reset”으로 빼낸 뒤 다시 시작하세요.',
  'kubeadm.reset': 'kubeadm이 {{machine}}에 두었던 것을 모두 치웁니다.',
  'kubelet.unconfigured':
    '{{machine}}의 kubelet은 설정이 없어 끝납니다. kubeadm이 할 일을 알려 줄 때까지 10초마다 다시 시작됩니다.',
  'token-cleaner.deleted': '토큰 {{token}}의 기한이 끝났습니다. 이제 이 토큰으로는 머신이 들어올 수 없습니다.',
};

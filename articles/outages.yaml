# Models of real outages. docs/COURSE.md describes the fields.
outage-probes:
  lead:
    en: "**A health check that restarts busy containers can turn the loss of one pod into an outage.** Each restart sends more traffic to the pods that are left, until they fail the check too. The cycle can continue long after its trigger is gone."
    ko: "**바쁜 컨테이너를 재시작하는 상태 검사는 파드 하나의 손실을 전체 장애로 키울 수 있습니다.** 재시작할 때마다 남은 파드에 트래픽이 몰리고, 결국 그 파드도 검사에 실패합니다. 이 악순환은 계기가 사라진 뒤에도 오래 이어질 수 있습니다."
  figures:
    queue:
      after: loop
      height: 420
      en: "How it began: the probe (red) is stuck behind the waiting requests (amber). It's past the dashed line, which marks a wait of 1 second, so it times out."
      ko: 장애가 시작된 순간입니다. 프로브(빨간색)가 대기 중인 요청(주황색) 뒤에 서 있습니다. 대기 시간 1초를 나타내는 점선을 넘었으므로 시간 초과로 실패합니다.
    predict:
      height: 420
      en: Each row is one pod's queue of requests. All three are empty, and every probe (green) is answered quickly.
      ko: 한 줄이 파드 하나의 요청 대기열입니다. 3개 모두 비어 있고, 프로브(초록색)도 바로 응답을 받습니다.
    loop:
      en: Time runs from left to right, and each circular arrow is a restart. The three pods are never all Ready (blue) again, and the red bars are failed requests.
      ko: 시간은 왼쪽에서 오른쪽으로 흐르고, 둥근 화살표는 재시작입니다. 파드 3개가 동시에 Ready(파란색)인 때는 다시 오지 않습니다. 빨간 막대는 실패한 요청입니다.
  reworded:
    en:
      "You delete one pod. How is": Suppose that you delete one pod. How is
      "The amber marks are those requests, and the queues keep growing. At the dashed line, the wait is 1 second.": The queues keep growing, and soon a request waits for more than a second.
      "You deleted one pod, and lost all three.": We deleted one pod, and lost all three.
      "Requests are piling up in two pods. In a few seconds, both containers will be killed. Why?": Requests piled up in two pods, and a few seconds later, both containers were killed. Why?
      "since your one command.": since that one command.
      "The shop is as it was before your command.": The shop is as it was before the pod was deleted.
    ko:
      "## 파드 하나를 삭제하세요": "## 파드 하나 삭제하기"
      "주황색 막대가 기다리는 요청이고, 대기열은 계속 길어집니다. 점선은 대기 시간이 1초인 지점입니다.": 대기열은 계속 길어지고, 곧 대기 시간이 1초를 넘습니다.
      "두 파드에 요청이 쌓이고 있습니다. 몇 초 뒤 두 컨테이너가 모두 종료됩니다.": 두 파드에 요청이 쌓였고, 몇 초 뒤 두 컨테이너가 모두 종료되었습니다. 이유는 무엇일까요?

outage-priority:
  lead:
    en: "**Adding a default pod priority to a full cluster can take a running app down.** When a new pod doesn't fit, the scheduler may delete pods of lower priority to make room. Their replacements can then push out more pods, in a chain."
    ko: "**가득 찬 클러스터에 기본 파드 우선순위를 추가하면 실행 중인 앱이 중단될 수 있습니다.** 새 파드가 들어갈 자리가 없으면 스케줄러는 우선순위가 더 낮은 파드를 삭제해 자리를 만듭니다. 그 대체 파드가 또 다른 파드를 밀어내며 연쇄 반응이 일어날 수 있습니다."
  figures:
    spread:
      en: Each red arrow leads from a new pod to the old pod that it preempted. The numbers give the order.
      ko: 빨간 화살표는 새 파드에서 그 파드가 선점한 기존 파드로 이어집니다. 번호는 선점한 순서입니다.
    change:
      en: "Each column is a node with 2 CPUs. A shop pod requests 1.5 of them, which leaves half a CPU (`500m`) free."
      ko: "기둥 하나가 CPU 2개짜리 노드입니다. `shop` 파드가 1.5개를 요청하므로 0.5개(`500m`)가 남습니다."
    down:
      en: "Three new shop pods are starting, and `report` has taken the fourth node. The red dashed boxes show that the last shop pod fits nowhere."
      ko: "새 `shop` 파드 3개가 시작 중이고, 네 번째 노드는 `report`가 차지했습니다. 빨간 점선 상자는 마지막 `shop` 파드가 어디에도 들어가지 못함을 나타냅니다."
  reworded:
    en:
      "You want to use that later. As a first step, create a default": We want to use that later. As a first step, we create a default
      "Watch the shop's pods on all four nodes.": "This command creates `report`:"
      "You only added": We only added
      "Compare them.": Compare them in the figures above.
      "The tests' new pods may stay Pending.": New pods that don't fit may stay Pending.
    ko:
      "## 기본 우선순위를 정하세요": "## 기본 우선순위 정하기"
      "**PriorityClass**를 만드세요.": "**PriorityClass**를 만듭니다."
      "## 새 파드를 시작하세요": "## 새 파드 시작하기"
      "네 노드에 있는 `shop` 파드를 지켜보세요.": "다음 명령으로 `report`를 만듭니다."
      "테스트의 새 파드는": 자리가 없는 새 파드는

outage-cronjob:
  lead:
    en: "**A typo in a scheduled job's image can slowly fill a cluster.** Each run leaves a pod that can't start but still reserves CPU. Users may notice nothing until another app needs room for a new pod."
    ko: "**예약 작업의 이미지에 낸 오타 하나가 클러스터를 서서히 가득 채울 수 있습니다.** 실행될 때마다 시작하지도 못하면서 CPU를 예약한 파드가 하나씩 남습니다. 다른 앱이 새 파드의 자리를 필요로 할 때까지 사용자는 아무것도 모를 수 있습니다."
  figures:
    spread:
      en: "Before the restart, the red `report` pods fill both nodes up to the line. `ImagePullBackOff` means that the kubelet is waiting to try the image again."
      ko: "재시작하기 전의 모습입니다. 빨간 `report` 파드가 두 노드를 선까지 채웠습니다. `ImagePullBackOff`는 kubelet이 이미지를 다시 받으려고 기다리는 중이라는 뜻입니다."
    predict:
      en: "Each column is a node with 3 CPUs. A normal `report` run (purple) takes one of them for a short time."
      ko: "기둥 하나가 CPU 3개짜리 노드입니다. 정상적인 `report` 실행(보라색)은 그중 1개를 잠깐 차지합니다."
    blocked:
      en: "node-2 now holds only `report` pods, and the new shop pod is Pending. In the bars at the bottom, amber is slow requests and red is failed ones."
      ko: "이제 node-2에는 `report` 파드만 있고, 새 `shop` 파드는 Pending입니다. 맨 아래 막대의 주황색은 느린 요청, 빨간색은 실패한 요청입니다."
    cause:
      after: prevent
      en: The pile-up to prevent, with time running from left to right. Each alarm clock is a scheduled run that adds a pod, and none of the pods ends.
      ko: 예방해야 할 상황입니다. 시간은 왼쪽에서 오른쪽으로 흐릅니다. 알람 시계로 표시된 예약 시각마다 파드가 하나씩 늘어나지만 끝나는 파드는 없습니다.
  reworded:
    en:
      "You update `report` to": "Suppose that you update `report` to"
      "You meant `1.37`. The API server accepts any tag.": "We mean to type `1.37`, but add an `x`. The API server accepts any tag."
      "the next one (dashed) fits": the next one (dashed in the figure) fits
      "A test repeats it, and restarts the shop six minutes later.": The shop must get through a restart six minutes after the same typo.
    ko:
      "## 크론잡을 업데이트하세요": "## 크론잡 업데이트하기"
      "`1.37`을 입력하려던 것입니다.": "`1.37`을 입력하려다 `x`를 덧붙였습니다."
      "다음 파드(점선)는": 다음 파드(그림의 점선)는
      "하나씩 재시작하세요.": 하나씩 재시작합니다.
      "테스트가 오타를 다시 내고 6분 뒤 쇼핑몰을 재시작합니다.": 같은 오타를 내고 6분 뒤에 재시작해도 쇼핑몰이 정상이어야 합니다.

outage-neighbor:
  lead:
    en: "**When one pod leaks memory, another pod can be the one that gets killed.** Pods on a node share its memory. When that runs out, Linux kills a process to free some, and it doesn't always pick the one that caused the shortage."
    ko: "**메모리가 새는 파드 대신 다른 파드가 종료될 수 있습니다.** 한 노드의 파드들은 노드의 메모리를 함께 씁니다. 메모리가 바닥나면 리눅스가 프로세스를 종료해 공간을 확보하는데, 그 대상이 항상 원인을 제공한 프로세스인 것은 아닙니다."
  figures:
    spread:
      en: "The agents have grown so much that the shop's 3Gi no longer fits under the dashed line. `OOMKilled` means that it was killed for lack of memory, and the red bars are failed requests."
      ko: "에이전트가 커져서 쇼핑몰의 3Gi가 점선 아래에 들어가지 않습니다. `OOMKilled`는 메모리 부족으로 종료되었다는 뜻이고, 빨간 막대는 실패한 요청입니다."
    predict:
      en: Each column is a node's memory, and the dashed line is how much it has. The shop and the agent leave about 2Gi free.
      ko: 기둥 하나가 노드 하나의 메모리이고, 점선은 그 용량입니다. 쇼핑몰과 에이전트가 쓰고 남은 메모리는 약 2Gi입니다.
  reworded:
    en:
      "The update doesn't touch the shop. Watch the nodes' memory.": We roll out version 2 of the agent. The update doesn't touch the shop.
      "Compare what each pod uses with what it **requests**.": The agent used 5.2Gi and **requests** 4Gi. The shop used 3Gi and has no request.
      "A test rolls out version 2 again.": It must keep answering when version 2 is rolled out again.
    ko:
      "## 에이전트를 업데이트하세요": "## 에이전트 업데이트하기"
      "이 업데이트는 쇼핑몰을 건드리지 않습니다. 노드의 메모리를 지켜보세요.": 에이전트의 버전 2를 배포합니다. 이 업데이트는 쇼핑몰을 건드리지 않습니다.
      "각 파드의 사용량과 **요청량**을 비교해 보세요.": 에이전트는 5.2Gi를 썼고 **요청량**은 4Gi입니다. 쇼핑몰은 3Gi를 썼고 요청량이 없습니다.
      "테스트가 버전 2를 다시 배포합니다.": 버전 2를 다시 배포해도 쇼핑몰이 계속 응답해야 합니다.

outage-dns:
  lead:
    en: "**One busy app can overload the DNS server that the whole cluster shares.** With a pod's default settings, looking up one name can take eight queries or more. If DNS goes down under that load, even healthy apps can't find each other."
    ko: "**바쁜 앱 하나가 클러스터 전체가 함께 쓰는 DNS 서버에 과부하를 일으킬 수 있습니다.** 파드의 기본 설정에서는 이름 하나를 조회하는 데 쿼리가 8개 이상 필요할 수 있습니다. 그 부하로 DNS가 멈추면 정상인 앱들도 서로를 찾지 못합니다."
  figures:
    search:
      en: The shop's usual lookup, without the final dot. Three tries with a search domain (blue) find nothing before the fourth (green) succeeds, and each try is two queries.
      ko: 끝에 점이 없는, 쇼핑몰의 평소 조회입니다. 검색 도메인(파란색)을 붙인 세 번의 시도가 실패한 뒤 네 번째(초록색)가 성공합니다. 시도마다 쿼리는 2개입니다.
    spread:
      en: Both CoreDNS pods were killed at their memory limit, so the shop's queries get no answer. The red bars at the bottom are failed requests.
      ko: 두 CoreDNS 파드가 메모리 제한에 도달해 종료되었고, 쇼핑몰의 쿼리에는 응답이 없습니다. 맨 아래의 빨간 막대는 실패한 요청입니다.
    dot:
      en: With the final dot, there's one try. Its two queries ask for the IPv4 address (A) and the IPv6 address (AAAA).
      ko: 끝에 점을 붙이면 시도는 한 번입니다. 쿼리 2개는 각각 IPv4 주소(A)와 IPv6 주소(AAAA)를 묻습니다.
  reworded:
    en:
      "An idle CoreDNS pod uses 14Mi, and the rest of its bar grows with the queries.": Here, an idle CoreDNS pod uses 14Mi of memory. That grows with the queries, and its limit is 40Mi.
      "Drag the slider under the picture up to 600 requests per second, and watch CoreDNS's memory on the way.": We raise the traffic from 60 to 600 requests per second.
      "300 requests a second make 2,400 queries.": 300 requests a second make 2,400 queries. One lookup can take several tries, each with a different name.
      "The blue endings are the pod's **search domains**, which let it use short names.": "A pod has **search domains**, endings such as `.svc.cluster.local` that let it use short names."
      "This one has 4 dots, and `ndots` is 5. Look it up with a dot at its end:": "`cart.default.svc.cluster.local` has 4 dots, and `ndots` is 5. Here, we look it up with a dot at its end:"
      "What causes most of them?": What causes most of the queries?
      "so your lookup needed": so that lookup needed
    ko:
      "CoreDNS의 메모리는 기본 14Mi에서 쿼리가 많을수록 늘어납니다.": 여기서 CoreDNS의 메모리는 14Mi에서 시작해 쿼리가 많을수록 늘어나며, 제한은 40Mi입니다.
      "## 할인 행사를 시작하세요": "## 할인 행사 시작하기"
      "그림 아래의 슬라이더를 초당 600건까지 올리면서 CoreDNS의 메모리를 지켜보세요.": 요청을 초당 60건에서 600건으로 늘립니다.
      "쿼리는 2,400개입니다.": 쿼리는 2,400개입니다. 조회 한 번에도 이름을 바꿔 가며 여러 번 시도할 수 있습니다. 쿼리의 대부분은 무엇 때문에 생길까요?
      "파란 부분은 짧은 이름을 쓸 수 있게 해 주는 **검색 도메인**입니다.": "파드에는 짧은 이름을 쓸 수 있게 해 주는 `.svc.cluster.local` 같은 **검색 도메인**이 있습니다."
      "이름 끝에 점을 붙여서 조회해 보세요.": "`cart.default.svc.cluster.local`에는 점이 4개 있고 `ndots`는 5입니다. 이번에는 이름 끝에 점을 붙여서 조회합니다."

outage-webhook:
  lead:
    en: "**A server that must approve every new pod can block its own recovery.** Such a server is called an admission webhook, and it often runs in a pod itself. If that pod is lost, the cluster may be unable to create any pod, even with every node healthy."
    ko: "**모든 새 파드를 승인해야 하는 서버는 자신의 복구까지 막을 수 있습니다.** 이런 서버를 어드미션 웹훅이라고 하며, 웹훅 자신도 흔히 파드로 실행됩니다. 그 파드가 사라지면 노드가 모두 정상이어도 클러스터가 파드를 하나도 만들지 못할 수 있습니다."
  figures:
    cause:
      after: prevent
      en: "The deadlock to prevent is the red loop. Creating a `guard` pod takes an answer from the Service `guard`, which has no pod to give one."
      ko: "빨간 고리가 예방해야 할 교착 상태입니다. `guard` 파드를 만들려면 서비스 `guard`의 응답이 필요한데, 그 서비스에는 응답할 파드가 없습니다."
    predict:
      after: call
      en: "The green arrows follow the request for the third shop pod: from its ReplicaSet to the API server, and through the Service to `guard`."
      ko: "초록색 화살표는 세 번째 `shop` 파드의 생성 요청을 나타냅니다. 레플리카셋에서 API 서버로, 다시 서비스를 거쳐 `guard`로 이어집니다."
    change:
      en: "Just before the power is cut, {{node}} runs one shop pod and the only `guard` pod (purple)."
      ko: "전원을 끄기 직전의 모습입니다. {{node}}에서 `shop` 파드 하나와 하나뿐인 `guard` 파드(보라색)가 실행 중입니다."
  reworded:
    en:
      "Scale the shop to 3 replicas, and watch the call.": "We scale the shop to 3 replicas, so the API server calls `guard` about the new pod."
      "Drag {{node}} out of the cluster.": "We cut the power to {{node}}."
      "Try the obvious repair, and power {{node}} on again.": "We try the obvious repair, and power {{node}} on again."
      "Try to create a pod yourself.": "Creating a pod by hand fails too:"
      "The lesson ended the outage by briefly ignoring the webhook.": We ended the outage by having the API server briefly ignore the webhook.
      "The picture shows your fix after `guard` and a shop pod were replaced.": ""
    ko:
      "레플리카를 3개로 늘리고 호출을 확인하세요.": "레플리카를 3개로 늘리면 API 서버가 새 파드를 승인받으려고 `guard`를 호출합니다."
      "## {{node}}의 전원을 끄세요": "## {{node}}의 전원 끄기"
      "{{node}}을(를) 클러스터 밖으로 끌어내세요.": "{{node}}의 전원을 끕니다."
      "전원을 다시 켜 보세요.": 전원을 다시 켜 봅니다.
      "파드를 직접 만들어 보세요.": 파드를 직접 만들려고 해도 실패합니다.
      "그림은 수정한 설정에서 `guard`와 쇼핑몰 파드 하나를 교체한 결과입니다.": ""

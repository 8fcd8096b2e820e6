# The chapter "Scheduling". docs/COURSE.md describes the fields.
pending:
  lead:
    en: "**A pod usually stays Pending because no node can take it.** Often, no single node has as much unreserved CPU or memory as the pod asks for. `kubectl describe pod` tells you why the nodes were rejected."
    ko: "**파드가 Pending에 머무는 것은 대개 그 파드를 받을 수 있는 노드가 없기 때문입니다.** 파드가 요청한 만큼의 CPU나 메모리가 어느 노드에도 남아 있지 않은 경우가 많습니다. 노드가 제외된 이유는 `kubectl describe pod`로 확인합니다."
  figures:
    describe:
      after: scale
      en: Each column is a node, and a third pod (dashed) would go over its 4 CPUs, the red line. The cluster has 2 CPUs free in total, but a pod can't be split between nodes.
      ko: 기둥 하나가 노드 하나이고, 세 번째 파드(점선)를 더하면 CPU 4개(빨간 선)를 넘습니다. 클러스터 전체에는 CPU 2개가 남아 있지만, 파드 하나를 두 노드에 나눠 놓을 수는 없습니다.
    another:
      en: "`cache` needs the label `disk=ssd`. Both nodes have room for it, and both are rejected."
      ko: "`cache`는 `disk=ssd` 레이블을 요구합니다. 두 노드 모두 자리가 있는데도 제외되었습니다."
  reworded:
    en:
      "Move the slider to 6, one replica at a time, and watch the requests fill each node.": |-
        We ask for six replicas. Each node takes two pods, which reserve 3 of its 4 CPUs.

        ```sh
        kubectl scale deployment report --replicas=6
        ```
      "Lower the request until all six pods run, but don't go below 800m.": |-
        Then 1500m is more than it has to reserve. We lower the request to 1200m, so that three pods fit on each node, and all six run.

        ```sh
        kubectl set resources deployment report \
          --requests=cpu=1200m
        ```
      "so each change stops": so the change stops
      "The nodes are empty, but": We delete `report`. Now the nodes are empty, but
    ko:
      "## 레플리카를 6개로 늘리세요": "## 레플리카를 6개로 늘리기"
      "슬라이더를 한 칸씩 6까지 옮기면서, 리소스 요청이 노드를 채우는 모습을 보세요.": |-
        레플리카를 6개로 늘립니다. 노드마다 파드 2개가 배치되어 CPU 4개 중 3개를 예약합니다.

        ```sh
        kubectl scale deployment report --replicas=6
        ```
      "## 파드 2개가 Pending입니다. 이유를 찾으세요": "## 파드 2개가 Pending인 이유 찾기"
      "아래 명령의 출력 끝부분을 보세요.": 이벤트는 아래 명령의 출력 끝부분에 나옵니다.
      "## 6개가 모두 들어가게 하세요": "## 6개가 모두 들어가게 하기"
      "파드 6개가 모두 실행될 때까지 리소스 요청을 줄이되, 800m보다 낮추지는 마세요.": |-
        그렇다면 1500m이나 예약할 필요가 없습니다. 리소스 요청을 1200m으로 줄이면 노드마다 파드 3개가 들어가 6개가 모두 실행됩니다.

        ```sh
        kubectl set resources deployment report \
          --requests=cpu=1200m
        ```
      "값을 바꿀 때마다 파드가": 값을 바꾸면 파드가
      "## 다른 파드도 Pending입니다. 해결하세요": "## 또 다른 Pending 파드 해결하기"
      "노드가 비어 있는데도": "`report`를 삭제해 노드가 비어 있는데도"

requests-limits:
  lead:
    en: "**A request is what a container reserves on a node, and a limit is the most that it may use.** Requests decide where a pod fits, whatever it really uses. A container that reaches its CPU limit is slowed down, and one that exceeds its memory limit is killed."
    ko: "**리소스 요청은 컨테이너가 노드에 예약하는 양이고, 리소스 제한은 쓸 수 있는 최대량입니다.** 파드가 어느 노드에 들어가는지는 실제 사용량과 관계없이 요청으로 정해집니다. CPU 제한에 도달한 컨테이너는 느려지고, 메모리 제한을 넘은 컨테이너는 강제 종료됩니다."
  figures:
    killed:
      en: The blue line is the container's memory use over time. Each time it reaches the dashed red limit, the container is killed (a red cross).
      ko: 파란 선은 시간에 따른 컨테이너의 메모리 사용량입니다. 제한(빨간 점선)에 닿을 때마다 컨테이너가 강제 종료됩니다(빨간 X 표시).
    shrink:
      en: Before the change, each `idle` pod reserves 900m and uses 1m. `api` (dashed) would go over the node's 2 CPUs, the red line.
      ko: 요청을 낮추기 전에는 `idle` 파드가 900m씩 예약하고 1m씩만 씁니다. `api`(점선)를 더하면 노드의 CPU 2개(빨간 선)를 넘습니다.
    throttled:
      en: CPU use stays flat at the 200m limit, and the container's green bar has no gaps.
      ko: CPU 사용량은 제한인 200m에 머물고, 컨테이너의 초록 막대는 끊기지 않습니다.
    qos:
      height: 400
      en: One pod of each class. The requests and limits shown are for memory, and `blog` has none.
      ko: 클래스마다 파드가 하나씩 있습니다. 표시된 요청과 제한은 메모리의 값이며, `blog`에는 둘 다 없습니다.
  reworded:
    en:
      "The lesson is about to create the pod": Suppose that you create the pod
      "Lower the `idle` pods' request to 500m or less. Each change recreates them.": |-
        We lower the `idle` pods' request to 400m. They're recreated, and `api` now fits.

        ```sh
        kubectl set resources deployment idle \
          --requests=cpu=400m
        ```
      "Check how much it gets.": "It gets about 200m, its limit:"
      "The lesson raised `memory-hog`'s limit to 1Gi, so it runs now.": We raise `memory-hog`'s limit to 1Gi so that it runs, and add a pod named `blog`.
      "It was the furthest above its request.": We fill up the node's memory. `memory-hog` is evicted because it's the furthest above its request.
    ko:
      "곧 500m을 요청하는 파드 `api`가 생성됩니다.": 여기에 500m을 요청하는 파드 `api`를 만든다고 합시다.
      "`idle` 파드의 CPU 요청을 500m 이하로 낮추세요. 값을 바꿀 때마다 파드가 다시 생성됩니다.": |-
        `idle` 파드의 CPU 요청을 400m으로 낮춥니다. 파드가 다시 생성되고, 이제 `api`도 들어갑니다.

        ```sh
        kubectl set resources deployment idle \
          --requests=cpu=400m
        ```
      "느려지기만 합니다. 사용량을 확인하세요.": 느려지기만 합니다. 사용량은 제한과 같은 약 200m입니다.
      "1Gi로 올려서 이제 정상 실행됩니다.": 1Gi로 올려 정상 실행되게 하고, 파드 `blog`를 추가합니다.
      "요청을 가장 많이 초과한 파드였기 때문입니다.": 노드의 메모리를 가득 채우자 요청을 가장 많이 초과한 `memory-hog`가 축출되었습니다.
      "## memory-hog의 메모리를 알맞게 설정하세요": "## memory-hog의 메모리를 알맞게 설정하기"

gpu-nodes:
  lead:
    en: "**A taint keeps pods off a node, and a toleration exempts a pod from that taint.** A toleration only allows a pod onto the node, and doesn't send it there. A node selector is a separate rule, which limits a pod to nodes with certain labels."
    ko: "**테인트는 파드가 노드에 오지 못하게 하고, 톨러레이션은 특정 파드를 그 예외로 만듭니다.** 톨러레이션은 배치를 허용할 뿐, 파드를 그 노드로 보내지는 않습니다. 노드 셀렉터는 이와 별개로, 특정 레이블이 있는 노드에만 파드를 배치하는 규칙입니다."
  figures:
    both:
      en: "`notebook` stays Pending although every node has room. The red text under each node says why it was rejected."
      ko: 모든 노드에 자리가 있는데도 `notebook`은 Pending입니다. 각 노드 아래의 빨간 글씨가 제외된 이유입니다.
    predict-toleration:
      after: scale
      en: Each column is a node, and the yellow tag on gpu-1 is its taint. The `web` pod that was already there is still running.
      ko: 기둥 하나가 노드 하나이고, gpu-1 위의 노란 표시가 테인트입니다. 원래 있던 `web` 파드는 계속 실행 중입니다.
    deploy:
      en: The purple `training` pods tolerate the taint, so the scheduler spread them over all three nodes.
      ko: 보라색 `training` 파드에는 톨러레이션이 있으므로 스케줄러가 세 노드에 고르게 배치했습니다.
  reworded:
    en:
      "You're about to add a taint": Suppose that you add a taint
      "Scale `web` to seven replicas, and watch where the new pods go.": We scale `web` from three replicas to seven, and all four new pods go to node-1 and node-2.
      "Where would a new pod go with this one, but no toleration?": Only gpu-1 has the label below. Where would a new pod go with this selector, but no toleration?
      "The node selector keeps `notebook` off": We create such a pod, `notebook`. The node selector keeps it off
    ko:
      "## GPU 노드에 테인트를 추가하세요": "## GPU 노드에 테인트 추가하기"
      "## 파드가 그대로 있습니다. 더 늘려 보세요": "## 기존 파드는 그대로 있습니다"
      "`web`의 레플리카를 7개로 늘리고, 새 파드가 어디에 배치되는지 보세요.": "`web`의 레플리카를 3개에서 7개로 늘리면 새 파드 4개는 모두 node-1과 node-2에 배치됩니다."
      "아래 셀렉터만 있고": 아래 레이블은 gpu-1에만 있습니다. 이 셀렉터만 있고
      "`notebook`은 노드 셀렉터 때문에": 그렇게 만든 파드 `notebook`은 노드 셀렉터 때문에
      "## GPU 노드를 전용으로 만드세요": "## GPU 노드를 전용으로 만들기"

affinity:
  lead:
    en: "**Pod affinity keeps pods together, anti-affinity keeps them apart, and a topology spread constraint balances them.** Each rule can be a requirement or only a preference. The scheduler checks them when it places a pod, and doesn't move the pod afterward."
    ko: "**파드 어피니티는 파드를 모으고, 안티-어피니티는 떨어뜨리고, 토폴로지 분배 제약 조건은 고르게 나눕니다.** 각 규칙은 필수로도, 선호로도 지정할 수 있습니다. 스케줄러는 파드를 배치할 때 규칙을 확인하며, 그 뒤에 파드를 옮기지는 않습니다."
  figures:
    prefer:
      after: scale
      en: Each column is a node with 3.5 CPUs free. All three already have a `web` pod, so the fourth pod is kept out of every one.
      ko: 기둥 하나가 노드 하나이고, CPU가 3.5개씩 남아 있습니다. 하지만 세 노드 모두 이미 `web` 파드가 있어 네 번째 파드는 어디에도 들어가지 못합니다.
    preferred:
      en: With a preferred rule, the fourth pod shares a node instead of waiting.
      ko: 선호 규칙에서는 네 번째 파드가 기다리지 않고 다른 파드와 같은 노드에 배치됩니다.
    ignored:
      en: node-3 is kept out because it isn't in the same zone as `cache`. Of the other two, node-2 has the higher score.
      ko: node-3은 `cache`와 영역이 달라 제외되었습니다. 나머지 둘 중에서는 node-2의 점수가 더 높습니다.
    spread:
      en: Every node has two `api` pods, but zone-a has two nodes. If it failed, only two pods would be left.
      ko: 노드마다 `api` 파드가 2개씩 있지만 zone-a에는 노드가 2개입니다. zone-a에 장애가 나면 파드는 2개만 남습니다.
  reworded:
    en:
      "Move the slider to 4.": We scale `web` to four replicas.
      "only changes their scores:": "only changes their scores. We apply `preferred.yaml`, which gives `web` this rule instead:"
      "A new `worker` pod requires this. A **zone** is a data center.": A new `worker` pod has the required rule below, and the pod `cache` runs on node-1. A **zone** is a data center. node-1 and node-2 are in zone-a, and node-3 is in zone-b.
      "No node meets its rule now": We delete `cache`. No node meets the worker's rule now
      "{{inA}} of the 6 new `api` pods are in zone-a.": Next, we deploy `api` with no rules, and {{inA}} of its 6 pods land in zone-a.
      "The lesson powered off both nodes in zone-a.": With the goal met, we powered off both nodes in zone-a.
    ko:
      "## 레플리카를 4개로 늘리세요": "## 레플리카를 4개로 늘리기"
      "슬라이더를 4로 옮기세요.": "`web`의 레플리카를 4개로 늘립니다."
      "## Pending 상태입니다. 선호 규칙으로 바꾸세요": "## Pending 해결: 선호 규칙으로 바꾸기"
      "(preferred) 규칙은 점수에만 영향을 줍니다.": (preferred) 규칙은 점수에만 영향을 줍니다. `preferred.yaml`을 적용해 `web`의 규칙을 아래와 같이 바꿉니다.
      "데이터 센터를 뜻합니다.": 데이터 센터를 뜻합니다. node-1과 node-2는 zone-a에, node-3은 zone-b에 있습니다.
      "이제 규칙을 만족하는 노드가 없으므로": "`cache`를 삭제했습니다. 이제 규칙을 만족하는 노드가 없으므로"
      "새 `api` 파드 6개 중": 이번에는 아무 규칙 없이 `api`를 배포했습니다. 파드 6개 중
      "## 영역 장애에 대비하세요": "## 영역 장애에 대비하기"
      "레슨이 zone-a에 있는": 목표를 달성한 뒤 zone-a에 있는

scale-out:
  lead:
    en: "**A HorizontalPodAutoscaler (HPA) adds and removes pods to keep their load near a target.** It compares the CPU that the pods use with the CPU that they requested, and works out how many it needs. By default, it adds pods quickly, but waits five minutes before it removes any."
    ko: "**HPA(HorizontalPodAutoscaler)는 파드의 부하가 목표에 가깝게 유지되도록 파드를 늘리고 줄입니다.** 파드가 쓰는 CPU를 요청한 CPU와 비교해 필요한 파드 수를 계산합니다. 기본 설정에서는 파드를 빠르게 늘리지만, 줄이기 전에는 5분을 기다립니다."
  figures:
    percent:
      after: load
      en: CPU use over time (the blue line) rises far above the dashed green target, and settles below it with three pods. The box shows the HPA's calculation, which it rounds up.
      ko: 시간에 따른 CPU 사용률(파란 선)이 목표(초록 점선)를 크게 넘었다가, 파드 3개로 목표 아래에서 안정됩니다. 상자 안은 HPA의 계산이며, 결과는 올림합니다.
    predict-down:
      after: target
      en: The dashed green target steps down to {{target}}%. Traffic hasn't changed, but the HPA scales up to {{peak}} pods.
      ko: 목표(초록 점선)가 {{target}}%로 내려갑니다. 트래픽은 그대로인데도 HPA가 파드를 {{peak}}개로 늘립니다.
    scaled-down:
      en: The yellow band is the wait. Traffic drops at its start, and all {{peak}} pods stay until its end.
      ko: 노란 구간이 대기 시간입니다. 트래픽은 구간이 시작될 때 줄었지만, 파드 {{peak}}개는 구간이 끝날 때까지 그대로 있습니다.
  reworded:
    en:
      "Drag the slider above the chart to **5 req/s**, and watch the CPU line cross the target.": We raise the traffic to five requests per second. The pod's CPU use crosses the target, and the HPA adds two pods.
      "`batch` keeps a whole CPU busy": Another Deployment, `batch`, keeps a whole CPU busy
      "Use the slider to lower the target to 30% or less.": We lower the shop's target from 50% to 30%.
    ko:
      "## 트래픽을 늘리세요": "## 트래픽 늘리기"
      "차트 위의 슬라이더를 **초당 5건**으로 옮기고, CPU 사용률이 목표를 넘는 것을 지켜보세요.": 트래픽을 초당 5건으로 늘립니다. 파드의 CPU 사용률이 목표를 넘고, HPA가 파드 2개를 추가합니다.
      "`batch`는 CPU 하나를": 또 다른 디플로이먼트 `batch`는 CPU 하나를
      "## 급증에 대비해 여유를 더 두세요": "## 급증에 대비해 여유 두기"
      "슬라이더로 목표를 30% 이하로 낮추세요.": 여기서는 `shop`의 목표를 50%에서 30%로 낮춥니다.
      "## 적은 파드로 트래픽 급증을 견디세요": "## 적은 파드로 트래픽 급증 견디기"

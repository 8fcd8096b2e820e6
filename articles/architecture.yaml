# The chapter "Architecture". docs/COURSE.md describes the fields.
api-server:
  lead:
    en: "**The API server checks every change to a cluster before it's stored.** It asks who sent the request, whether they're allowed to, and whether the object is valid and meets the cluster's policies. The error message tells you which check failed."
    ko: "**API 서버는 클러스터의 모든 변경을 저장하기 전에 검사합니다.** 누가 보낸 요청인지, 그럴 권한이 있는지, 오브젝트가 유효하고 클러스터의 정책에 맞는지 확인합니다. 어느 검사에서 걸렸는지는 오류 메시지로 알 수 있습니다."
  figures:
    refused:
      en: The privileged pod passed four stages (green), and the fifth refused it.
      ko: 특권 파드는 네 단계(초록색)를 통과했지만 다섯 번째 단계에서 거부되었습니다.
    authorization:
      after: authentication
      en: The API server's five stages, in order. The request (the blue square) stops at the first, and nothing is stored.
      ko: API 서버의 다섯 단계를 순서대로 나타냈습니다. 요청(파란 네모)은 첫 단계에서 멈추고, 아무것도 저장되지 않습니다.
    validation:
      after: authorization
      en: This time the API server knows who's asking. But permissions come from a role that's bound to the user, and `intern` has none that allows this.
      ko: 이번에는 누가 보낸 요청인지 확인되었습니다. 하지만 권한은 사용자에게 바인딩된 롤에서 나오는데, `intern`에게는 이 작업을 허용하는 롤이 없습니다.
    accepted:
      en: All five stages are green, and the pod is in etcd. `ErrImagePull` means that its node couldn't download the image.
      ko: 다섯 단계가 모두 초록색이고 파드는 etcd에 저장되었습니다. `ErrImagePull`은 노드가 이미지를 내려받지 못했다는 뜻입니다.
  reworded:
    en:
      "You'll get a request refused at four of them.": We'll get a request refused at four of them.
      "Try a made-up token.": "This command sends a made-up token:"
      "so try a larger one.": "and this command asks for a larger one:"
      "You're allowed to do everything. Next, you'll ask for": As an administrator, you're allowed to do everything. Suppose that you ask for
      "None of your four requests": None of the four requests
      "Keep the pod's name and image, and leave the namespace's policy as it is.": |-
        Keep the pod's name and image, and leave the namespace's policy as it is.

        ```yaml
        apiVersion: v1
        kind: Pod
        metadata:
          name: report
        spec:
          containers:
          - name: Report
            image: nginx:1.27
            securityContext:
              privileged: true
        ```
    ko:
      "## 잘못된 토큰으로 요청을 보내세요": "## 잘못된 토큰으로 요청 보내기"
      "아무렇게나 만든 토큰을 써 보세요.": 다음 명령은 아무렇게나 만든 토큰을 보냅니다.
      "## 권한이 없는 사용자로 보내세요": "## 권한이 없는 사용자로 보내기"
      "## 잘못된 포트를 요청하세요": "## 잘못된 포트 요청하기"
      "65535까지이니 더 큰 값을 넣어 보세요.": 65535까지인데, 다음 명령은 더 큰 값을 요청합니다.
      "## 특권 컨테이너를 요청하세요": "## 특권 컨테이너 요청하기"
      "파드의 이름과 이미지, 네임스페이스의 정책은 그대로 두세요.": |-
        파드의 이름과 이미지, 네임스페이스의 정책은 그대로 두세요.

        ```yaml
        apiVersion: v1
        kind: Pod
        metadata:
          name: report
        spec:
          containers:
          - name: Report
            image: nginx:1.27
            securityContext:
              privileged: true
        ```

watch:
  lead:
    en: "**Kubernetes components don't keep asking whether something has changed.** Each one opens a watch, a request that stays open, and the API server sends every change as it happens. That's how a cluster reacts quickly with few requests."
    ko: "**쿠버네티스의 컴포넌트는 바뀐 것이 있는지 반복해서 묻지 않습니다.** 계속 열려 있는 요청인 워치(watch)를 보내 두면, 변경이 생길 때마다 API 서버가 알려 줍니다. 그래서 클러스터는 적은 요청으로도 빠르게 반응합니다."
  figures:
    events:
      en: Polling, in the first row, keeps sending requests. In the other rows, a pale blue bar is a watch that stays open, and the dots are changes that the API server sent.
      ko: 첫 줄의 폴링은 요청을 계속 보냅니다. 나머지 줄의 연한 파란색 막대는 열려 있는 워치이고, 점은 API 서버가 보낸 변경입니다.
    predict:
      after: poll
      en: Each pair of arrows is a request and its response. The loop has asked four times, although no pod has changed.
      ko: 화살표 한 쌍이 요청과 응답 한 번입니다. 바뀐 파드가 없는데도 반복문은 4번 조회했습니다.
    question:
      en: etcd says that `late` belongs on node-2. The dashed red line is the kubelet's closed watch, so the node is still empty.
      ko: etcd에는 `late`의 노드가 node-2라고 저장되어 있습니다. 하지만 kubelet의 워치가 닫혀 있어(빨간 점선) 노드는 아직 비어 있습니다.
    caught-up:
      en: Arrow 6 starts at the kubelet, which asks for its pods. It then starts `late` (7) and reports its status (8).
      ko: 6번 화살표는 자기 파드를 조회하는 kubelet에서 출발합니다. 이어서 kubelet은 `late`를 시작하고(7) 상태를 보고합니다(8).
  reworded:
    en:
      "keeps it running in the background.": keeps it running in the background, so the shell prints only a job number and a process ID.
      "Start it in the background too. It appears in the row under the polling loop.": We start the watch in the background too.
      "## Add some pods": "## Add a pod"
      "Drag the slider to the right, and compare the two rows.": |-
        We scale the Deployment `web` to two replicas. The watch prints a line each time the new pod changes, from `Pending` to `Running`.

        ```sh
        kubectl scale deployment web --replicas=2
        ```
      "Get the pod printed in your terminal": Get kubectl to print the pod
    ko:
      "## 폴링으로 변경을 확인하세요": "## 폴링으로 변경 확인하기"
      "백그라운드에서 계속 실행됩니다.": 백그라운드에서 계속 실행되고, 셸은 작업 번호와 프로세스 ID만 출력합니다.
      "## 워치를 시작하세요": "## 워치 시작하기"
      "워치도 백그라운드에서 시작하세요. 폴링 바로 아래 줄에 표시됩니다.": 워치도 백그라운드에서 시작합니다.
      "## 파드를 추가하세요": "## 파드 추가하기"
      "슬라이더를 오른쪽으로 드래그하고, 두 줄을 비교하세요.": |-
        디플로이먼트 `web`의 레플리카를 2개로 늘립니다. 새 파드가 `Pending`에서 `Running`이 되기까지, 워치는 변경이 생길 때마다 한 줄씩 출력합니다.

        ```sh
        kubectl scale deployment web --replicas=2
        ```
      "이 파드를 터미널에 출력하세요.": kubectl로 이 파드를 출력하세요.

etcd-remembers:
  lead:
    en: "**etcd is the database where Kubernetes stores every object.** Each object has its own key, and each write gets a number. etcd keeps only a few minutes of history by default, so it's no substitute for a backup."
    ko: "**etcd는 쿠버네티스가 모든 오브젝트를 저장하는 데이터베이스입니다.** 오브젝트마다 키가 하나씩 있고, 쓰기마다 번호가 붙습니다. 기본 설정에서는 이력이 몇 분만 남으므로 백업을 대신할 수 없습니다."
  figures:
    old:
      after: change
      height: 400
      en: One key with two values. The write added 30% at revision {{second}}, and 10% is still stored.
      ko: 키 하나에 값이 2개 있습니다. 리비전 {{second}}에 30%가 추가되었고, 10%도 아직 남아 있습니다.
    compacted:
      height: 400
      en: Ten minutes later, the old value (gray) can't be read anymore. The current value is unchanged.
      ko: 10분 뒤에는 이전 값(회색)을 더 이상 읽을 수 없습니다. 현재 값은 그대로입니다.
  reworded:
    en:
      "Drag the slider to change the discount in the ConfigMap `sale`.": |-
        This command changes the discount in the ConfigMap `sale` from 10% to 30%:

        ```sh
        kubectl patch configmap sale \
          -p '{"data":{"discount":"30%"}}'
        ```
      "Read the key as it was": The command below reads the key as it was
    ko:
      "슬라이더를 드래그해 컨피그맵 `sale`의 할인율을 바꾸세요.": |-
        다음 명령은 컨피그맵 `sale`의 할인율을 10%에서 30%로 바꿉니다.

        ```sh
        kubectl patch configmap sale \
          -p '{"data":{"discount":"30%"}}'
        ```
      "## 이전 값을 읽어 보세요": "## 이전 값 읽기"
      "바로 앞 리비전의 값을 조회해 보세요.": 아래 명령은 바로 앞 리비전의 값을 조회합니다.

container-runtime:
  lead:
    en: "**Kubernetes doesn't run containers itself, and it doesn't need Docker.** On each node, a program called the container runtime, such as containerd or CRI-O, downloads images and starts containers. The kubelet, the node's Kubernetes agent, tells it what to run."
    ko: "**쿠버네티스는 컨테이너를 직접 실행하지 않으며, Docker가 꼭 필요하지도 않습니다.** 노드마다 containerd나 CRI-O 같은 컨테이너 런타임이 이미지를 내려받고 컨테이너를 시작합니다. 무엇을 실행할지는 노드의 쿠버네티스 에이전트인 kubelet이 알려 줍니다."
  figures:
    everywhere:
      en: Three nodes with three different runtimes pulled `you/site:1.0` from the same registry. Only Docker Engine needs an adapter between it and the kubelet.
      ko: 런타임이 서로 다른 세 노드가 같은 레지스트리에서 `you/site:1.0`을 내려받았습니다. kubelet과의 사이에 어댑터가 필요한 것은 Docker Engine뿐입니다.
    runtimes:
      en: Inside node-1. The check marks in containerd's card are the four calls, in order.
      ko: node-1의 내부입니다. containerd 카드의 체크 표시는 호출 4개를 순서대로 나타냅니다.
    push:
      after: run
      en: The image exists only on your computer. {{node}} asks the registry for it, and the pull fails (the dashed red line).
      ko: 이미지는 내 컴퓨터에만 있습니다. {{node}}은(는) 레지스트리에서 이미지를 내려받으려다 실패합니다(빨간 점선).
    pull:
      en: The first `PullImage` failed, and the second is in progress. Each bar in the registry's card is one layer of the image.
      ko: 첫 번째 `PullImage`는 실패했고 두 번째는 진행 중입니다. 레지스트리 카드의 막대 하나가 이미지의 레이어 하나입니다.
  reworded:
    en:
      "Add a replica on this node, and watch the CRI calls in containerd's card.": The kubelet started the `web` pod on this node with four CRI calls.
      "adds a page to nginx. Build it.": "adds a page to nginx. This command builds an image from it:"
      "you're about to use": we're about to use
      "Push the image, and the next try will succeed.": We push the image, so that the next try succeeds.
      "The lesson built": We built
      "`edit index.html` opens the file in an editor.": ""
      "Change `index.html` so that": Change `index.html`, the page that the `Dockerfile` adds, so that
    ko:
      "이 노드의 레플리카를 늘리고, containerd 카드에 표시되는 CRI 호출을 지켜보세요.": kubelet은 CRI 호출 4개로 이 노드의 `web` 파드를 시작했습니다.
      "## 이미지를 빌드하세요": "## 이미지 빌드하기"
      "이 파일로 이미지를 빌드하세요.": 다음 명령은 이 파일로 이미지를 빌드합니다.
      "## 이미지를 파드로 실행하세요": "## 이미지를 파드로 실행하기"
      "## 내려받기 실패: 이미지를 푸시하세요": "## 내려받기 실패: 이미지 푸시하기"
      "`edit index.html`을 입력하면 편집기에서 파일이 열립니다.": ""
      "`index.html`의 내용을 `Version 2`로 바꾸세요. 그런": "`Dockerfile`이 추가하는 페이지인 `index.html`의 내용을 `Version 2`로 바꾸세요. 그런"

be-the-control-plane:
  lead:
    en: "**The scheduler and the controllers only read and write objects through the API server, so a person can do their jobs by hand.** Here we switch three of them off and take their place. The hard part is deciding what to do about a node that has gone silent."
    ko: "**스케줄러와 컨트롤러가 하는 일은 API 서버에서 오브젝트를 읽고 쓰는 것뿐이어서 사람이 직접 대신할 수도 있습니다.** 여기서는 그중 셋을 끄고 그 역할을 맡아 봅니다. 가장 어려운 일은 소식이 끊긴 노드를 어떻게 할지 판단하는 것입니다."
  figures:
    heartbeats:
      en: Before we act, node-3's heartbeat line is flat, but the node still counts as Ready. The red bars at the bottom are failed requests.
      ko: 조치하기 전의 모습입니다. node-3의 하트비트 선이 평평한데도 노드는 아직 Ready입니다. 맨 아래의 빨간 막대는 실패한 요청입니다.
    schedule:
      en: The choice that the scheduler faces, with each node's free CPUs. The orange "You" marks the component that we've taken over.
      ko: 스케줄러가 고를 수 있는 노드와 각 노드의 남은 CPU입니다. 주황색 배지는 사람이 대신 맡은 컴포넌트를 나타냅니다.
    replicas:
      en: Only one of the three desired shop pods exists. The two dashed squares in etcd are the missing ones.
      ko: 의도한 shop 파드 3개 중 1개만 있습니다. etcd의 점선 네모 2개가 모자란 파드입니다.
  reworded:
    en:
      "## You're the scheduler": "## The scheduler's job"
      "A fourth shop pod waits in your card. Which node should run it? Drag it there, or select that node in the card, to **bind** it.": |-
        The scheduler is stopped, and a fourth shop pod is waiting for a node. It requests 1 CPU, so it doesn't fit on node-1. We **bind** (assign) it to node-3.

        Binding only sets the pod's `nodeName`. That node's kubelet sees the pod, checks that it fits, and starts it.
      "## You're the ReplicaSet controller": "## The ReplicaSet controller's job"
      "Someone scaled the shop down, and deleted pods. Compare what's desired with what exists, and put it right. The real scheduler is back.": |-
        The real scheduler is back, and we take over the ReplicaSet controller, which compares what's desired with what exists. Someone has scaled the shop down to three replicas and deleted all but one pod.

        We create two Pod objects, and that's enough. The scheduler and the kubelets see them through the API server and do the rest.
      "## You're the node controller": "## The node controller's job"
      "One node has gone silent. Get the shop back.": node-3 has gone silent, so we mark it NotReady and evict its pod. The ReplicaSet controller creates a replacement, and the scheduler puts it on a working node.
      "Next, you'll handle a node failure alone, and later Kubernetes will get the same one.": Now suppose that a node fails, and Kubernetes handles it without our help.
      " You'll see after your rounds.": ""
      "## You have all three jobs": "## All three jobs at once"
      "Two timed rounds follow, and your score is the number of failed requests. Lower is better.": In the interactive lesson, you do all three jobs in two timed rounds, and then Kubernetes gets the same failures. The fewer requests fail, the better.
      "You can stop the clock to think. While it's stopped, each move takes two seconds.": ""
      "{{lost}} is back now. You keep all three jobs for one more round.": We marked {{lost}} NotReady, evicted its pod, created a new one and bound it to {{roomy}}. Then {{lost}} came back.
      "Another node goes silent. Do what's best for the users.": Another node, {{quiet}}, goes silent. This time we wait, and the users' requests keep succeeding.
      "Your first node had": The first node had
      "## Kubernetes plays round 2": "## Kubernetes waits out a cut link"
      "It waited about 50 seconds": We cut {{itsLost}}'s power again. Kubernetes waited about 50 seconds
      "The cart's node, {{itsQuiet}}, is cut off for as long as yours was, while {{itsLost}} boots. The timer on {{itsQuiet}} shows how much longer the node controller would wait.": Next, we cut {{itsQuiet}}'s link for 35 seconds, as in round 2. The link is back before the node controller's 50 seconds are up, so no pod is evicted.
      "## You and Kubernetes": "## Why Kubernetes waits"
      "which is why you could replace them": which is why we could replace them
      "- To play again in any small cluster, select a component, then **Actions** and **Take over**.\n": ""
    ko:
      "## 스케줄러를 맡으세요": "## 스케줄러 맡기"
      "네 번째 shop 파드가 내 카드에서 기다립니다. 어느 노드에서 실행할까요? 파드를 끌어다 놓거나 카드에서 노드를 선택해 **바인딩**하세요.": |-
        스케줄러가 멈춰 있어 네 번째 shop 파드가 노드를 기다립니다. 이 파드는 CPU 1개를 요청하므로 node-1에는 들어가지 않습니다. 파드를 node-3에 **바인딩**(할당)합니다.

        바인딩은 파드의 `nodeName`을 설정할 뿐입니다. 그 노드의 kubelet이 파드를 발견하고, 자리가 있는지 확인한 뒤 시작합니다.
      "## 레플리카셋 컨트롤러를 맡으세요": "## 레플리카셋 컨트롤러 맡기"
      "누군가 shop의 레플리카를 줄이고 파드를 삭제했습니다. 의도한 개수와 현재 개수를 비교해 바로잡으세요. 스케줄러는 다시 동작합니다.": |-
        스케줄러를 다시 켜고, 의도한 개수와 현재 개수를 비교하는 레플리카셋 컨트롤러를 맡습니다. 누군가 shop의 레플리카를 3개로 줄이고 파드를 1개만 남긴 채 삭제했습니다.

        파드 오브젝트 2개만 만들면 됩니다. 나머지는 스케줄러와 kubelet이 API 서버에서 새 파드를 발견해 처리합니다.
      "## 노드 컨트롤러를 맡으세요": "## 노드 컨트롤러 맡기"
      "노드 하나가 응답하지 않습니다. shop을 복구하세요.": node-3의 하트비트가 끊겼으므로 NotReady로 표시하고 파드를 축출합니다. 그러면 레플리카셋 컨트롤러가 대체 파드를 만들고, 스케줄러가 정상 노드에 배치합니다.
      "이제 노드 장애에 혼자 대응하고, 나중에 쿠버네티스도 같은 장애를 겪습니다.": 이번에는 노드 장애에 쿠버네티스가 사람의 도움 없이 대응한다고 합시다.
      " 정답은 라운드가 끝난 뒤에 나옵니다.": ""
      "## 세 역할을 모두 맡았습니다": "## 세 역할을 한꺼번에 맡기"
      "제한 시간이 있는 라운드를 두 번 진행합니다.": 대화형 레슨에서는 세 역할을 모두 맡아 제한 시간이 있는 라운드를 두 번 진행하고, 이어서 쿠버네티스도 같은 장애를 겪습니다.
      "시간을 멈추고 생각해도 됩니다. 멈춘 동안에는 동작마다 2초가 흐릅니다.": ""
      "{{lost}}은(는) 복구되었습니다. 세 역할을 그대로 맡고 한 라운드 더 진행합니다.": "{{lost}}을(를) NotReady로 표시하고 파드를 축출한 뒤, 새 파드를 만들어 {{roomy}}에 바인딩했습니다. 그 뒤 {{lost}}도 복구되었습니다."
      "다른 노드가 응답하지 않습니다. 사용자에게 가장 좋은 선택을 하세요.": 이번에는 {{quiet}}의 하트비트가 끊깁니다. 아무 조치 없이 기다려도 사용자의 요청은 계속 성공합니다.
      "하트비트를 약 50초 기다린 뒤": "{{itsLost}}의 전원을 다시 껐습니다. 쿠버네티스는 하트비트를 약 50초 기다린 뒤"
      "## 쿠버네티스의 2라운드": "## 링크가 끊겨도 쿠버네티스는 기다립니다"
      "cart가 있는 {{itsQuiet}}의 링크가 앞 라운드와 같은 시간 동안 끊깁니다. 그동안 {{itsLost}}은(는) 부팅합니다. {{itsQuiet}}의 타이머는 노드 컨트롤러가 더 기다릴 시간입니다.": 이어서 2라운드처럼 {{itsQuiet}}의 링크를 35초 동안 끊습니다. 노드 컨트롤러가 기다리는 50초가 지나기 전에 링크가 복구되므로 축출되는 파드는 없습니다.
      "## 나와 쿠버네티스 비교": "## 쿠버네티스가 기다리는 이유"
      "- 작은 클러스터라면 언제든 컴포넌트를 우클릭하거나 길게 눌러 **직접 맡기**를 선택할 수 있습니다.\n": ""

push-once:
  lead:
    en: "**The difference shows when a machine fails.** Docker Compose and Ansible start your containers when you run them, and don't monitor the machines afterward. Kubernetes and Amazon ECS keep checking, and replace what was lost."
    ko: "**차이는 머신에 장애가 났을 때 드러납니다.** Docker Compose와 Ansible은 실행할 때 컨테이너를 시작할 뿐, 그 뒤로 머신을 감시하지 않습니다. 쿠버네티스와 Amazon ECS는 계속 확인하면서 중단된 컨테이너를 대체합니다."
  figures:
    replaced:
      height: 800
      en: The same power cut in three setups. Only Kubernetes has three working containers again.
      ko: 같은 정전을 겪은 세 가지 구성입니다. 동작하는 컨테이너가 다시 3개가 된 것은 쿠버네티스뿐입니다.
    orchestrators:
      after: replaced
      en: The Kubernetes shop, with node-2 (striped) still off. The pod marked "new" on {{node}} replaced the lost one, and every request is answered.
      ko: 쿠버네티스로 실행한 쇼핑몰입니다. node-2(빗금)는 여전히 꺼져 있지만, {{node}}의 새 파드가 중단된 파드를 대체했고 모든 요청이 성공합니다.
    goal:
      en: The shop after it was redeployed. All three nodes are Ready, but everything depends on node-1.
      ko: 다시 배포된 쇼핑몰입니다. 세 노드가 모두 Ready이지만 쇼핑몰은 node-1에만 의존합니다.
  reworded:
    en:
      "The machine node-2 is about to lose power in all three.": Compose runs them all on one machine, node-2. The other two setups run one each on node-1, node-2 and node-3. If node-2 loses power in all three, which will drop requests?
      "Select **Power off node-2 in all three**, and watch the requests under the machines.": We cut node-2's power in all three setups at the same moment. Users keep sending four requests per second to each shop.
    ko:
      "곧 세 방식 모두에서 머신 node-2의 전원이 꺼집니다.": Compose는 3개를 모두 node-2라는 머신 한 대에서 실행하고, 나머지 두 방식은 node-1, node-2, node-3에서 하나씩 실행합니다. 세 방식 모두에서 node-2의 전원이 꺼지면 어느 쪽의 요청이 실패할까요?
      "## node-2의 전원을 끄세요": "## node-2의 전원 끄기"
      "**세 방식 모두 node-2 전원 끄기**를 누르고, 머신 아래에 표시되는 요청을 지켜보세요.": 세 방식 모두에서 node-2의 전원을 동시에 끕니다. 사용자는 각 쇼핑몰에 초당 4건씩 계속 요청을 보냅니다.

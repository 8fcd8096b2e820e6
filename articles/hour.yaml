# The tour and "Kubernetes in an hour". docs/COURSE.md describes the fields.
first-visit:
  lead:
    en: "**You tell Kubernetes what should run, and it keeps it running.** Ask for three copies of an app, cut the power to one of the machines, and the cluster starts a replacement without being told."
    ko: "**무엇이 실행되어야 하는지 알려 주면 쿠버네티스가 그 상태를 유지합니다.** 앱을 3개 실행하라고 요청한 뒤 머신 하나의 전원을 끄면, 아무도 지시하지 않아도 클러스터가 대체 파드를 시작합니다."
  figures:
    replaced:
      height: 500
      en: "{{node}} has no power. The pod marked \"new\" has replaced the one that ran there."
      ko: "{{node}}의 전원이 꺼져 있습니다. 그곳에서 실행되던 파드를 새 파드가 대체했습니다."
    running:
      en: The control plane, at the top, decides what runs where. Each node runs one of the three pods.
      ko: 위쪽의 컨트롤 플레인이 무엇을 어디에서 실행할지 결정합니다. 노드마다 파드가 하나씩 실행 중입니다.
  reworded:
    en:
      "Select **Apply** to send it to the cluster.": We send it to the cluster.
      "Drag node-2 down to cut its power, or use the button below.": Now we cut the power to node-2, which runs one of the pods.
      "Watch the new pod on {{host}}.": "{{node}} starts up and joins the cluster again, with no pods."
      "Drag the timeline to look back at any moment, or break something else. On a phone, tap the clock to see the timeline.": ""
    ko:
      "디플로이먼트를 만드세요": 디플로이먼트 만들기
      "**적용**을 눌러 API 서버로 보내세요.": 이 파일을 클러스터에 보냅니다.
      "## 노드의 전원을 끄세요": "## 노드의 전원 끄기"
      "node-2를 아래로 드래그하거나 아래 버튼을 눌러 전원을 끄세요.": 이제 파드 하나가 실행 중인 node-2의 전원을 끕니다.
      "## 노드의 전원을 다시 켜세요": "## 노드의 전원 다시 켜기"
      "{{host}}의 새 파드를 지켜보세요.": "{{node}}이(가) 부팅되어 파드가 없는 상태로 클러스터에 돌아옵니다."
      "타임라인을 드래그해서 지난 시점을 살펴보거나, 다른 장애를 일으켜 보세요. 휴대폰에서는 시계를 누르면 타임라인이 나옵니다.": ""

the-house:
  lead:
    en: "**The control plane decides what should run, and the worker nodes run it.** To see who does what, follow one request for another pod, from the command line to a running container."
    ko: "**컨트롤 플레인은 무엇을 실행할지 결정하고, 워커 노드는 그것을 실행합니다.** 파드를 하나 더 달라는 요청이 명령줄에서 출발해 실행 중인 컨테이너가 되기까지를 따라가며 누가 무엇을 하는지 알아봅니다."
  figures:
    kubelet:
      en: The third pod is running on {{node}}. Each node has its own kubelet and container runtime.
      ko: 세 번째 파드가 {{node}}에서 실행 중이고, 노드마다 kubelet과 컨테이너 런타임이 있습니다.
    cluster:
      height: 400
      en: A control plane and three worker nodes. The two blue boxes are the shop's pods.
      ko: 컨트롤 플레인과 워커 노드 3개입니다. 파란 상자 2개가 쇼핑몰의 파드입니다.
    etcd:
      en: The API server (kube-apiserver) writes the change to etcd. Of the shop's three squares, the empty one is the pod that doesn't exist yet.
      ko: API 서버(kube-apiserver)가 변경 사항을 etcd에 씁니다. shop의 네모 3개 중 빈 칸이 아직 없는 파드입니다.
    scheduler:
      en: The new pod fits on all three nodes. The scheduler picks {{node}}, which spreads the shop's pods out.
      ko: 새 파드는 세 노드 어디에나 들어갑니다. 스케줄러는 파드를 분산하려고 {{node}}을(를) 고릅니다.
  reworded:
    en:
      "so you're about to ask for a third pod": so we'll ask for a third pod
      "Drag the slider to ask for one more, or select **Run** to do the same with kubectl.": "This command asks for one more:"
      "Here is your request again, in slow motion.": ""
      "Right-click or long-press a component": In the lesson, you can right-click or long-press a component
    ko:
      "## 세 번째 파드를 요청하세요": "## 세 번째 파드 요청하기"
      "슬라이더를 드래그해 레플리카를 하나 늘리세요. **실행**을 누르면 같은 일을 kubectl로 합니다.": 다음 명령으로 레플리카를 하나 늘립니다.
      "컴포넌트를 오른쪽 클릭하거나": 레슨에서는 컴포넌트를 오른쪽 클릭하거나

first-manifest:
  lead:
    en: "**A manifest is a YAML file that says what you want.** Kubernetes stores it as an object, makes it real, and writes back how far it has got. Almost every manifest has the same four fields."
    ko: "**매니페스트는 원하는 상태를 적은 YAML 파일입니다.** 쿠버네티스는 이를 오브젝트로 저장하고, 그대로 실현한 뒤, 어디까지 진행되었는지를 기록합니다. 거의 모든 매니페스트에는 같은 필드 4개가 있습니다."
  figures:
    fields:
      en: The manifest, the object that the cluster stores, and the running pod. Kubernetes added the shaded lines.
      ko: 매니페스트, 클러스터에 저장된 오브젝트, 실행 중인 파드입니다. 색이 칠해진 줄은 쿠버네티스가 추가했습니다.
    stored:
      height: 460
      en: Just after it's stored, `hello` has no node, and its phase is `Pending`.
      ko: 저장된 직후의 `hello`에는 노드가 없고, 단계(phase)는 `Pending`입니다.
    two-pods:
      en: Two names make two keys in etcd, and two running pods.
      ko: 이름이 2개이므로 etcd의 키도 2개, 실행 중인 파드도 2개입니다.
  reworded:
    en:
      "This is the manifest of the pod `example`.": The figure below shows the manifest of the pod `example`.
      "## Complete the manifest": "## A manifest for one pod"
      "Fill in the four blanks, with a space after each colon. Describe a `Pod` named `hello` that runs the image `nginx:1.27`. Pods use API version `v1`. Then select **Apply** to send it to the cluster.": |-
        This manifest describes a `Pod` named `hello` that runs the image `nginx:1.27`. `kubectl apply -f hello.yaml` sends it to the cluster.

        ```yaml
        apiVersion: v1
        kind: Pod
        metadata:
          name: hello
        spec:
          containers:
          - name: web
            image: nginx:1.27
        ```
      "The picture goes back to the moment when the pod was created. ": ""
      "The lesson will change `metadata.name`": Suppose that you change `metadata.name`
      "Turn this copy of your manifest into": Turn the manifest above into
    ko:
      "## 매니페스트를 완성하세요": "## 파드 하나의 매니페스트"
      "빈칸 4개를 채우세요. 콜론 뒤는 한 칸 띄웁니다. 종류는 `Pod`, 이름은 `hello`, 이미지는 `nginx:1.27`이고, 파드의 API 버전은 `v1`입니다. 다 채웠으면 **적용**을 눌러 클러스터에 보내세요.": |-
        다음 매니페스트는 `nginx:1.27` 이미지를 실행하는 `hello`라는 `Pod`를 나타냅니다. `kubectl apply -f hello.yaml`로 클러스터에 보냅니다.

        ```yaml
        apiVersion: v1
        kind: Pod
        metadata:
          name: hello
        spec:
          containers:
          - name: web
            image: nginx:1.27
        ```
      "그림은 파드를 처음 만든 순간입니다. ": ""
      "앞의 매니페스트를 복사해 두었으니, 같은": 앞의 매니페스트를 같은

say-it-once:
  lead:
    en: "**You describe the result, and controllers work out the steps.** `kubectl apply` stores what your file says as the desired state. From then on, the cluster keeps matching it, even without the file."
    ko: "**결과를 적어 두면 거기까지 가는 단계는 컨트롤러가 알아서 밟습니다.** `kubectl apply`는 파일의 내용을 의도한 상태로 저장하고, 그 뒤로는 파일이 없어도 클러스터가 계속 그 상태에 맞춥니다."
  figures:
    predict:
      after: drift
      height: 400
      en: The command changed the desired state in etcd, and the pods followed. The file still says two.
      ko: 명령이 etcd의 의도한 상태를 바꿨고, 파드도 그에 맞춰 늘었습니다. 파일에는 여전히 2개라고 적혀 있습니다.
    reconciled:
      height: 400
      en: Applying the file set the desired state back to two, and a controller deleted two pods.
      ko: 파일을 적용하자 의도한 상태가 2개로 돌아갔고, 컨트롤러가 파드 2개를 삭제했습니다.
  reworded:
    en:
      "The slider runs `kubectl scale`, an **imperative** command: it names an action. Drag it to four or more.": "`kubectl scale` is an **imperative** command: it names an action. We use it to go to four replicas."
      "The lesson will send it again, with the command behind the **Apply** button:": "Now we send the file again:"
      " Try both.": ""
    ko:
      "슬라이더는 동작을 지시하는 **명령형**(imperative) 명령인 `kubectl scale`을 실행합니다. 4 이상으로 드래그하세요.": "`kubectl scale`은 동작을 지시하는 **명령형**(imperative) 명령입니다. 이 명령으로 레플리카를 4개로 늘립니다."
      " **적용** 버튼도 이 명령을 실행합니다.": ""
      " 둘 다 실행해 보세요.": ""

pod-dies:
  lead:
    en: "**A deleted pod is replaced, and a crashed container is restarted.** These are two different repairs. A ReplicaSet counts pods by their labels and adds any that are missing, while the kubelet on each node restarts containers in place."
    ko: "**삭제된 파드는 대체되고, 비정상 종료된 컨테이너는 재시작됩니다.** 이 둘은 서로 다른 복구입니다. 레플리카셋은 레이블로 파드를 세어 모자란 만큼 만들고, 각 노드의 kubelet은 컨테이너를 그 자리에서 재시작합니다."
  figures:
    replaced:
      height: 420
      en: A line leads to each pod that the ReplicaSet counts. The gray pod was deleted, and the one marked "new" replaced it.
      ko: 레플리카셋이 세는 파드마다 선이 이어져 있습니다. 회색 파드는 삭제되었고, 새 파드가 그 자리를 채웠습니다.
    restarted:
      en: One pod over time. Its container fails and is restarted, and the pod is briefly not ready.
      ko: 파드 하나를 시간 순서로 본 모습입니다. 컨테이너가 종료되었다가 재시작되고, 그동안 파드는 잠시 Ready가 아닙니다.
    bare-pod:
      height: 420
      en: "`solo` has none of the selector's labels, so no line leads to it, and the ReplicaSet still finds three pods."
      ko: "`solo`에는 셀렉터의 레이블이 하나도 없어 선이 이어지지 않고, 레플리카셋이 찾는 파드는 여전히 3개입니다."
    adopted:
      height: 420
      en: The ReplicaSet found four pods, and went back to three.
      ko: 레플리카셋이 파드 4개를 찾았고, 다시 3개로 줄였습니다.
  reworded:
    en:
      "You're about to delete `{{pod}}`.": Suppose that you delete the pod `{{pod}}`.
      "Drag the highlighted pod out of its node and drop it, or run this command. ": ""
      "The lesson will crash the container in `{{crashed}}`.": Instead, the container in `{{crashed}}` crashes.
      "The lesson will give `solo` both.": Suppose that you give `solo` both.
      "Use the terminal to make": Make
    ko:
      "## 파드를 삭제하세요": "## 파드 삭제하기"
      "강조된 파드를 노드 밖으로 드래그해서 놓거나, 아래 명령을 실행하세요. ": ""
      "터미널을 사용해 레플리카셋이": 레플리카셋이

names-stay:
  lead:
    en: "**A Service gives a group of pods one name and one address that don't change.** Pods come and go, and each new one has a new IP address. Kubernetes keeps the list of pods behind it up to date, so clients never need to know them."
    ko: "**서비스를 만들면 여러 파드를 변하지 않는 하나의 이름과 주소로 호출할 수 있습니다.** 파드는 생기고 사라지며, 새 파드는 IP 주소도 새로 받습니다. 서비스 뒤에 있는 파드 목록은 쿠버네티스가 갱신하므로 클라이언트는 파드를 알 필요가 없습니다."
  figures:
    call:
      height: 460
      en: The name leads to the Service, and the Service's EndpointSlice lists the addresses of its two pods. `shop` is short for the full name at the top.
      ko: 이름은 서비스로 이어지고, 서비스의 엔드포인트슬라이스에는 파드 2개의 주소가 있습니다. `shop`은 맨 위에 있는 전체 이름을 줄인 것입니다.
    lookup:
      en: The first request's path. No server answers at the cluster IP. The rules on the client's node send the request straight to a pod.
      ko: 첫 번째 요청의 경로입니다. 클러스터 IP에서 응답하는 서버는 없고, 클라이언트 노드의 규칙이 요청을 파드로 곧장 보냅니다.
    followed:
      height: 460
      en: "{{newIp}} is in the list, and {{oldIp}} is gone. The Service's own address is the same as before."
      ko: 목록에 {{newIp}}이(가) 들어왔고 {{oldIp}}은(는) 빠졌습니다. 서비스의 주소는 전과 같습니다.
    no-endpoints:
      height: 340
      en: The name and the cluster IP still exist, but no pod is behind them. The four pods with `app=shop` are no longer part of this picture.
      ko: 이름과 클러스터 IP는 그대로 있지만, 그 뒤에 파드가 없습니다. `app=shop`인 파드 4개는 선택되지 않아 그림에서 빠졌습니다.
  reworded:
    en:
      "Send a request to the Service `shop` from a pod named `client`.": Here, a pod named `client` sends a request to the Service `shop`.
      "Send a few more requests to see who responds.": They pick an endpoint at random, so another request may reach another pod.
      "Scale `shop` to four replicas, and watch the Service's endpoints.": We scale `shop` to four replicas. Each new pod becomes an endpoint as soon as it's Ready.
      "The lesson will now delete the pod": Suppose that you delete the pod
      "The lesson will change the selector": Suppose that you change the selector
      "Send a request to see where it stops.": "But the connection is refused:"
      "** (the picture's **EndpointSlice**)": "**, in an object called an **EndpointSlice**"
      "When the new pod was Ready, it added": When the new pod was Ready, the controller added
      "`shop` works again.": We put the selector of `shop` back.
      " This manifest isn't right yet.": ""
    ko:
      "## 이름으로 서비스를 호출하세요": "## 이름으로 서비스 호출하기"
      "`shop`으로 요청을 보내세요.": "`shop`으로 요청을 보냅니다."
      "몇 번 더 보내서 어느 파드가 응답하는지 보세요.": 엔드포인트는 무작위로 정해지므로 다시 요청하면 다른 파드가 응답할 수 있습니다.
      "## 파드를 늘려 보세요": "## 파드 늘리기"
      "4개로 늘리고, 서비스의 엔드포인트를 지켜보세요.": 4개로 늘립니다. 새 파드는 Ready가 되는 즉시 엔드포인트에 추가됩니다.
      "요청을 보내 어디서 멈추는지 확인하세요.": 하지만 연결은 거부됩니다.
      "파드의 주소인 **엔드포인트**의 목록인 **엔드포인트슬라이스**(EndpointSlice)만 관리합니다.": 파드의 주소 목록만 관리합니다. 각 주소를 **엔드포인트**, 그 목록을 **엔드포인트슬라이스**(EndpointSlice)라고 합니다.
      "주소가 모두 제거되었고, 오류는 표시되지 않았습니다": 목록에서 모두 빠졌습니다. 셀렉터를 바꿀 때는 아무 오류도 나지 않았습니다
      "`shop`은 복구되었습니다.": "`shop`의 셀렉터는 되돌렸습니다."
      "DNS는 `cart`라는 이름에 서비스 주소를 알려 주고": "DNS에서 `cart`를 조회하면 서비스의 주소가 나오고"
      " 아래 매니페스트에는 틀린 곳이 있습니다.": ""

deployment:
  lead:
    en: "**A Deployment replaces its pods a few at a time, so the app keeps serving during an update.** `maxSurge` and `maxUnavailable` control the pace. If the new version never becomes Ready, the update stops, and the remaining old pods keep running until you roll back."
    ko: "**디플로이먼트는 파드를 조금씩 대체하므로 업데이트 중에도 앱이 계속 요청을 처리합니다.** 속도는 `maxSurge`와 `maxUnavailable`로 조절합니다. 새 버전이 Ready가 되지 않으면 업데이트가 멈추고, 남아 있는 기존 파드가 계속 요청을 처리합니다."
  figures:
    unavailable:
      after: rolling
      en: Time runs from left to right, and each bar is one pod's life. A pod of revision 1 stops only when one of revision 2 is Ready. The strip at the bottom is the users' requests, and none fails.
      ko: 시간은 왼쪽에서 오른쪽으로 흐르고, 막대 하나가 파드 하나의 수명입니다. 리비전 2의 파드가 Ready가 된 뒤에야 리비전 1의 파드가 종료됩니다. 맨 아래 띠는 사용자의 요청이고, 실패한 요청은 없습니다.
    undo:
      en: The two red pods have the broken image, and the three above them keep serving. The earlier gap in the chart, with its failed requests, is the outage that we caused with a `maxUnavailable` of 4.
      ko: 빨간 파드 2개가 잘못된 이미지를 사용하고, 그 위의 3개는 계속 요청을 처리합니다. 차트의 빈 구간과 실패한 요청은 앞에서 `maxUnavailable`을 4로 올렸을 때의 장애입니다.
    trigger:
      after: undo
      en: After the rollback, the broken pods are gone, and all four pods run the working version.
      ko: 롤백하자 잘못된 파드가 사라졌고, 파드 4개가 모두 정상 버전을 실행합니다.
  reworded:
    en:
      " Each bar is one pod's life. The lesson will change the image in the pod template.": " The command below changes the image in the Deployment's pod template."
      "is Ready (answers its kubelet's test request).": is Ready, which means that it passes its health check, the **readiness probe**.
      "Raise it, and start another rollout to compare.": |-
        Here it's 1. A higher value makes the rollout faster, but needs more room. This is the Deployment's strategy:

        ```yaml
        spec:
          strategy:
            rollingUpdate:
              maxSurge: 1
              maxUnavailable: 0
        ```
      "extra pods it can create.": extra pods the rollout can create.
      "is how many of the four replicas can be unavailable, so that old pods can stop before their replacements are Ready.": is how many old pods can stop before their replacements are Ready.
      "It always leaves the current revision.": It always switches to the previous revision.
      "## Cause an outage on purpose": "## Too much at once causes an outage"
      "Raise it, and select **Start a rollout**, which replaces the pods again with the same image. How high can it go before requests fail?": We raise it to 4, and replace the pods again with `kubectl rollout restart`. All four old pods stop at once, and requests fail until a new pod is Ready.
    ko:
      " 막대 하나가 파드 하나의 수명입니다.": ""
      "kubelet의 확인 요청에 응답하면": 상태 검사인 **readiness 프로브**를 통과하면
      "값을 올려 속도를 높여 보세요. 롤아웃을 다시 시작해 비교할 수도 있습니다.": |-
        여기서는 1입니다. 값이 클수록 롤아웃이 빨라지지만 CPU와 메모리가 더 필요합니다. 디플로이먼트에는 다음과 같이 설정합니다.

        ```yaml
        spec:
          strategy:
            rollingUpdate:
              maxSurge: 1
              maxUnavailable: 0
        ```
      "## 롤아웃 중에 요청이 실패하게 해 보세요": "## 한꺼번에 대체하면 요청이 실패합니다"
      "레플리카 4개 중 사용할 수 없어도 되는 파드 수입니다. 그만큼은 대체 파드가 Ready가 되기 전에 종료할 수 있습니다.": 대체 파드가 Ready가 되기 전에 먼저 종료해도 되는 기존 파드의 수입니다.
      "사용할 수 없어도 되는 레플리카는": 먼저 종료해도 되는 파드는
      "값을 올리고 **롤아웃 시작**을 누르세요. 같은 이미지로 파드를 다시 대체합니다. 얼마까지 올리면 요청이 실패할까요?": 값을 4로 올리고 `kubectl rollout restart`로 파드를 다시 대체합니다. 기존 파드 4개가 한꺼번에 종료되어, 새 파드가 Ready가 될 때까지 요청이 실패합니다.
      "## 롤아웃이 멈췄습니다. 롤백하세요": "## 멈춘 롤아웃 롤백하기"
      "항상 현재 리비전이 아닌 것을 선택합니다": 항상 현재 리비전에서 직전 리비전으로 옮겨 갑니다

who-goes-where:
  lead:
    en: "**The scheduler rules out the nodes where a pod can't run, and then picks the best of the rest.** It goes by what pods have requested, not by what they use. And it decides only once, so a running pod never moves."
    ko: "**스케줄러는 파드를 실행할 수 없는 노드를 먼저 걸러 내고, 남은 노드 중 가장 알맞은 곳을 고릅니다.** 기준은 파드의 실제 사용량이 아니라 요청량입니다. 결정은 한 번뿐이어서 실행 중인 파드는 옮겨지지 않습니다."
  figures:
    filter:
      en: Each column is a node with 4 CPUs. On top of what's already reserved, `report` would go over the red line on all three.
      ko: 기둥 하나가 CPU 4개짜리 노드입니다. 이미 예약된 양에 `report`를 더하면 세 노드 모두 빨간 선을 넘습니다.
    score:
      en: node-1 is full, so it gets no score. node-3 has more room than node-2, and gets `mail`.
      ko: node-1은 가득 차서 점수를 받지 않습니다. node-2보다 여유가 많은 node-3에 `mail`이 배치됩니다.
    stays:
      en: node-1 would win now, but `mail` stays on node-3.
      ko: 지금이라면 node-1이 뽑히겠지만, `mail`은 node-3에 그대로 있습니다.
  reworded:
    en:
      "Lower its request until one passes.": The pod waits until we lower its request to 3.5 CPUs, which fits on node-1.
      "so the lesson will delete it": so we delete it
      "The picture now shows memory. `Mi`": Pods request memory too. `Mi`
    ko:
      "노드 하나가 통과할 때까지 요청을 낮추세요.": 요청을 CPU 3.5개로 낮추면 그제야 node-1에 들어갑니다.
      "이제 그림은 메모리를 보여 줍니다.": 파드는 메모리도 요청합니다.

node-dies:
  lead:
    en: "**By default, it takes almost six minutes to replace a pod whose node (its server) has died.** Kubernetes needs up to 50 seconds to notice, and then waits five more minutes in case the node comes back. Users see errors only until it notices, as long as other replicas are running."
    ko: "**노드(서버)가 죽으면 그 노드의 파드가 대체되기까지 기본 설정으로 6분 가까이 걸립니다.** 쿠버네티스가 알아차리는 데 최대 50초가 걸리고, 노드가 돌아올지 몰라 5분을 더 기다립니다. 다른 레플리카가 실행 중이라면 사용자는 쿠버네티스가 알아차리기 전까지만 오류를 겪습니다."
  figures:
    silent:
      en: node-2 is off, but Kubernetes believes that it's Ready. Its heartbeat line has gone flat, and the red bars at the bottom are failed requests.
      ko: node-2는 꺼져 있지만 쿠버네티스는 Ready라고 알고 있습니다. 하트비트 선이 평평해졌고, 맨 아래의 빨간 막대는 실패한 요청입니다.
    tolerated:
      en: node-2 is NotReady, and the countdown to the eviction has started. The Service no longer sends requests to its pod, so the red bars have ended.
      ko: node-2가 NotReady로 표시되었고, 축출까지 남은 시간이 줄어들기 시작했습니다. 서비스가 이 파드로 요청을 보내지 않으므로 빨간 막대가 더는 생기지 않습니다.
    evicted:
      en: The whole recovery. Each number is on the component that did that step.
      ko: 복구의 전체 과정입니다. 번호는 그 단계를 수행한 컴포넌트에 붙어 있습니다.
  reworded:
    en:
      "Drag node-2 down to cut its power. You can also right-click or long-press it and select **Power off**.": We cut node-2's power. It has no chance to tell the control plane.
      "node-2's have stopped, but it counts as Ready until the countdown to **NotReady** ends.": node-2 no longer sends any. For now it still counts as Ready, because Kubernetes waits before it marks a node **NotReady**.
      "and gets about one request in three.": and the one request in three that goes there fails.
      "so running pods must leave too.": so running pods must leave too, unless they tolerate it.
      "The pod on {{newNode}} is a new one.": The replacement on {{newNode}} is a new pod.
      "node-2 is back. Change the toleration so": We power node-2 on again. Change the toleration's `tolerationSeconds` so
      " The lesson will then cut a node's power again to check.": ""
      "{{victim}} lost power, and a": "With `tolerationSeconds: 30`, we cut the power to {{victim}}, and a"
    ko:
      "## node-2의 전원을 끄세요": "## node-2의 전원 끄기"
      "node-2를 아래로 드래그해서 전원을 끄세요. 오른쪽 클릭하거나 길게 눌러 **전원 끄기**를 선택해도 됩니다.": node-2의 전원을 끕니다. node-2는 이를 컨트롤 플레인에 알릴 틈이 없습니다.
      "요청 3건 중 1건꼴로 받습니다.": 그리로 가는 요청, 즉 3건 중 1건이 실패합니다.
      "실행 중인 파드도 떠나야 합니다.": 실행 중인 파드도 이 테인트를 허용하지 않으면 떠나야 합니다.
      "node-2가 복구되었습니다.": node-2의 전원을 다시 켰습니다.
      "대체되도록 톨러레이션을 바꾸세요": 대체되도록 톨러레이션의 `tolerationSeconds`를 바꾸세요
      "{{victim}}의 전원이 꺼졌고, 파드는": "`tolerationSeconds: 30`으로 바꾸고 {{victim}}의 전원을 끄자, 파드는"

nine-steps:
  lead:
    en: "**When kubectl prints `created`, the pod is only a record in a database.** The scheduler and a kubelet then each notice it and do their part. They never talk to each other: each one reads from and writes to the API server."
    ko: "**kubectl이 `created`를 출력한 시점의 파드는 데이터베이스의 기록일 뿐입니다.** 그 뒤에 스케줄러와 kubelet이 차례로 파드를 발견하고 각자의 일을 합니다. 둘은 서로 통신하지 않고 API 서버에서 읽고 API 서버에 씁니다."
  figures:
    running:
      en: All nine arrows. Only arrow 7, inside the node, doesn't start or end at the API server.
      ko: 화살표 9개 전체입니다. 노드 안의 7번만 API 서버를 거치지 않습니다.
    stored:
      en: After two arrows, kubectl has its answer, and both nodes are still empty.
      ko: 화살표 2개가 지나자 kubectl은 응답을 받았지만, 두 노드는 아직 비어 있습니다.
    bound:
      en: The stored pod now has a `nodeName`, but that node is still empty.
      ko: 저장된 파드에 `nodeName`이 생겼지만, 그 노드는 아직 비어 있습니다.
  reworded:
    en:
      "The lesson will run this command, which prints": The command below prints
      " The picture follows your newest pod.": ""
    ko:
      " 그림에는 가장 최근의 파드가 나옵니다.": ""

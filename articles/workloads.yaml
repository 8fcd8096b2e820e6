# The chapter "Workloads". docs/COURSE.md describes the fields.
multi-container:
  lead:
    en: "**The containers in a pod run on one node and share one IP address, so they reach each other on localhost.** An init container prepares something and exits before the app starts. A sidecar keeps running next to the app, for example to ship its logs."
    ko: "**한 파드의 컨테이너는 같은 노드에서 실행되고 IP 주소도 같아서 localhost로 서로 통신합니다.** 초기화 컨테이너는 준비 작업을 마치고 앱이 시작되기 전에 종료됩니다. 사이드카는 앱과 함께 계속 실행되며 로그 전송 같은 일을 맡습니다."
  figures:
    request:
      en: "`setup` completed, then `monitor` started, and then nginx. One line joins the containers to localhost, and another to the `html` volume."
      ko: "`setup`이 완료된 뒤 `monitor`, nginx 순서로 시작되었습니다. 컨테이너를 잇는 선 하나는 localhost이고, 다른 하나는 `html` 볼륨으로 이어집니다."
    init:
      en: The pod's containers, and below them a bar for each one over time. `monitor` and nginx wait for `setup`, and the pod isn't Ready yet.
      ko: 파드의 컨테이너와, 각 컨테이너의 상태를 시간 순서로 나타낸 막대입니다. `monitor`와 nginx는 `setup`을 기다리고 있고, 파드는 아직 Ready가 아닙니다.
    together:
      en: The red cross is the crash, and the circular arrow is the restart. `monitor` kept running, `setup` didn't run again, and the page still says "Sale today".
      ko: 빨간 X 표시는 비정상 종료, 둥근 화살표는 재시작입니다. `monitor`는 계속 실행되었고 `setup`은 다시 실행되지 않았으며, 페이지 내용도 "Sale today" 그대로입니다.
  reworded:
    en:
      "Only `setup` is running, and": This pod has just started. Only `setup` is running, and
      "Request `localhost` from it anyway": We request `localhost` from it anyway
      "Write the page in `monitor`, and request it from nginx:": "This command writes the page in `monitor`, and requests it from nginx:"
      "Use `kubectl logs` to see what `monitor` reports about the page.": |-
        This command prints the log of `monitor`, with lines such as `The page has 17 bytes`. Without `-c`, kubectl picks the first ordinary container, nginx.

        ```sh
        kubectl logs deploy/web -c monitor
        ```
      "Next, the nginx process will exit with an error.": Suppose that the nginx process exits with an error.
    ko:
      "지금은 `setup`만 실행 중이며": 방금 시작된 이 파드에서는 `setup`만 실행 중이며
      "## 사이드카에서 요청을 보내세요": "## 사이드카에서 요청 보내기"
      "`localhost`에 요청을 보내 보세요.": "`localhost`에 요청을 보내 봅니다."
      "## nginx가 응답했습니다. 페이지를 바꿔 보세요": "## 응답한 nginx의 페이지 바꾸기"
      "`monitor`에서 페이지를 쓰고 nginx에 요청해 보세요.": 다음 명령은 `monitor`에서 페이지를 쓰고 nginx에 요청합니다.
      "## 사이드카의 로그를 읽으세요": "## 사이드카의 로그 읽기"
      "`kubectl logs`로 `monitor`가 남긴 로그를 확인하세요.": |-
        다음 명령은 `monitor`가 남긴 `The page has 17 bytes` 같은 로그를 출력합니다. `-c`가 없으면 kubectl은 첫 번째 일반 컨테이너인 nginx를 고릅니다.

        ```sh
        kubectl logs deploy/web -c monitor
        ```
      "다음 단계에서 nginx 프로세스가 오류로 종료됩니다.": nginx 프로세스가 오류로 종료된다고 합시다.
      "## 사이드카를 직접 추가하세요": "## 사이드카 직접 추가하기"

probes:
  lead:
    en: "**A readiness probe decides whether a pod gets traffic, and a liveness probe decides whether its container is restarted.** Both are health checks that Kubernetes repeats every few seconds. A liveness probe that checks the wrong thing can keep killing a healthy app."
    ko: "**readiness 프로브는 파드에 트래픽을 보낼지를, liveness 프로브는 컨테이너를 재시작할지를 결정합니다.** 둘 다 쿠버네티스가 몇 초마다 반복하는 상태 검사입니다. liveness 프로브가 엉뚱한 것을 검사하면 정상인 앱이 계속 강제 종료될 수 있습니다."
  figures:
    restarted:
      en: The readiness probe runs more often, so it's the first to fail three times, and the pod stops getting requests. The third liveness failure restarts the container (the circular arrow).
      ko: 더 자주 실행되는 readiness 프로브가 먼저 3번 실패해 파드로 가는 요청이 끊깁니다. liveness 프로브가 세 번째로 실패하자 컨테이너가 재시작됩니다(둥근 화살표).
    liveness:
      after: hang
      en: Time runs from left to right. A green dot is a probe that passed, and a red cross is one that failed. After the third cross, the pod isn't Ready, but nothing restarts its container.
      ko: 시간은 왼쪽에서 오른쪽으로 흐르고, 초록 점은 성공한 프로브, 빨간 X 표시는 실패한 프로브입니다. 세 번째 실패부터 파드는 Ready가 아니지만, 컨테이너는 재시작되지 않습니다.
    dependency:
      en: The readiness probe passes, so the shop is answering. Still, every third liveness failure restarts the container.
      ko: readiness 프로브가 성공하므로 쇼핑몰은 응답하고 있습니다. 그런데도 liveness 프로브가 3번 실패할 때마다 컨테이너가 재시작됩니다.
  reworded:
    en:
      "Each mark on the time axis is one probe. Select **Hang** above the pod, and watch the next ones.": We make the container in one of the two pods hang.
      "add a **liveness probe**:": "we add a **liveness probe**:"
      "Next, this container will hang, and requests to it will fail.": Suppose that one of their containers hangs, and requests to it fail.
      "The shop itself works, but": We point the liveness probe at a database that's down. The shop itself works, but
      "The lesson deployed `search`, which needs": Another app, `search`, needs
      "## Keep the slow starter alive": "## Goal: keep the slow starter alive"
      "Change only its probes.": Get it to become Ready by changing only its probes.
      "up to 5 minutes.": |-
        up to 5 minutes.

        A slow start is what the third kind of probe is for. A **startup probe** has the same fields as the other two, and gives the container `periodSeconds` × `failureThreshold` to start.
    ko:
      "## 컨테이너의 응답을 멈추세요": "## 응답하지 않는 컨테이너"
      "시간 축의 표시 하나가 프로브 한 번입니다. 파드 위의 **응답 멈추기** 버튼을 누르고 다음 프로브를 지켜보세요.": 두 파드 중 하나에서 컨테이너의 응답을 멈춥니다.
      "**liveness 프로브**를 추가하세요.": "**liveness 프로브**를 추가합니다."
      "다음 단계에서 이 컨테이너가 멈추고, 여기로 오는 요청은 실패합니다.": 그중 한 파드의 컨테이너가 멈춰, 그리로 가는 요청이 실패한다고 합시다.
      "쇼핑몰 자체는 정상인데도": liveness 프로브가 데이터베이스를 검사하도록 바꿨는데, 그 데이터베이스는 중단된 상태입니다. 쇼핑몰 자체는 정상인데도
      "## 느리게 시작하는 앱을 살리세요": "## 목표: 느리게 시작하는 앱 살리기"
      "## 사용자의 오류는 무엇이 끝낼까요?": "## 요청 실패를 먼저 멈추는 프로브는 무엇일까요?"
      "liveness 프로브의 재시작": liveness 프로브(컨테이너를 재시작해서)
      "재시작 없이 readiness 프로브": readiness 프로브(재시작 없이)
      "프로브만 바꾸세요.": 프로브 설정만 바꿔서 파드가 Ready가 되게 하세요.
      "점점 늘어납니다.": |-
        점점 늘어납니다.

        시작이 느린 앱을 위해 세 번째 종류의 프로브가 있습니다. **startup 프로브**는 다른 두 프로브와 필드가 같고, 컨테이너가 시작할 때까지 `periodSeconds` × `failureThreshold`만큼 기다려 줍니다.

pod-stops:
  lead:
    en: "**When a pod is deleted, two things start at once, and neither waits for the other.** The kubelet stops the container, while each node removes the pod from the rules that send it requests. If the container exits first, those requests fail. A rolling update deletes every old pod, which is why it can lose requests. A short `preStop` sleep prevents that."
    ko: "**파드를 삭제하면 두 가지 일이 동시에 시작되고, 서로를 기다리지 않습니다.** kubelet은 컨테이너를 종료하고, 각 노드는 요청을 보내는 규칙에서 그 파드를 뺍니다. 컨테이너가 먼저 종료되면 그 요청은 실패합니다. 롤링 업데이트는 이전 파드를 모두 삭제하므로 이 때문에 요청을 잃습니다. `preStop`으로 잠깐 기다리면 이를 막을 수 있습니다."
  figures:
    race:
      after: delete
      en: Time runs from left to right, and the pod is deleted at the dashed line. The container exits at once, but node-2 sends it requests for 3.5 more seconds. Each red mark is one that failed.
      ko: 시간은 왼쪽에서 오른쪽으로 흐르고, 점선이 파드를 삭제한 시점입니다. 컨테이너는 곧바로 종료되지만 node-2는 3.5초 동안 요청을 더 보냅니다. 빨간 표시 하나가 실패한 요청 하나입니다.
    margin:
      after: wait
      en: This trial pod is a copy of the shop's, with a wait of 5 seconds. Its container is still running when node-2 sends its last request. None fail.
      ko: 쇼핑몰의 파드에 5초 대기를 넣은 시험용 파드(trial)입니다. node-2가 마지막 요청을 보낼 때도 컨테이너가 실행 중입니다. 실패한 요청이 없습니다.
    sigkill:
      en: The hook takes the first 10 of the 30 seconds. The app ignores SIGTERM for the other 20, and is then killed.
      ko: 30초 중 처음 10초는 훅이 씁니다. 앱은 나머지 20초 동안 SIGTERM을 무시하다가 강제 종료됩니다.
    finalizer:
      en: The container exited long ago. Only the Pod object is left, and it waits for its finalizer.
      ko: 컨테이너는 이미 종료되었습니다. 파드 오브젝트만 남아 파이널라이저를 기다립니다.
  reworded:
    en:
      "This timeline follows one of the shop's two pods. Its Service lists it in an": A shop runs in two pods. Its Service (the shop's stable address) lists them in an
      "requests to the pod.\n\nYou're about to delete it.": "requests to the pods.\n\nSuppose that we delete one."
      "Watch the rows for the container and the requests. Each mark is one request.": "Real nodes learn of a change a little late, so we delay node-2's updates by 3.5 seconds. Then we delete one pod, while users keep sending requests:"
      "The lesson delays node-2 by 3.5 seconds. Real nodes lag too, especially while many pods change, as in a rollout.": |-
        The container has a head start. Its kubelet only has to see the deletion. For the rules to change, a controller must first update the EndpointSlice, and then every node's kube-proxy must receive and apply that. An ingress controller or a cloud load balancer can take longer still.

        Users see a refused connection, a timeout, or a 502 from a proxy.
      "```yaml\nlifecycle:\n  preStop:\n    sleep: {seconds: 2}\n```\n\nThe slider changes those 2 seconds, then starts a trial pod and deletes it. Find a wait that closes the red gap.": |-
        ```yaml
        containers:
        - name: shop
          lifecycle:
            preStop:
              sleep: {seconds: 5}
        ```
      "Each pod then takes that much longer to stop.": |-
        Each pod then takes that much longer to stop.

        The hook protects the old pods of a rollout. The new ones need a [readiness probe](#lesson=probes), so that they get no requests before they can answer.
      "A good app finishes its open requests on SIGTERM, and exits.": The rules only affect new connections. So on SIGTERM, a good app finishes its open requests, closes its keep-alive connections, and exits.
      "as in `exec node app.js`.": as in `exec node app.js`. An image can also name another signal, with `STOPSIGNAL`.
      "```sh run\nkubectl patch pod report -p '\nmetadata:\n  finalizers: null'\n```": |-
        ```sh run
        kubectl patch pod report -p '
        metadata:
          finalizers: null'
        ```

        A pod that stays Terminating without a finalizer is usually on a node that is down or cut off, whose kubelet can't confirm that it stopped. `--force` does remove that pod, but its container may still be running.
      "Now node-2 is even slower, and the shop has a shorter grace period.": Now node-2 takes about 7 seconds, and the shop has a grace period of 5.
    ko:
      "이 타임라인은 쇼핑몰의 파드 2개 중 하나를 보여 줍니다. 서비스는 이 파드를": 쇼핑몰이 파드 2개에서 실행 중입니다. 서비스(쇼핑몰의 고정 주소)는 이 파드들을
      "이 파드를 삭제하면 무엇이": 파드 하나를 삭제하면 무엇이
      "## 파드를 삭제하세요": "## 파드 삭제하기"
      "그림에서 컨테이너 줄과 요청 줄을 지켜보세요. 표시 하나가 요청 하나입니다.": 실제 노드는 변경을 조금 늦게 알게 되므로, 여기서는 node-2의 갱신을 3.5초 늦춥니다. 그리고 사용자가 요청을 보내는 동안 파드 하나를 삭제합니다.
      "이 레슨은 node-2를 3.5초 늦춥니다. 실제 노드도 롤아웃처럼 파드가 많이 바뀔 때 늦어집니다.": |-
        컨테이너 쪽이 더 빠른 데는 이유가 있습니다. kubelet은 삭제를 보기만 하면 됩니다. 규칙이 바뀌려면 먼저 컨트롤러가 엔드포인트슬라이스를 갱신하고, 모든 노드의 kube-proxy가 이를 받아 적용해야 합니다. 인그레스 컨트롤러나 클라우드 로드 밸런서는 더 오래 걸릴 수 있습니다.

        사용자에게는 연결 거부나 시간 초과, 프록시의 502 오류로 나타납니다.
      "## 조금 더 응답하게 하세요": "## 조금 더 응답하게 하기"
      "```yaml\n```\n\n슬라이더로 이 2초를 바꾸면 시험용 파드를 시작했다가 삭제합니다. 빨간 구간이 없어지는 값을 찾으세요.": |-
        ```yaml
        ```
      "파드 종료는 그만큼 늦어집니다.": |-
        파드 종료는 그만큼 늦어집니다.

        훅이 보호하는 것은 롤아웃의 이전 파드입니다. 새 파드에는 응답할 수 있을 때까지 요청을 막아 주는 [readiness 프로브](#lesson=probes)가 필요합니다.
      "잘 만든 앱은 SIGTERM을 받으면 처리 중인 요청을 마치고 종료합니다.": 규칙은 새 연결에만 적용됩니다. 그래서 잘 만든 앱은 SIGTERM을 받으면 처리 중인 요청을 마치고 keep-alive 연결을 닫은 뒤 종료합니다.
      "셸을 앱으로 대체하세요.": "셸을 앱으로 대체하세요. 이미지가 `STOPSIGNAL`로 다른 시그널을 지정할 수도 있습니다."
      "없을 때만 지우세요.\n\n```sh run\n```": |-
        없을 때만 지우세요.

        ```sh run
        ```

        파이널라이저가 없는데도 Terminating에 머무는 파드는 대개 노드가 꺼졌거나 단절되어 kubelet이 종료를 알리지 못하는 경우입니다. 그런 파드는 `--force`로 지울 수 있지만 컨테이너는 아직 실행 중일 수 있습니다.
      "이제 node-2는 더 느리고 쇼핑몰의 유예 기간은 짧아졌습니다.": 이제 node-2는 갱신에 약 7초가 걸리고, 쇼핑몰의 유예 기간은 5초입니다.

jobs:
  lead:
    en: "**A Job runs pods until their work is done, and a CronJob creates Jobs on a schedule.** Use them for work that ends, such as a report or a backup. A Job retries a failed pod a limited number of times, and then gives up."
    ko: "**잡은 작업이 끝날 때까지 파드를 실행하고, 크론잡은 일정에 따라 잡을 만듭니다.** 보고서 생성이나 백업처럼 끝이 있는 작업에 사용합니다. 파드가 실패하면 잡은 정해진 횟수만큼 재시도한 뒤 포기합니다."
  figures:
    complete:
      en: Time runs from left to right, and each bar is one pod. Once `parallelism` is 3, a new pod starts whenever one completes, until there are six.
      ko: 시간은 왼쪽에서 오른쪽으로 흐르고, 막대 하나가 파드 하나입니다. `parallelism`을 3으로 올린 뒤에는 파드가 모두 6개가 될 때까지 하나가 완료될 때마다 새 파드가 시작됩니다.
    failed:
      en: Each attempt is a new pod that ends in a red cross. The yellow bars are the waits between attempts.
      ko: 시도할 때마다 새 파드가 만들어지고 실패(빨간 X 표시)로 끝납니다. 노란 막대는 재시도 전의 대기 시간입니다.
    cron:
      en: Each alarm clock is a scheduled time. The runs start a minute apart and take 90 seconds, so their bars overlap.
      ko: 알람 시계는 예정된 실행 시각입니다. 90초 걸리는 실행이 1분 간격으로 시작되므로 막대가 서로 겹칩니다.
    forbid:
      en: The orange alarm clocks are the times when a Job was still active. The last two runs each start only when the previous one has completed.
      ko: 주황색 알람 시계는 이전 잡이 아직 실행 중이어서 건너뛴 시각입니다. 마지막 두 실행은 앞의 실행이 완료된 뒤에야 시작되었습니다.
  reworded:
    en:
      "this Job is complete when": the Job `report` is complete when
      "so that would be six minutes. Raise it.": |-
        so that would be six minutes. We raise it to 3 while the first pod is running:

        ```sh
        kubectl patch job report \
          -p '{"spec":{"parallelism":3}}'
        ```
      "Each pod of this Job takes": Each pod of the Job `resize` takes
    ko:
      "## 파드를 동시에 더 많이 실행하세요": "## 파드를 동시에 더 많이 실행하기"
      "`completions: 6`이므로 파드 6개가 성공하면 잡이 완료됩니다.": "잡 `report`는 `completions: 6`이므로 파드 6개가 성공하면 완료됩니다."
      "값을 올려 보세요.": |-
        첫 번째 파드가 실행되는 동안 값을 3으로 올립니다.

        ```sh
        kubectl patch job report \
          -p '{"spec":{"parallelism":3}}'
        ```
      "## 사진 6장을 1분 안에 처리하세요": "## 사진 6장을 1분 안에 처리하기"
      "이 잡의 파드 하나는": 잡 `resize`의 파드 하나는

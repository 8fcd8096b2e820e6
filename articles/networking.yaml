# The chapter "Networking". docs/COURSE.md describes the fields.
kube-proxy:
  lead:
    en: "**kube-proxy makes a Service's IP address work, but no traffic passes through it.** On each node, it writes rules that tell the Linux kernel which pods are behind that address. The kernel then forwards the packets by itself."
    ko: "**kube-proxy는 서비스의 IP 주소가 동작하게 하지만, 트래픽이 kube-proxy를 지나지는 않습니다.** kube-proxy는 노드마다 그 주소 뒤에 어떤 파드가 있는지를 리눅스 커널에 규칙으로 작성합니다. 패킷은 커널이 직접 전달합니다."
  figures:
    start:
      en: node-1's rules still include the deleted pod's address, shown in red. The red tips of the bars at the bottom are failed requests.
      ko: node-1의 규칙에는 삭제된 파드의 주소(빨간색)가 아직 남아 있습니다. 맨 아래 막대의 빨간 부분은 실패한 요청입니다.
    predict:
      after: rules
      en: Each node's kernel has the same list of three pod addresses, written by that node's own kube-proxy.
      ko: 모든 노드의 커널에 같은 파드 주소 3개가 있습니다. 이 목록은 각 노드의 kube-proxy가 작성했습니다.
    packet:
      en: The packet leaves `tools` addressed to the cluster IP. Before it leaves node-1, the rules replace that with one pod's address.
      ko: "`tools`가 보낸 패킷의 목적지는 클러스터 IP입니다. 패킷이 node-1을 떠나기 전에 규칙이 목적지를 파드 하나의 주소로 바꿉니다."
    repair:
      en: Compare each node's rules with the addresses of the two running pods.
      ko: 각 노드의 규칙을 실행 중인 파드 2개의 주소와 비교해 보세요.
  reworded:
    en:
      "Scale `shop` to three replicas, and watch the rules.": We scale `shop` from two replicas to three, and every node gets a rule for the new pod.
      "It just sent this request. List that node's rules, and send another.": "These commands list that node's rules, and send a request from there:"
      "Scale `shop` down, and compare the nodes' rules.": We scale `shop` down to two replicas, while kube-proxy on node-1 is still stopped.
      "Check its status on the node:": "Its status on the node shows that it's stopped:"
      "kube-proxy is running again, in": We start kube-proxy again. It runs in
    ko:
      "`shop`의 레플리카를 3개로 늘리고 규칙을 지켜보세요.": "`shop`의 레플리카를 2개에서 3개로 늘리면 모든 노드에 새 파드의 규칙이 추가됩니다."
      "## 패킷 하나를 따라가세요": "## 패킷 하나 따라가기"
      "그림은 이 파드가 방금 보낸 요청입니다. 노드의 규칙을 조회하고 요청을 한 번 더 보내세요.": 다음 명령은 이 파드에서 노드의 규칙을 조회하고 요청을 보냅니다.
      "## 파드를 줄이세요": "## 파드 줄이기"
      "`shop`의 레플리카를 줄이고 노드의 규칙을 비교하세요.": node-1의 kube-proxy가 멈춘 상태에서 `shop`의 레플리카를 2개로 줄입니다.
      "노드에서 상태를 확인하세요.": 노드에서 상태를 조회하면 중지된 것으로 나옵니다.
      "kube-proxy가 기본 **프록시 모드**인 iptables로 다시 실행 중입니다.": kube-proxy를 다시 시작하면 기본 **프록시 모드**인 iptables로 실행됩니다.
      "## 규칙이 오래된 노드를 찾으세요": "## 규칙이 오래된 노드 찾기"

pod-network:
  lead:
    en: "**Every pod has its own IP address, and can reach any other pod at its address, on any node.** A network plugin hands out the addresses and carries the packets. A Service's address is different: it exists only in rules for its ports, so it usually doesn't answer a ping."
    ko: "**파드마다 자기 IP 주소가 있고, 어느 노드에 있는 파드와도 그 주소로 통신할 수 있습니다.** 주소를 나눠 주고 패킷을 전달하는 일은 네트워크 플러그인이 맡습니다. 서비스의 주소는 정해진 포트로 오는 요청만 파드로 넘기는 가상 주소라서 대개 ping에 응답하지 않습니다."
  figures:
    routes:
      en: The blue line is the ping, and under it are its source and destination. On each node, the highlighted route is the one that matches its destination.
      ko: 파란 선이 ping의 경로이고, 그 아래는 출발지와 목적지입니다. 각 노드에서 강조된 줄이 목적지와 일치한 라우트입니다.
    inside:
      after: ranges
      en: Each pod's address starts like its node's range. The address next to a node's name is the node's own.
      ko: 파드의 주소는 앞부분이 자기 노드의 대역과 같습니다. 노드 이름 옆의 주소는 노드 자신의 주소입니다.
    virtual:
      en: The ping matches neither the Service's rule nor a pod range, so it never reaches a pod.
      ko: ping은 서비스의 규칙과도 파드 대역과도 일치하지 않아서 파드에 닿지 못합니다.
    both:
      en: A request to port 80 matches the rule, which puts in the pod's address. The routes do the rest.
      ko: 80번 포트로 가는 요청은 규칙과 일치해 목적지가 파드의 주소로 바뀝니다. 그다음에는 라우트가 파드까지 전달합니다.
  reworded:
    en:
      "Scale `blog` to three replicas, and watch which addresses they get.": "Our cluster has two nodes, with the pods `client` and `shop`. We add three `blog` pods."
      "The lesson has removed the `blog` pods. What": What
      "See what the pod `client` knows about the network:": "These commands show the address and the routes of the pod `client`:"
      "From `client`, request the Service's page with `curl`, in the terminal.": |-
        `curl` connects to TCP port 80, so this request succeeds:

        ```sh
        kubectl exec client -- curl -s 10.96.0.80
        ```
      "It loops until `shop` answers a ping, so it never finishes.": It runs `until ping -c 1 shop; do sleep 2; done`, so it never finishes.
    ko:
      "`shop`이 ping에 응답할 때까지 반복하므로": "`until ping -c 1 shop; do sleep 2; done`을 실행하므로"
      "`blog`의 레플리카를 3개로 늘리고 어떤 주소를 받는지 보세요.": 이 클러스터에는 노드 2개와 파드 `client`, `shop`이 있습니다. 여기에 `blog` 파드 3개를 추가합니다.
      "## 파드 안에서 살펴보세요": "## 파드 안에서 살펴보기"
      "파드 `client`의 주소와 라우트를 조회하세요.": 다음 명령은 파드 `client`의 주소와 라우트를 보여 줍니다.
      "`blog` 파드는 레슨이 제거했습니다. `client`가": "`client`가"
      "## 파드에 ping을 보내세요": "## 파드에 ping 보내기"
      "## 서비스에 ping을 보내세요": "## 서비스에 ping 보내기"
      "## 서비스의 포트로 확인하세요": "## 서비스의 포트로 확인하기"
      "터미널에서 `curl`을 사용해 `client`에서 서비스의 페이지를 요청하세요.": |-
        `curl`은 TCP 80번 포트에 연결하므로 이 요청은 성공합니다.

        ```sh
        kubectl exec client -- curl -s 10.96.0.80
        ```

doors:
  lead:
    en: "**There are four common ways to reach an app from outside the cluster, and they build on each other.** A NodePort Service opens a port on every node, and a LoadBalancer Service puts one address in front of the nodes. An Ingress or a Gateway lets many Services share that address, by routing on the host name and path."
    ko: "**클러스터 밖에서 앱에 접속하는 대표적인 방법은 네 가지이며, 앞의 방법 위에 다음 방법을 얹는 구조입니다.** NodePort 서비스는 모든 노드에 포트를 열고, LoadBalancer 서비스는 노드 앞에 주소 하나를 둡니다. 인그레스나 게이트웨이는 호스트 이름과 경로로 요청을 나눠 여러 서비스가 그 주소를 함께 쓰게 합니다."
  figures:
    load-balancer:
      after: curl
      en: The request arrives at node-2's node port. That node has no `shop` pod, so its kernel rules send the request on to node-1.
      ko: 요청이 node-2의 노드 포트에 도착합니다. 이 노드에는 `shop` 파드가 없으므로 커널의 규칙이 요청을 node-1로 전달합니다.
    external-ip:
      en: The load balancer adds one hop in front of the node port. The table shows the packet's destination at each hop.
      ko: 노드 포트 앞에 로드 밸런서라는 단계가 하나 늘었습니다. 표는 단계마다 패킷의 목적지를 보여 줍니다.
    retired:
      en: The blue pod is the ingress controller. The highlighted line in the Ingress `store` is the rule that matched.
      ko: 파란 파드가 인그레스 컨트롤러입니다. 인그레스 `store`에서 강조된 줄이 이 요청과 일치한 규칙입니다.
    paths:
      after: gateway
      en: The HTTPRoute `store` is attached to the Gateway. Its only rule leads to `shop`, so `cart` and `search` get no requests.
      ko: HTTPRoute `store`가 게이트웨이에 연결되었습니다. 하나뿐인 규칙이 `shop`으로 이어지므로 `cart`와 `search`에는 요청이 가지 않습니다.
  reworded:
    en:
      "The terminal runs on a machine outside the cluster. Send a request from there.": "We send a request from a machine outside the cluster:"
      "forwarded your request": forwarded the request
      "fail until you add a rule.": "fail until there's a rule for them. This command creates one, and sends everything else to `shop`:"
    ko:
      "## node-2에 접속하세요": "## node-2에 접속하기"
      "터미널은 클러스터 밖의 머신에서 실행됩니다. 터미널에서 요청을 보내세요.": 클러스터 밖의 머신에서 요청을 보냅니다.
      "## 응답이 왔습니다. 이제 로드 밸런서를 추가하세요": "## 로드 밸런서 추가하기"
      "## 인그레스로 경로별 라우팅을 설정하세요": "## 인그레스로 경로별 라우팅 설정하기"
      "규칙이 없어 `/cart` 요청이 실패하고 있습니다. 규칙을 추가하세요.": 규칙이 없으면 `/cart` 요청은 실패합니다. 다음 명령은 `/cart`를 `cart`로, 나머지를 `shop`으로 보내는 규칙을 만듭니다.
      "## 게이트웨이에 라우트를 연결하세요": "## 게이트웨이에 라우트 연결하기"
      "`/` 규칙으로 모든 요청을 `shop`으로 보내세요.": 아래의 `/` 규칙은 모든 요청을 `shop`으로 보냅니다.
      "## 경로 2개를 더 라우팅하세요": "## 경로 2개 더 라우팅하기"

network-policies:
  lead:
    en: "**By default, any pod can connect to any other pod. A NetworkPolicy is a firewall rule that limits this.** Once a policy covers a pod's incoming or outgoing connections, only those that some policy allows get through. A common mistake is to block DNS along with everything else."
    ko: "**기본적으로 모든 파드는 서로 연결할 수 있고, 네트워크폴리시는 이를 제한하는 방화벽 규칙입니다.** 파드의 들어오는 연결이나 나가는 연결에 정책이 적용되면, 그 방향에서는 정책이 허용한 연결만 통과합니다. 이때 DNS까지 함께 막아 버리는 실수가 흔합니다."
  figures:
    predict:
      after: blocked
      en: The dashed border around `api` is the policy. It lets `shop` in (the green check mark), and drops the packet from `blog` (the red cross).
      ko: "`api`를 둘러싼 점선이 정책입니다. `shop`은 통과시키고(초록 체크 표시), `blog`의 패킷은 버립니다(빨간 X 표시)."
    open:
      en: Each row is a pod, and each column is a Service that it might connect to. With no policy, everything is allowed.
      ko: 행은 파드이고, 열은 그 파드가 접속할 서비스입니다. 정책이 없으면 모든 연결이 허용됩니다.
    no-dns:
      en: This time the dashed border is around `shop`. Its DNS query is dropped on the way out, and never reaches the DNS server, `coredns`.
      ko: 이번에는 점선이 `shop`을 둘러쌉니다. DNS 질의가 나가는 길에 버려져 DNS 서버인 `coredns`에 도달하지 못합니다.
    additive:
      en: The three policies together. A red cell says whether the connection is blocked as it leaves the client (egress) or as it reaches the server (ingress).
      ko: 정책 3개를 합친 결과입니다. 빨간 칸에는 연결이 클라이언트에서 나갈 때(egress) 차단되는지, 서버에 들어올 때(ingress) 차단되는지 적혀 있습니다.
  reworded:
    en:
      "Connect from the `blog` pod to see for yourself.": "The `blog` pod can connect too:"
      "Protect it with a": We protect it with a
      "Send the same request from `shop` and from `blog`, and watch where each packet stops.": "We send the same request from `shop` and from `blog`. Only the first gets a response:"
      "Next, the lesson will limit": Suppose that you limit
      "has only this rule. Send the request.": has only this rule. The request fails with `bad address`.
      "Suppose you add a second egress policy": |-
        To connect to `api` by name, `shop` first has to ask the cluster's DNS server for its address, and `shop-egress` doesn't allow that.

        Suppose you add a second egress policy
      "Both policies below need a rule.": Both `shop-egress` and a new policy, `db-ingress`, need a rule.
    ko:
      "`blog` 파드에서 접속해 확인하세요.": 그래서 `blog` 파드에서도 접속됩니다.
      "## shop만 api에 접속하도록 허용하세요": "## shop만 api에 접속하도록 허용하기"
      "(NetworkPolicy)로 보호하세요.": (NetworkPolicy)로 이 파드를 보호합니다.
      "## 두 파드에서 다시 접속하세요": "## 두 파드에서 다시 접속하기"
      "같은 요청을 보내고, 패킷이 어디에서 멈추는지 보세요.": 같은 요청을 보내면 `shop`만 응답을 받습니다.
      "## shop에서 접속하세요": "## shop에서 접속하기"
      "하나뿐입니다. 요청을 보내세요.": 하나뿐입니다. 요청은 `bad address` 오류로 실패합니다.
      "`shop`에 DNS만 허용하는 egress 정책을": |-
        이름으로 `api`에 접속하려면 먼저 클러스터의 DNS 서버에 주소를 물어야 하는데, `shop-egress`는 이 연결을 허용하지 않습니다.

        `shop`에 DNS만 허용하는 egress 정책을
      "## DNS를 허용하세요": "## DNS 허용하기"
      "## shop만 데이터베이스에 접속하게 하세요": "## shop만 데이터베이스에 접속하게 하기"
      "아래 두 정책에 모두 규칙이 필요합니다.": "`shop-egress`와 새 정책 `db-ingress`에 모두 규칙이 필요합니다."

# Operating a cluster. docs/COURSE.md describes the fields.
line-cut:
  lead:
    en: "**A node that loses contact with the control plane keeps running its containers.** Kubernetes can't tell that from a dead node, so after about six minutes it starts replacements elsewhere. More containers are then running than you asked for."
    ko: "**컨트롤 플레인과 연결이 끊긴 노드도 컨테이너는 계속 실행합니다.** 쿠버네티스는 이를 죽은 노드와 구분할 수 없어 약 6분 뒤 다른 노드에서 대체 파드를 시작합니다. 그러면 요청한 것보다 많은 컨테이너가 실행됩니다."
  figures:
    four:
      height: 720
      en: "The desired state in etcd is three pods, but four (the blue boxes) are running. The one on node-2 is `Terminating` only in the API."
      ko: "etcd에 저장된 레플리카 수는 3인데 실행 중인 파란 상자는 4개입니다. node-2의 파드는 API에서만 `Terminating`입니다."
    not-ready:
      en: node-2 is really running, but Kubernetes believes that it's NotReady. The Service is down to two endpoints, and the bars at the bottom show no failed request.
      ko: node-2는 실제로 실행 중이지만 쿠버네티스는 NotReady라고 알고 있습니다. 서비스의 엔드포인트는 2개로 줄었고, 맨 아래 막대에 실패한 요청은 없습니다.
    heal:
      height: 420
      en: Inside node-2 after the forced deletion. The kubelet still manages the pod (dark gray), although it's no longer in the API.
      ko: 강제 삭제 후 node-2의 내부입니다. 파드(진한 회색)는 API에 없지만 kubelet은 여전히 이 파드를 관리합니다.
  reworded:
    en:
      "Right-click or long-press node-2 and select **Cut its link to the API server**.": We cut the link between node-2 and the API server.
      "Use the terminal to get evidence from `{{old}}` itself, or from its node.": "The evidence has to come from `{{old}}` itself, or from its node."
      ", and you can log in to any node with `ssh`.": |-
        . We call the old pod's IP address from node-1, and it responds with `Hostname: {{old}}`.

        ```sh
        ssh node-1 curl -s {{oldIp}}
        ```
    ko:
      "## node-2와 API 서버의 링크를 끊으세요": "## node-2와 API 서버의 링크 끊기"
      "node-2를 오른쪽 클릭하거나 길게 눌러 **API 서버와의 연결 끊기**를 선택하세요.": node-2와 API 서버 사이의 링크를 끊습니다.
      "## 이전 파드가 실행 중임을 증명하세요": "## 이전 파드가 실행 중인지 확인하기"
      "터미널을 사용해 `{{old}}` 자체나 그 노드에서 증거를 얻으세요.": "증거는 `{{old}}` 자체나 그 노드에서 얻어야 합니다."
      "응답하며, 어느 노드에든 `ssh`로 로그인할 수 있습니다.": |-
        응답합니다. node-1에서 이전 파드의 IP 주소로 요청을 보내면 `Hostname: {{old}}` 응답이 돌아옵니다.

        ```sh
        ssh node-1 curl -s {{oldIp}}
        ```

draining:
  lead:
    en: "**To take a node out of service safely, drain it first.** `kubectl drain` keeps new pods off the node and removes the ones that it has, so that replacements start elsewhere. A PodDisruptionBudget limits how many of an app's pods a drain can take away at once."
    ko: "**노드를 안전하게 점검하려면 먼저 드레인합니다.** `kubectl drain`은 노드에 새 파드가 배치되지 않게 하고, 기존 파드를 내보내 다른 노드에서 대체되게 합니다. 드레인이 앱의 파드를 한 번에 몇 개까지 내보낼 수 있는지는 PodDisruptionBudget으로 제한합니다."
  figures:
    cordoned:
      en: The stripes mean that node-1 is cordoned. The PDB has no pod to spare, so the API server refuses both evictions with HTTP status 429.
      ko: 빗금은 node-1이 cordon되었다는 뜻입니다. PDB에 여유가 없으므로 API 서버가 두 축출을 모두 HTTP 상태 코드 429로 거부합니다.
    effect:
      after: budget
      en: Each square in the PDB is a shop pod. All four must now stay Ready, so there is none to spare.
      ko: "PDB의 네모 하나가 `shop` 파드 하나입니다. 4개 모두 Ready로 남아야 하므로 여유가 없습니다."
    protects:
      after: drain
      en: "After the drain, only the DaemonSet's pod is left on node-1. The two pods marked \"new\" are the replacements."
      ko: 드레인이 끝나자 node-1에는 데몬셋의 파드만 남았습니다. node-2에 대체 파드 2개가 새로 생겼습니다.
    bypassed:
      en: The PDB requires three Ready pods, but there are none. The replacements are still starting, and the red bar shows failed requests.
      ko: PDB는 Ready 파드 3개를 요구하지만 하나도 없습니다. 대체 파드는 아직 시작 중이고, 빨간 막대는 실패한 요청입니다.
  reworded:
    en:
      "Raise `minAvailable` until the PDB allows no evictions.": "Its PDB's `minAvailable` says how many of them must stay Ready. To see how a PDB holds a drain back, we first set it too high, to 4."
      "## How many pods can the shop spare?": |-
        ## Drain, repair, uncordon

        Maintenance takes three steps:

        ```sh
        kubectl drain node-1 --ignore-daemonsets
        # Update and reboot the machine.
        kubectl uncordon node-1
        ```
      "so tell drain to skip it.": "so we tell drain to skip it:"
      "Make the drain possible, and then run it again in the terminal, without `--timeout`.": |-
        We lower `minAvailable` to 3, and drain again without `--timeout`:

        ```sh
        kubectl patch pdb shop \
          -p '{"spec":{"minAvailable":3}}'
        kubectl drain node-1 --ignore-daemonsets
        ```

        One pod is evicted immediately. The other has to wait until the first one's replacement is Ready, so no request fails.
    ko:
      "## 파드를 몇 개까지 뺄 수 있을까요?": |-
        ## 드레인, 점검, uncordon

        노드 점검은 세 단계로 진행합니다.

        ```sh
        kubectl drain node-1 --ignore-daemonsets
        # 머신을 업데이트하고 재부팅합니다.
        kubectl uncordon node-1
        ```
      "PDB가 축출을 하나도 허용하지 않을 때까지 `minAvailable`을 올리세요.": 그중 Ready로 남아야 하는 수가 PDB의 `minAvailable`입니다. PDB가 드레인을 어떻게 막는지 보려고, 먼저 이 값을 일부러 4로 올립니다.
      "**cordon**된 node-1은": 드레인은 먼저 노드를 **cordon**(코든, 새 파드의 배치를 막음)합니다. node-1은
      "축출을 요청하는 드레인이 그렇게 동작합니다.": 파드를 차례로 내보내는 것은 드레인의 축출이고, 직접 삭제는 기다리지 않습니다.
      "## node-1을 드레인해 보세요": "## node-1 드레인해 보기"
      "건너뛰도록 지정하세요.": 건너뛰도록 지정합니다.
      "## 요청 실패 없이 node-1을 비우세요": "## 요청 실패 없이 node-1 비우기"
      "드레인이 진행될 수 있게 고친 뒤, 터미널에서 `--timeout` 없이 다시 드레인하세요.": |-
        `minAvailable`을 3으로 낮추고 `--timeout` 없이 다시 드레인합니다.

        ```sh
        kubectl patch pdb shop \
          -p '{"spec":{"minAvailable":3}}'
        kubectl drain node-1 --ignore-daemonsets
        ```

        파드 하나는 바로 축출됩니다. 나머지 하나는 첫 파드의 대체 파드가 Ready가 된 뒤에 축출되므로 실패하는 요청이 없습니다.

brain-stops:
  lead:
    en: "**Running apps keep serving when the control plane is down.** Their traffic doesn't pass through it, and each node restarts crashed containers by itself. But you can't deploy or scale anything, and lost pods aren't replaced."
    ko: "**컨트롤 플레인이 중단되어도 실행 중인 앱은 계속 요청을 처리합니다.** 앱의 트래픽은 컨트롤 플레인을 지나지 않고, 비정상 종료된 컨테이너는 각 노드가 스스로 재시작합니다. 하지만 배포나 스케일링은 할 수 없고, 사라진 파드도 대체되지 않습니다."
  figures:
    serving:
      en: The API server (red) has stopped, and the scheduler and the controllers can't work without it. The blue bars at the bottom show that every request is still answered.
      ko: API 서버(빨간색)가 중지되어 스케줄러와 컨트롤러도 동작하지 못합니다. 맨 아래의 파란 막대는 모든 요청이 여전히 응답을 받고 있음을 나타냅니다.
    restarted:
      en: "Inside {{crashedOn}}, the kubelet had containerd create and start the container again. The red marks at the bottom are requests that failed in between."
      ko: "{{crashedOn}}의 내부입니다. kubelet이 containerd를 호출해 컨테이너를 다시 만들고 시작했습니다. 맨 아래의 빨간 표시는 그사이에 실패한 요청입니다."
    start:
      en: node-2 is off, but Kubernetes still believes that it's Ready. Its pod is still one of three endpoints, so one request in three fails.
      ko: node-2는 꺼져 있지만 쿠버네티스는 여전히 Ready라고 알고 있습니다. 그 파드가 엔드포인트 3개 중 하나로 남아 있어 요청 3건 중 1건이 실패합니다.
  reworded:
    en:
      "Drag the kube-apiserver bar out of the control plane, or use the button below.": We stop kube-apiserver, and leave everything else running.
      "Right-click or long-press the shop pod on node-1 and select **Crash container shop**. Watch the calls to containerd on that node.": With the API server still down, we crash the shop's container on node-1.
      "so check on the shop without it. Leave the API server stopped.": so we check on the shop without it.
      "Get an HTTP response from the shop, which has the node port 30080. Then find its running container on one of the nodes.": |-
        The first command calls the shop on its node port, 30080, and gets `200 OK`. The second lists the shop's container as `Running`. Neither goes through the API server.

        ```sh
        curl -sI node-1:30080
        ssh node-1 crictl ps
        ```
    ko:
      "## API 서버를 중지하세요": "## API 서버 중지하기"
      "kube-apiserver 막대를 컨트롤 플레인 밖으로 드래그하거나, 아래 버튼을 누르세요.": 다른 것은 모두 그대로 두고 kube-apiserver만 중지합니다.
      "## 컨테이너를 강제 종료하세요": "## 컨테이너 강제 종료하기"
      "node-1의 `shop` 파드를 오른쪽 클릭하거나 길게 눌러 **컨테이너 shop 강제 종료**를 선택하세요. 그 노드의 containerd가 어떤 호출을 받는지 보세요.": "API 서버가 중지된 상태에서 node-1의 `shop` 컨테이너를 강제 종료합니다."
      "## 무엇이 아직 동작하는지 확인하세요": "## 무엇이 아직 동작하는지 확인하기"
      "쇼핑몰을 확인하세요. API 서버는 중지된 채로 두세요.": 쇼핑몰을 확인합니다.
      "노드 포트 30080을 사용하는 쇼핑몰에서 HTTP 응답을 받으세요. 그런 다음 노드 하나에서 실행 중인 컨테이너를 찾으세요.": |-
        첫 번째 명령은 노드 포트 30080으로 쇼핑몰에 요청을 보내 `200 OK`를 받습니다. 두 번째 명령은 쇼핑몰의 컨테이너가 `Running`임을 보여 줍니다. 둘 다 API 서버를 거치지 않습니다.

        ```sh
        curl -sI node-1:30080
        ssh node-1 crictl ps
        ```
      "다음 단계에서는 API 서버가": 이번에는 API 서버가

high-availability:
  lead:
    en: "**A highly available cluster runs its control plane on several machines, so it survives the loss of one.** Its database, etcd, typically runs on three or five servers. Those servers all copy a mistaken deletion too, so you still need backups."
    ko: "**고가용성 클러스터는 컨트롤 플레인을 여러 머신에서 실행하므로 한 대를 잃어도 동작합니다.** 데이터베이스인 etcd는 보통 서버 3대나 5대에서 실행합니다. 실수로 한 삭제도 모든 서버에 복제되므로 백업은 따로 필요합니다."
  figures:
    quorum:
      en: Only one of the three etcd members is running, and two are needed. Two API servers are still up, but they can't use etcd.
      ko: etcd 멤버는 2개가 필요한데 3개 중 1개만 실행 중입니다. API 서버 2개는 살아 있지만 etcd를 사용할 수 없습니다.
    took-over:
      en: "A crown marks each leader. The scheduler on {{leader}} has stopped, and the one on {{successor}} now leads."
      ko: "왕관은 리더를 나타냅니다. {{leader}}의 스케줄러가 중지되었고, 이제 {{successor}}의 스케줄러가 리더입니다."
  reworded:
    en:
      "Right-click or long-press the scheduler with the crown, on {{leader}}, and select **Stop kube-scheduler**.": "We stop the leading scheduler, which runs on {{leader}}."
      "Even so, save a": Even so, we save a
      "Restore your snapshot. Every change made since you saved it will be lost.": We restore the snapshot, which loses every change made since it was saved.
      "etcd-3 can't become the leader alone.": We stopped etcd on etcd-2, and etcd-3 can't become the leader alone.
    ko:
      "## 리더 스케줄러를 중지하세요": "## 리더 스케줄러 중지하기"
      "왕관이 표시된 {{leader}}의 스케줄러를 오른쪽 클릭하거나 길게 눌러 **kube-scheduler 멈추기**를 선택하세요.": "현재 리더인 {{leader}}의 스케줄러를 중지합니다."
      "## etcd를 백업하세요": "## etcd 백업하기"
      "(snapshot)을 저장하세요.": (snapshot)을 저장해 둡니다.
      "다음 단계에서 누군가": 이제 누군가
      "## 스냅샷을 복원하세요": "## 스냅샷 복원하기"
      "스냅샷을 복원하세요. 저장한": 스냅샷을 복원합니다. 저장한
      "etcd-3 혼자서는": etcd-2의 etcd를 중지했습니다. etcd-3 혼자서는

kubeadm:
  lead:
    en: "**kubeadm turns Linux machines into a cluster with two commands.** `kubeadm init` creates the control plane on the first machine, and `kubeadm join` adds each of the others. The pod network is a separate piece that you install yourself."
    ko: "**kubeadm은 명령 2개로 리눅스 머신들을 클러스터로 만듭니다.** `kubeadm init`은 첫 머신에 컨트롤 플레인을 만들고, `kubeadm join`은 나머지 머신을 하나씩 추가합니다. 파드 네트워크는 따로 직접 설치해야 합니다."
  figures:
    remove:
      en: "Before the file is moved: an arrow leads from each of the four manifests to its static pod. The fifth pod, kube-proxy, has no file here."
      ko: 파일을 옮기기 전의 모습입니다. 매니페스트 4개에서 각각의 스태틱 파드로 화살표가 이어집니다. 다섯 번째 파드인 kube-proxy는 이곳에 파일이 없습니다.
    machines:
      en: "The machine before `kubeadm init`. containerd is running, but the kubelet (red) has no `config.yaml`, and there are no pods."
      ko: "`kubeadm init`을 실행하기 전의 머신입니다. containerd는 실행 중이지만 kubelet(빨간색)에는 `config.yaml`이 없고, 파드도 없습니다."
    mirror:
      en: The kubelet makes both the container and the Pod object from the file. Only the object was deleted and created again.
      ko: kubelet은 파일을 읽어 컨테이너와 파드 오브젝트를 만듭니다. 삭제되었다가 다시 생성된 것은 오브젝트뿐입니다.
    network:
      en: Before flannel is installed, the only node is NotReady, and two CoreDNS pods wait at the scheduler. The other two machines haven't joined yet.
      ko: flannel을 설치하기 전에는 하나뿐인 노드가 NotReady이고, CoreDNS 파드 2개가 스케줄러에서 기다립니다. 나머지 머신 2대는 아직 조인하지 않았습니다.
  reworded:
    en:
      "Run `kubeadm init` on the first machine.": "We run `kubeadm init` on the first machine."
      "Stop the scheduler by moving its file out of the directory:": "We stop the scheduler by moving its file out of the directory:"
      "Start it again as a static pod.": |-
        We move the file back, and the kubelet starts the scheduler again:

        ```sh
        ssh control-plane mv \
          /root/kube-scheduler.yaml \
          /etc/kubernetes/manifests/
        ```
      "Install one, flannel:": "We install one, flannel:"
      "Create a token, and run the printed": We create a token, and run the printed
    ko:
      "## 컨트롤 플레인을 만드세요": "## 컨트롤 플레인 만들기"
      "`kubeadm init`을 실행하세요. 이 명령은": "`kubeadm init`을 실행합니다. 이 명령은"
      "옮겨서 스케줄러를 중지하세요.": 옮겨서 스케줄러를 중지해 봅니다.
      "## 스케줄러를 복구하세요": "## 스케줄러 복구하기"
      "스케줄러를 스태틱 파드로 다시 시작하세요.": |-
        파일을 제자리로 옮기면 kubelet이 스케줄러를 다시 시작합니다.

        ```sh
        ssh control-plane mv \
          /root/kube-scheduler.yaml \
          /etc/kubernetes/manifests/
        ```
      "## 네트워크 플러그인을 설치하세요": "## 네트워크 플러그인 설치하기"
      "flannel을 설치하세요.": 여기서는 flannel을 설치합니다.
      "## node-1을 조인하세요": "## node-1 조인하기"
      "명령을 node-1에서 실행하세요.": 명령을 node-1에서 실행합니다.

upgrade:
  lead:
    en: "**Upgrade the control plane first, and then the nodes, one at a time.** Kubernetes lets nodes run a slightly older version than the control plane, so apps can keep serving while you work through them."
    ko: "**컨트롤 플레인을 먼저 업그레이드하고, 그다음 노드를 하나씩 업그레이드합니다.** 노드는 컨트롤 플레인보다 버전이 조금 낮아도 되므로, 작업하는 동안에도 앱은 계속 요청을 처리할 수 있습니다."
  figures:
    first-kubelet:
      after: apply
      en: The control plane and every kube-proxy are on the new version (blue). All three kubelets are one minor version behind.
      ko: 컨트롤 플레인과 모든 kube-proxy가 새 버전(파란색)이 되었습니다. kubelet 3개는 모두 마이너 버전이 하나 낮습니다.
    versions:
      after: plan
      en: The control plane's components are at the top, and each column is a node. So far, only one node's package repository and kubeadm have changed.
      ko: 위쪽은 컨트롤 플레인의 컴포넌트이고, 열 하나가 노드 하나입니다. 지금까지는 노드 하나의 패키지 저장소와 kubeadm만 바뀌었습니다.
    last:
      after: worker
      en: node-1 is upgraded, and only node-2's kubelet is still behind. Both shop pods (purple) now run there.
      ko: "node-1의 업그레이드가 끝나 node-2의 kubelet만 이전 버전입니다. `shop` 파드(보라색) 2개는 이제 모두 node-2에 있습니다."
  reworded:
    en:
      "You'll upgrade it to": We'll upgrade it to
      "Switch to the new one, install its kubeadm and see the plan:": "These commands switch to the new one, install its kubeadm and print the plan:"
      "Next, you'll run": Next, we'll run
      "Drain the control plane node, install the new kubelet and restart it:": "We drain the control plane node, install the new kubelet and restart it:"
    ko:
      "## 새 kubeadm을 설치하세요": "## 새 kubeadm 설치하기"
      "계획을 확인하세요.": 계획을 확인합니다.
      "## 컨트롤 플레인을 업그레이드하세요": "## 컨트롤 플레인 업그레이드하기"
      "설치한 뒤 재시작하세요.": 설치한 뒤 재시작합니다.
      "## node-1을 업그레이드하세요": "## node-1 업그레이드하기"

cloud-controller:
  lead:
    en: "**The cloud controller manager connects a cluster to its cloud provider.** It asks the provider for load balancers, and removes nodes whose virtual machines no longer exist. It never creates machines."
    ko: "**클라우드 컨트롤러 매니저는 클러스터를 클라우드 제공자와 연결합니다.** 제공자에게 로드 밸런서를 요청하고, 가상 머신이 없어진 노드를 삭제합니다. 머신을 만들지는 않습니다."
  figures:
    balancer:
      en: "The cloud controller manager's call to the cloud API is done. The load balancer, at the bottom, connects to port {{port}} on every node."
      ko: "클라우드 컨트롤러 매니저의 클라우드 API 호출이 끝났습니다. 맨 아래의 로드 밸런서는 모든 노드의 {{port}}번 포트에 연결됩니다."
    refused:
      en: "The call to the cloud API failed (red). `shop` and `stock` have the two load balancers that the quota allows, so `blog` has no address."
      ko: "클라우드 API 호출이 실패했습니다(빨간색). 할당량이 허용하는 로드 밸런서 2개를 `shop`과 `stock`이 쓰고 있어 `blog`에는 주소가 없습니다."
  reworded:
    en:
      "Change that:": "This command changes the type:"
      "Send a request to that address:": "We send a request to that address:"
      "Your request reached": The request reached
      "Right-click or long-press node-2 and select **Delete its machine in the cloud**.": We delete node-2's VM at the provider, without telling Kubernetes.
      "Read it:": "This command finds it:"
      "Here, the blog got its address. You apply": Suppose that you apply
    ko:
      "## 클라우드에 로드 밸런서를 요청하세요": "## 클라우드에 로드 밸런서 요청하기"
      "타입을 바꾸세요.": 다음 명령으로 타입을 바꿉니다.
      "이 주소로 요청을 보내세요.": 이 주소로 요청을 보내 봅니다.
      "## node-2의 머신을 삭제하세요": "## node-2의 머신 삭제하기"
      "node-2를 오른쪽 클릭하거나 길게 눌러 **클라우드에서 머신 삭제**를 선택하세요.": 쿠버네티스에 알리지 않고 클라우드에서 node-2의 VM을 삭제합니다.
      "오류를 읽어 보세요.": 다음 명령으로 오류를 확인합니다.
      "여기서는 블로그가 주소를 받았습니다. ": ""
      "클러스터에 적용했습니다.": 클러스터에 적용했다고 가정합니다.

operator:
  lead:
    en: "**An operator is a program that manages a new kind of Kubernetes object.** You can add your own kinds to the API, but their objects are only stored data. The operator runs in a pod, reads them in a loop, and creates what they describe."
    ko: "**오퍼레이터는 새로운 종류의 쿠버네티스 오브젝트를 관리하는 프로그램입니다.** API에 원하는 종류를 추가할 수 있지만, 그 오브젝트는 저장된 데이터일 뿐입니다. 파드로 실행되는 오퍼레이터가 이를 반복해서 읽고, 적힌 내용대로 필요한 것을 만듭니다."
  figures:
    predict-stop:
      en: "The loop reached **Act** and created a Deployment, which the Website owns. Its three `blog` pods are starting."
      ko: "루프가 끝까지 진행되어 Website가 소유하는 디플로이먼트를 만들었습니다. `blog` 파드 3개가 시작되고 있습니다."
    run:
      after: stored
      height: 420
      en: The Website in etcd asks for three replicas, and all the nodes are empty.
      ko: etcd의 Website는 레플리카 3개를 요청하지만 노드는 모두 비어 있습니다.
    permit:
      after: run
      en: The four boxes are the steps of the operator's loop. The API server answers its first request with 403 (Forbidden), so the loop gets no further.
      ko: 상자 4개는 오퍼레이터 루프의 각 단계입니다. API 서버가 첫 요청에 403(Forbidden)으로 응답해 루프가 더 진행되지 못합니다.
    stopped:
      en: "Before the Deployment is deleted: the operator is gone, but the gray pod has still been replaced."
      ko: 디플로이먼트를 삭제하기 전의 모습입니다. 오퍼레이터가 없는데도 회색 파드가 새 파드로 대체되었습니다.
  reworded:
    en:
      "You'll run a small one": We'll run a small one
      "Ask for three replicas, and watch the nodes.": "We ask for three replicas with `kubectl scale website blog --replicas=3`. The object changes, but still no pod starts."
      "Change `sleep 60` to `sleep 3`, and apply it.": |-
        It's a shell script that repeats every three seconds:

        ```sh
        while sleep 3; do
          kubectl get websites --no-headers |
          while read name replicas; do
            if ! kubectl get deploy $name; then
              kubectl create deploy $name \
                --image=nginx -r $replicas
              sh /tools/set-owner $name
            fi
          done
        done
        ```

        Each pass **observes** the Websites, **compares** them with the Deployments, and **acts** if one is missing. We run the script in a Deployment named `operator`.
      "covers Websites and Deployments.": "covers Websites and Deployments, and this command grants it:"
      "so scale it to zero.": "so we scale it to zero:"
      "The lesson deleted a pod, and the ReplicaSet controller replaced it. Now delete the Deployment to see the difference.": "We deleted a pod, and the ReplicaSet controller replaced it. Now we delete the Deployment to see the difference:"
      "Get the blog running again, without creating its Deployment yourself.": |-
        We start the operator again, and it re-creates the Deployment. It never saw the deletion, and it doesn't need to, because each pass looks at the current state.

        ```sh
        kubectl scale deploy operator --replicas=1
        ```
      "Add one line, so that": Add one line to the operator's script, so that
    ko:
      "## Website를 만드세요": "## Website 만들기"
      "레플리카를 3개로 바꾸고 노드를 살펴보세요.": "`kubectl scale website blog --replicas=3`으로 레플리카를 3개로 바꿔도 오브젝트만 바뀔 뿐 파드는 시작되지 않습니다."
      "## 컨트롤러를 직접 실행하세요": "## 컨트롤러 직접 실행하기"
      "이 루프는 Website마다 디플로이먼트를 만듭니다. `sleep 60`을 `sleep 3`으로 바꾸고 적용하세요.": |-
        다음 셸 스크립트는 3초마다 반복하며 Website마다 디플로이먼트를 만듭니다.

        ```sh
        while sleep 3; do
          kubectl get websites --no-headers |
          while read name replicas; do
            if ! kubectl get deploy $name; then
              kubectl create deploy $name \
                --image=nginx -r $replicas
              sh /tools/set-owner $name
            fi
          done
        done
        ```

        루프는 매번 Website를 **관찰**하고, 디플로이먼트와 **비교**한 뒤, 없는 것을 만듭니다. 이 스크립트를 `operator`라는 디플로이먼트로 실행합니다.
      "## 권한을 부여하세요": "## 권한 부여하기"
      "대한 권한이 있습니다.": 대한 권한이 있으며, 다음 명령으로 이를 부여합니다.
      "## 오퍼레이터를 중지하세요": "## 오퍼레이터 중지하기"
      "레플리카를 0으로 줄이세요.": 레플리카를 0으로 줄입니다.
      "차이를 확인하세요.": 차이를 확인합니다.
      "## 블로그를 복구하세요": "## 블로그 복구하기"
      "디플로이먼트를 직접 만들지 말고 블로그가 다시 실행되게 하세요.": |-
        오퍼레이터를 다시 시작하면 디플로이먼트가 다시 생성됩니다. 루프가 매번 현재 상태를 확인하므로 삭제되는 순간을 보지 못했어도 상관없습니다.

        ```sh
        kubectl scale deploy operator --replicas=1
        ```
      "따르도록 한 줄을 추가하세요.": 따르도록 오퍼레이터의 스크립트에 한 줄을 추가하세요.

whole-cluster:
  lead:
    en: "**A default Deployment isn't enough to keep an app available.** It needs replicas on several nodes, a check that each pod really responds, and a limit on how many pods maintenance can remove at once. Here, we add all three to a shop and test each one."
    ko: "**기본 설정의 디플로이먼트만으로는 앱의 가용성을 지킬 수 없습니다.** 여러 노드에 분산한 레플리카, 파드가 실제로 응답하는지 확인하는 검사, 점검 중에 한꺼번에 내보낼 수 있는 파드 수의 제한이 필요합니다. 쇼핑몰에 이 세 가지를 추가하고 하나씩 테스트합니다."
  figures:
    test-failure:
      en: "{{victim}} lost power with {{lost}} of the {{replicas}} pods on it. The red bars at the bottom are the requests that failed until it was marked NotReady."
      ko: "파드 {{replicas}}개 중 {{lost}}개가 있던 {{victim}}의 전원이 꺼졌습니다. 맨 아래의 빨간 막대는 노드가 NotReady로 표시될 때까지 실패한 요청입니다."
    outage:
      en: Time runs from left to right. As soon as the broken pod (dark blue) counts as Ready, the old one stops, and requests start to fail (red).
      ko: 시간은 왼쪽에서 오른쪽으로 흐릅니다. 잘못된 파드(진한 파랑)가 Ready로 판정되자마자 이전 파드가 종료되고 요청이 실패하기 시작합니다(빨간색).
    test-drain:
      en: "The stripes mark the drained node. Its pod (gray) was replaced on {{victim}}, and the Service has three endpoints again."
      ko: "빗금은 드레인한 노드입니다. 그곳의 파드(회색)는 {{victim}}에서 대체되었고, 서비스의 엔드포인트는 다시 3개입니다."
    test-release:
      en: The new pod, in the last row, never becomes Ready, so the three old pods stay. The red bars are from the earlier power failure.
      ko: 마지막 줄의 새 파드가 Ready가 되지 않아 이전 파드 3개가 그대로 남아 있습니다. 빨간 막대는 앞의 전원 장애 때 실패한 요청입니다.
  reworded:
    en:
      "Next, you'll redesign": Next, we'll redesign
      "Make sure that the shop still has a Ready pod if any one node fails. Each column is a zone with one node.": The shop must still have a Ready pod if any one of the three nodes fails.
      "You decide how many replicas to run.": We scale it to three replicas, and the scheduler puts one on each node.
      "Change the Deployment so that a pod gets traffic only while it responds on port 80. The same broken release must then fail no requests.": |-
        We add a readiness probe to the shop's container, so that a pod gets traffic only while it responds on port 80:

        ```yaml
        readinessProbe:
          httpGet: {path: /, port: 80}
        ```
      "Make sure that a drain can proceed, but can never evict all shop pods at once.": A drain must be able to proceed, but never evict all shop pods at once.
      "Correct this PodDisruptionBudget. It's your last change before the tests start.": |-
        This command creates a PodDisruptionBudget that lets a drain evict one pod at a time. It's our last change before the tests.

        ```sh
        kubectl create pdb shop \
          --selector=app=shop --max-unavailable=1
        ```
      "| Yours |": "| Redesigned |"
      "and keep your probe.": and keep the probe.
      "Failed requests in your test:": "Failed requests in the test:"
    ko:
      "## 노드 장애에 대비하세요": "## 노드 장애에 대비하기"
      "어느 노드 하나에 장애가 나도 쇼핑몰에 Ready 파드가 남도록 하세요. 각 열은 노드가 하나씩 있는 영역입니다.": 노드 3개 중 어느 하나에 장애가 나도 쇼핑몰에 Ready 파드가 남아야 합니다.
      "레플리카 수는 직접 정하세요.": 레플리카를 3개로 늘리면 스케줄러가 노드마다 하나씩 배치합니다.
      "## 잘못된 릴리스에 대비하세요": "## 잘못된 릴리스에 대비하기"
      "디플로이먼트를 변경하세요. 같은 릴리스를 다시 배포해도 실패하는 요청이 없어야 합니다.": |-
        컨테이너에 readiness 프로브를 추가합니다.

        ```yaml
        readinessProbe:
          httpGet: {path: /, port: 80}
        ```
      "## 노드 점검에 대비하세요": "## 노드 점검에 대비하기"
      "모두 축출되지 않게 하세요.": 모두 축출되지 않게 해야 합니다.
      "아래 PodDisruptionBudget을 고치세요. 이 변경을 마치면 테스트가 시작됩니다.": |-
        다음 명령으로 파드를 한 번에 하나씩만 축출하게 하는 PodDisruptionBudget을 만듭니다. 테스트 전의 마지막 변경입니다.

        ```sh
        kubectl create pdb shop \
          --selector=app=shop --max-unavailable=1
        ```
      "| 내 설계 |": "| 새 설계 |"

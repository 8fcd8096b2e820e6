# "Configuration and storage". docs/COURSE.md describes the fields.
settings:
  lead:
    en: "**A ConfigMap keeps an app's settings outside its image, and a Secret does the same for passwords.** A pod can read either one as environment variables or as files. That choice decides whether a running pod sees a later change."
    ko: "**컨피그맵은 앱의 설정을, 시크릿은 비밀번호를 이미지 밖에 보관합니다.** 파드는 둘 다 환경 변수나 파일로 읽을 수 있습니다. 어느 방법으로 읽느냐에 따라 나중에 바꾼 값이 실행 중인 파드에 반영되는지가 달라집니다."
  figures:
    restart:
      after: scale
      en: "All three files say `EUR`. The variables marked in amber, in the two older pods, still say `USD`."
      ko: "파일은 3개 모두 `EUR`입니다. 먼저 생성된 파드 2개의 환경 변수(주황색)는 여전히 `USD`입니다."
    predict:
      en: "Each pod has the ConfigMap's value twice: in a variable and in a file."
      ko: 파드마다 컨피그맵의 값이 환경 변수와 파일, 두 곳에 들어 있습니다.
    decode:
      en: A kubectl user and a pod's kubelet get the same encoded text, and both can turn it into the password.
      ko: kubectl 사용자와 파드의 kubelet은 똑같이 인코딩된 값을 받고, 둘 다 이를 비밀번호로 되돌릴 수 있습니다.
  reworded:
    en:
      "You're about to change it to": Suppose that you change it to
      "Type `EUR` in the **New value** field above the picture, and select **Set**. This changes only the ConfigMap, as `kubectl edit configmap prices` would.": "We change the value to `EUR` with `kubectl edit configmap prices`, and wait two minutes. The command changes only the ConfigMap."
      "Add a third replica, and see which value it gets.": Now we add a third replica, which starts with the new value.
      "A Secret's `data` is base64. To write plain text, rename that field to `stringData`.": "The pods read it from the Secret `db`. In a Secret's manifest, `data` takes base64, and `stringData` takes plain text."
    ko:
      "## 통화를 바꾸세요": "## 통화 바꾸기"
      "그림 위의 **새 값** 입력란에 `EUR`을 입력하고 **변경**을 누르세요. `kubectl edit configmap prices`처럼 컨피그맵만 바꿉니다.": "`kubectl edit configmap prices`로 값을 `EUR`로 바꾸고 2분을 기다립니다. 이 명령은 컨피그맵만 바꿉니다."
      "## 파일만 바뀌었습니다. 레플리카를 추가하세요": "## 파일만 바뀌었습니다"
      "세 번째 레플리카를 추가하고 어떤 값을 받는지 보세요.": 이제 세 번째 레플리카를 추가합니다. 이 파드는 처음부터 새 값을 받습니다.
      "## 파드마다 값이 다릅니다. 재시작하세요": "## 값이 서로 다른 파드 재시작하기"
      "## 비밀번호를 디코딩하세요": "## 비밀번호 디코딩하기"
      "시크릿의 `data`는 base64입니다. 평문으로 쓰려면 필드 이름을 `stringData`로 바꾸세요.": "파드는 이 값을 시크릿 `db`에서 읽습니다. 시크릿 매니페스트의 `data`에는 base64를, `stringData`에는 평문을 씁니다."

volumes:
  lead:
    en: "**Files outlive a pod only if they're stored outside it.** An app asks for storage with a PersistentVolumeClaim, and the cluster provides a disk. When the pod is replaced on another node, a network disk can follow it there."
    ko: "**파드가 사라져도 파일이 남으려면 파드 밖에 저장해야 합니다.** 앱이 퍼시스턴트볼륨클레임으로 스토리지를 요청하면 클러스터가 디스크를 마련합니다. 네트워크 디스크라면 파드가 다른 노드에서 대체되어도 그 노드에 다시 연결됩니다."
  figures:
    survived:
      en: "The blue line now connects the disk to the new pod, which has `note.txt`. The old pod's emptyDir (red) was deleted with `idea.txt` in it."
      ko: "이제 파란 선이 디스크와 새 파드를 잇고, 새 파드에는 `note.txt`가 있습니다. 이전 파드의 emptyDir(빨간색)은 `idea.txt`와 함께 삭제되었습니다."
    claim:
      en: Before the claim exists, there's no disk, and the pod has no node.
      ko: 클레임을 만들기 전에는 디스크가 없고, 파드도 노드에 배치되지 않습니다.
    predict:
      after: write
      en: The claim leads to the PersistentVolume, and that leads to the disk. The blue line shows where the disk is mounted.
      ko: 클레임은 퍼시스턴트볼륨으로, 퍼시스턴트볼륨은 디스크로 이어집니다. 파란 선은 디스크가 마운트된 위치를 나타냅니다.
  reworded:
    en:
      "not which disk to use.": "not which disk to use. We create this one:"
      "Your claim is bound to": The claim is bound to
      "on its node, at `/drafts`.": "on its node, at `/drafts`. This command creates a file in each:"
      "Select **Drain its node** or run this command, and watch the disk. `ReadWriteOnce` means that only one node at a time can use it.": "The replacement pod has to wait for the disk, because `ReadWriteOnce` means that only one node at a time can use it."
      "To add an object, write it below a line with `---`.": You can create more objects if you need them.
      "The lesson will now delete the Deployment": Suppose that you delete the Deployment
    ko:
      "## 스토리지를 요청하세요": "## 스토리지 요청하기"
      "얼마나 필요한지를 적습니다.": 얼마나 필요한지를 적습니다. 다음 클레임을 만듭니다.
      "## 클레임이 바인딩되었습니다. 파일 두 개를 쓰세요": "## 바인딩된 볼륨에 파일 쓰기"
      "**emptyDir** 볼륨이 있습니다.": "**emptyDir** 볼륨이 있습니다. 다음 명령으로 두 곳에 파일을 하나씩 만듭니다."
      "## 파드가 있는 노드를 드레인하세요": "## 파드가 있는 노드 드레인하기"
      "**노드 드레인**을 누르거나 아래 명령을 실행하고 디스크를 지켜보세요. `ReadWriteOnce`는 한 번에 노드 하나만 디스크를 사용할 수 있다는 뜻입니다.": "`ReadWriteOnce`는 한 번에 노드 하나만 디스크를 사용할 수 있다는 뜻이므로, 대체 파드는 디스크가 옮겨질 때까지 기다립니다."
      "오브젝트를 추가하려면 `---` 줄 아래에 작성하세요.": 필요하면 오브젝트를 더 만들어도 됩니다.
      "이제 레슨이 디플로이먼트와": 이제 디플로이먼트와

statefulsets:
  lead:
    en: "**A StatefulSet gives each pod a name and a disk that its replacement keeps.** That's what the replicas of a database need. It also means that Kubernetes won't replace a pod while the old one might still be running."
    ko: "**스테이트풀셋은 파드마다 이름과 디스크를 주고, 대체 파드가 이를 그대로 물려받게 합니다.** 데이터베이스의 레플리카에 필요한 성질입니다. 그 대신 이전 파드가 아직 실행 중일 가능성이 있으면 쿠버네티스는 파드를 대체하지 않습니다."
  figures:
    delete:
      after: scale
      en: Each column is a node. Each pod has a number, and a line to its own disk.
      ko: 열 하나가 노드 하나입니다. 파드마다 번호가 있고, 전용 디스크로 선이 이어져 있습니다.
    same:
      en: "`db-0` asks DNS for `db-1.db` (1), and connects to the new pod's address (2)."
      ko: "`db-0`이 DNS에서 `db-1.db`를 조회하고(1), 새 파드의 주소로 접속합니다(2)."
    attached:
      en: "{{node}} has no power. `db-1` is stuck in `Terminating`, and the red dashed line shows that its disk is still attached there."
      ko: "{{node}}의 전원이 꺼져 있습니다. `db-1`은 `Terminating`에 머물러 있고, 빨간 점선은 디스크가 아직 그 노드에 연결되어 있음을 나타냅니다."
  reworded:
    en:
      "Scale the StatefulSet `db`, and watch the order in which its pods start.": |-
        We scale the StatefulSet `db` from one pod to three:

        ```sh
        kubectl scale statefulset db --replicas=3
        ```
      "Delete the pod.": "Now we delete that pod:"
      "The lesson will now scale": Suppose that you scale
    ko:
      "## 데이터베이스 파드를 3개로 늘리세요": "## 데이터베이스 파드를 3개로 늘리기"
      "스테이트풀셋 `db`의 레플리카를 늘리고, 파드가 시작되는 순서를 보세요.": |-
        스테이트풀셋 `db`의 파드를 1개에서 3개로 늘립니다.

        ```sh
        kubectl scale statefulset db --replicas=3
        ```
      "## 파드마다 번호와 디스크가 있습니다. 하나를 삭제하세요": "## 파드마다 번호와 디스크가 있습니다"
      "이 파드를 삭제하세요.": 이 파드를 삭제해 봅니다.
      "이제 레슨이 스테이트풀셋의": 이제 스테이트풀셋의

namespaces:
  lead:
    en: "**Namespaces let teams share a cluster, but by themselves they separate little more than names.** A quota limits how much a team can create, and access rules (RBAC) decide who can read or change its objects. None of these blocks traffic between pods."
    ko: "**네임스페이스를 쓰면 여러 팀이 클러스터를 함께 쓸 수 있지만, 그 자체로는 이름을 분리하는 정도입니다.** 팀이 만들 수 있는 양은 쿼터로, 누가 오브젝트를 읽고 바꿀 수 있는지는 접근 규칙(RBAC)으로 정합니다. 어느 것도 파드 사이의 트래픽은 막지 않습니다."
  figures:
    refused:
      en: Team B's quota (the red bar) is used up. The two dashed boxes are pods that were never created, and team A isn't affected.
      ko: B 팀의 쿼터(빨간 막대)가 다 찼습니다. 점선 상자 2개는 생성되지 못한 파드이며, A 팀에는 영향이 없습니다.
    test:
      after: role
      en: "The RoleBinding connects Mina to the Role. The green cell is all that it allows: reading pods in `team-b`."
      ko: "롤바인딩이 미나와 롤을 연결합니다. 허용된 것은 초록색 칸, 즉 `team-b`의 파드 읽기뿐입니다."
    connected:
      height: 440
      en: The request goes straight from team B's pod (1) to team A's pod (2), which responds with HTTP 200.
      ko: 요청은 B 팀의 파드(1)에서 A 팀의 파드(2)로 곧장 가고, HTTP 200 응답을 받습니다.
  reworded:
    en:
      "Watch the number of pods and the quota's usage. The slider runs `kubectl scale` with `-n team-b`, the flag that chooses the namespace.": |-
        We ask for four replicas. The flag `-n` chooses the namespace:

        ```sh
        kubectl scale deployment web \
          -n team-b --replicas=4
        ```
      "Create both for the user `mina`.": "These commands create both for the user `mina`:"
      "Try the other team's pods:": "Here, we ask for the other team's pods as Mina:"
    ko:
      "## 레플리카를 4개로 늘리세요": "## 레플리카를 4개로 늘리기"
      "파드 수와 쿼터 사용량을 지켜보세요. 슬라이더는 네임스페이스를 지정하는 `-n team-b` 플래그를 붙여 `kubectl scale`을 실행합니다.": |-
        레플리카 4개를 요청합니다. 네임스페이스는 `-n` 플래그로 지정합니다.

        ```sh
        kubectl scale deployment web \
          -n team-b --replicas=4
        ```
      "## 미나에게 B 팀 파드의 읽기 권한을 주세요": "## 미나에게 B 팀 파드의 읽기 권한 주기"
      "사용자 `mina`를 위해 둘 다 만드세요.": "다음 명령으로 사용자 `mina`의 롤과 롤바인딩을 만듭니다."
      "## 권한을 확인하세요": "## 권한 확인하기"
      "다른 팀의 파드를 조회해 보세요.": 미나의 권한으로 다른 팀의 파드를 조회해 봅니다.

helm:
  lead:
    en: "**Helm fills in templates with your settings, and applies the resulting manifests to the cluster.** It keeps a numbered record of each install and upgrade, so you can roll back. But an upgrade can drop settings that you gave it earlier."
    ko: "**Helm은 템플릿에 설정값을 채워 매니페스트를 만들고, 이를 클러스터에 적용합니다.** 설치와 업그레이드마다 번호를 붙여 기록하므로 롤백할 수 있습니다. 다만 업그레이드할 때 전에 지정한 설정이 빠질 수 있습니다."
  figures:
    forget:
      after: upgrade
      en: The blue 4 is the value that we set. It passes through the template into the manifest, which is saved as revision 2.
      ko: 파란색 4는 직접 지정한 값입니다. 이 값이 템플릿을 거쳐 매니페스트에 들어가고, 그 결과가 리비전 2로 저장됩니다.
    predict:
      after: install
      en: "The chart's defaults fill both blanks in the template. The result is two pods of `nginx:1.27`."
      ko: "차트의 기본값이 템플릿의 빈칸 2개를 채웁니다. 그 결과 `nginx:1.27` 파드 2개가 실행됩니다."
    rollback:
      en: "Before the rollback: `replicas: 4` is crossed out because the last upgrade didn't pass it, so revision 3 has the default of 2."
      ko: "롤백하기 전의 모습입니다. 마지막 업그레이드에서 지정하지 않은 `replicas: 4`에는 취소선이 있고, 리비전 3에는 기본값 2가 들어갔습니다."
    both:
      en: "After the rollback, revision 4 has the same values as revision {{four}}. The dashed boxes are deleted pods."
      ko: "롤백으로 생긴 리비전 4의 값은 리비전 {{four}}의 값과 같습니다. 점선 상자는 삭제된 파드입니다."
  reworded:
    en:
      "Name this one `shop`:": "We name this one `shop`:"
      "Next, you'll upgrade with `--set replicas=4`. Besides **Your values**, where will the 4 appear?": "Suppose that you upgrade with `--set replicas=4`. Helm records that as one of your values. Where else will the 4 appear?"
      "Upgrade the release, and follow the 4 from **Your values** to the pods:": "This command upgrades the release to four replicas:"
      " Count them when it's done.": ""
      "Select one to see its values. Revision {{four}} had four replicas, so apply its manifest again:": "Revision {{four}} had four replicas, and this command applies its manifest again:"
    ko:
      "## 차트를 설치하세요": "## 차트 설치하기"
      "이름으로 설치하세요.": 이름으로 설치합니다.
      "4는 **내가 지정한 값** 외에 또 어디에 나타날까요?": Helm은 이를 사용자가 지정한 값으로 기록합니다. 4는 그 밖에 또 어디에 나타날까요?
      "## 값을 바꾸세요": "## 값 바꾸기"
      "릴리스를 업그레이드하고, **내가 지정한 값**의 4가 파드까지 이어지는 과정을 보세요.": 다음 명령으로 릴리스의 레플리카를 4개로 바꿉니다.
      "## 이미지를 바꾸세요": "## 이미지 바꾸기"
      " 끝나면 파드 수를 세어 보세요.": ""
      "## 롤백하세요": "## 롤백하기"
      " 리비전을 선택하면 그 값을 볼 수 있습니다.": ""
      "매니페스트를 다시 적용하세요.": 매니페스트를 다시 적용합니다.

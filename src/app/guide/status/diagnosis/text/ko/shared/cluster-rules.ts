/** A `§N` marker becomes a line link or is removed, so it never goes between a word and its particle. */
export const clusterRules = {
  missingObject: {
    title: '{{object}}에 필요한 {{kind}} {{name}}이(가) 없습니다.',
    text: '`{{name}}`을(를)§1 참조하지만, 이 이름의 {{kind}}은(는) 없습니다.',
    text_similar: '`{{name}}`을(를)§1 참조합니다. 이름이 가장 비슷한 {{kind}}은(는) `{{second}}`입니다§2.',
    text_unused: '`{{name}}`을(를)§1 참조합니다. {{kind}} `{{second}}`을(를)§2 쓰려던 것인지 확인하세요.',
    title_namespace: '{{object}}이(가) {{kind}}을(를) 잘못된 네임스페이스에서 찾습니다.',
    text_namespace:
      '`{{namespace}}` 네임스페이스에서§1 `{{name}}`을(를) 찾지만, 해당 {{kind}}은(는) `{{second}}`에§2 있습니다.',
    text_kind: '`{{name}}`을(를) {{kind}}(으)로§1 참조하지만, `{{name}}`의 실제 종류는 {{second}}입니다§2.',
    text_rejected: '`{{name}}`을(를)§1 참조하지만, 해당 {{kind}} 생성이 거부되었습니다.',
  },
  missingKey: {
    title: '{{other}}에 {{first}} 키가 없습니다.',
    text: '{{object}}에는 `{{first}}` 키가§1 필요하지만, {{otherKind}}에는 `{{names}}`만§2 있습니다.',
    text_empty: '{{object}}에는 `{{first}}` 키가§1 필요하지만, {{otherKind}}이(가) 비어 있습니다§2.',
    text_subPath:
      '마운트의 `subPath`는 `{{first}}`인데§1, {{otherKind}}에는 `{{names}}`만§2 있습니다. 컨테이너에는 파일 대신 빈 디렉터리가 마운트됩니다.',
  },
  missingContainer: {
    title: '{{object}}에 {{first}} 컨테이너가 없습니다.',
    text: '`{{first}}`의§1 리소스를 참조하지만 파드에는 `{{names}}`만§2 있습니다.',
  },
  admission: {
    title: '{{other}} 때문에 {{object}}의 파드가 거부됩니다.',
    text_unset:
      '쿼터가 `{{resource}}`을(를)§2 제한하므로 모든 컨테이너에 이 값을 설정해야 합니다. 이 컨테이너에는 값이 없습니다§1.',
    text_quota: '파드에§1 필요한 `{{resource}}` 합계가 쿼터인 `{{second}}`을(를)§2 넘습니다.',
    text_range: '컨테이너의 리소스 설정이§1 LimitRange의 범위를§2 벗어납니다.',
    text_security:
      '네임스페이스가 `{{second}}` 파드 시큐리티 스탠다드(Pod Security Standard)를§2 강제하지만, 파드가 이를 충족하지 않습니다§1.',
  },
  claim: {
    title: 'PVC의 조건이 {{other}}과(와) 맞지 않습니다.',
    title_size: 'PVC가 볼륨보다 큰 용량을 요청합니다.',
    text_size_other:
      'PVC는 `{{first}}`을(를)§1 요청하지만, 조건에 가장 가까운 {{other}}의 용량은 `{{second}}`입니다§2.',
    text_class:
      'PVC의 스토리지클래스는 `{{first}}`이고§1, 볼륨의 클래스는 `{{second}}`입니다§2. 두 값은 같아야 합니다. 클래스를 지정하지 않은 PVC에는 기본 클래스가 적용됩니다.',
    text_modes: 'PVC는 `{{first}}` 모드를§1 요청하지만, 볼륨은 `{{second}}`만§2 지원합니다.',
    text_labels: 'PVC는 `{{first}}` 레이블로§1 볼륨을 선택하지만, 볼륨의 레이블은 `{{second}}`입니다§2.',
    text_reserved: '볼륨이 `{{name}}` PVC용으로§2 예약되어 있어 {{object}}에서는§1 사용할 수 없습니다.',
    title_taken: 'PVC에 바인딩할 볼륨이 남아 있지 않습니다.',
    text_taken:
      '`{{second}}` 볼륨이§2 이미 `{{name}}` PVC에 바인딩되어 있어 {{object}}에는§1 다른 볼륨이 필요합니다. 볼륨은 PVC 하나에만 바인딩됩니다.',
    title_manual: 'PVC에 바인딩할 볼륨이 없습니다.',
    text_manual: 'PVC의 `{{first}}` 클래스는§1 볼륨을 생성하지 않으며§2, 미리 만든 퍼시스턴트볼륨도 없습니다.',
    title_classless: 'PVC에 바인딩할 볼륨이 없습니다.',
    text_classless: 'PVC에 스토리지클래스가 없어§1 볼륨이 생성되지 않으며, 미리 만든 퍼시스턴트볼륨도 없습니다.',
    title_refused: '스토리지클래스가 PVC의 볼륨을 생성하지 못합니다.',
    text_refused: '`{{first}}` 클래스의§1 프로비저너가 PVC를 거부했습니다.',
  },
  sharedClaim: {
    title: '공유할 수 없는 볼륨을 여러 파드가 사용하려고 합니다.',
    text: 'PVC가 `{{first}}` 모드라서§1 노드 하나에서만 마운트할 수 있는데, 파드 {{total}}개가 사용합니다§2.',
    text_ReadWriteOncePod:
      'PVC가 `{{first}}` 모드라서§1 파드 하나에서만 마운트할 수 있는데, 파드 {{total}}개가 사용합니다§2.',
  },
  requests: {
    title: '{{object}}의 리소스 요청을 수용할 만큼 큰 노드가 없습니다.',
    text: '파드마다 {{resource}} `{{amount}}`을(를)§1 요청하지만, 가장 큰 노드도 `{{most}}`까지만 할당할 수 있습니다.',
    text_cpu: '파드마다 CPU `{{amount}}`을(를)§1 요청하지만, 가장 큰 노드도 `{{most}}`까지만 할당할 수 있습니다.',
    text_unit:
      '파드마다 CPU 코어 `{{amount}}`개를§1 요청하지만, 가장 큰 노드도 `{{most}}`까지만 할당할 수 있습니다. 1/1000 코어 단위로 쓰려면 뒤에 `m`을 붙이세요.',
    title_full: '노드에 {{object}}을(를) 실행할 리소스가 남아 있지 않습니다.',
    text_full:
      '파드마다 {{resource}} `{{amount}}`을(를)§1 요청합니다. 노드 하나는 `{{most}}`까지 할당할 수 있지만, 다른 파드의 요청을 빼면 남은 양이 부족합니다.',
  },
  placement: {
    title: '{{object}}의 조건에 맞는 노드가 없습니다.',
    text_label: '`{{name}}={{first}}` 레이블이§1 있는 노드가 필요하지만, 어느 노드에도 `{{name}}` 레이블이 없습니다.',
    text_value: '`{{name}}` 레이블 값이 `{{first}}`인§1 노드가 필요하지만, 노드에 있는 값은 `{{names}}`입니다.',
    text_taint: '{{other}}에 `{{name}}` 테인트가§2 있지만, 파드에는 이에 맞는 톨러레이션이 없습니다§1.',
    text_antiAffinity:
      '안티-어피니티 때문에 `{{first}}` 값마다§1 파드를 하나만 배치할 수 있습니다. 클러스터에 있는 값은 {{total}}개인데, 레플리카는 `{{second}}`개입니다§2.',
    text_hostPort:
      '파드마다 노드의 포트를 차지하므로§1 파드를 {{total}}개만 배치할 수 있는데, 레플리카는 `{{second}}`개입니다§2.',
    text_affinity:
      '`{{selector}}` 레이블이§1 있는 파드와 함께 배치되어야 하지만, 같은 네임스페이스에 그런 파드가 없습니다§2.',
    text_topologyKey: '`{{first}}` 노드 레이블을§1 기준으로 파드를 배치하지만, 이 레이블이 있는 노드가 없습니다.',
    title_nodeName: '{{object}}에 지정한 {{first}} 노드가 없습니다.',
    text_nodeName: '`nodeName: {{first}}` 설정이§1 있으면 파드는 그 노드에서만 실행됩니다.',
  },
  memoryLimit: {
    title: '{{object}}의 메모리 제한이 너무 낮습니다.',
    text: '`{{container}}` 컨테이너의 제한은 `{{first}}`인데§1, `{{second}}`이(가)§2 이를 초과해 강제 종료되었습니다(`OOMKilled`).',
    text_unit:
      '제한 값 `{{first}}`은(는)§1 1메가바이트보다 작습니다. 숫자만 쓰면 바이트, `m`은 1/1000바이트, `Mi`는 메비바이트 단위입니다.',
    text_heap:
      '컨테이너의 메모리 제한은 `{{first}}`입니다§1. `{{second}}` 설정에서는 Java 힙이 그보다 커질 수 있습니다§2.',
  },
  shell: {
    title: '{{object}}이(가) 셸 없이 스크립트를 실행합니다.',
    text: '공백을 포함한 `{{first}}` 전체가§1 프로그램 이름으로 해석됩니다. 한 줄을 프로그램과 인자로 나누려면 셸(`sh -c`)이 필요합니다.',
    text_operator: '`{{first}}`이(가)§1 프로그램에 인자로 전달됩니다. 이 구문은 셸(`sh -c`)만 해석할 수 있습니다.',
    title_flag: '{{object}}의 셸에 -c 플래그가 없습니다.',
    text_flag: '`-c`가 없으면 셸은 이름이 `{{first}}`인§1 파일을 찾습니다.',
    title_extra: '{{object}}의 셸이 스크립트의 일부만 실행합니다.',
    text_extra: '셸은 `-c` 바로 다음 항목인 `{{second}}`만§2 실행합니다. `{{first}}` 항목부터는§1 실행하지 않습니다.',
  },
  argument: {
    title: '{{object}}이(가) 플래그와 값을 인자 하나로 전달합니다.',
    text: '프로그램은 공백을 포함한 `{{first}}` 전체를§1 인자 하나로 받습니다.',
    title_entrypoint: '{{object}}의 명령에 실행할 프로그램이 없습니다.',
    text_entrypoint:
      '`command`는 이미지의 엔트리포인트를 대체하므로 `{{first}}`이(가)§1 프로그램 이름으로 해석됩니다. 엔트리포인트에 전달할 플래그는 `args`에 쓰세요.',
  },
  variable: {
    title: '{{object}}에서 {{name}} 변수가 값으로 치환되지 않습니다.',
    text: '앱은 `{{first}}` 문자열을§1 그대로 받습니다. 쿠버네티스는 `$({{name}})` 형식만 치환합니다.',
    text_later: '`{{name}}` 변수가 더 뒤에 정의되어 있어§2 앱은 `{{first}}` 문자열을§1 그대로 받습니다.',
    text_undefined: '컨테이너에 해당 변수가 없어 앱은 `{{first}}` 문자열을§1 그대로 받습니다.',
  },
  requiredVariable: {
    title: '{{object}}에 {{name}} 변수가 설정되지 않았습니다.',
    text: '`{{image}}`은(는)§1 처음 시작할 때 `{{name}}` 변수가 없으면 종료됩니다.',
    text_similar: '`{{first}}` 변수를§1 설정했지만, `{{image}}`에§2 필요한 변수는 `{{name}}`입니다.',
    text_login: '`{{name}}`이(가) 없으면 `{{first}}`은(는)§1 존재하지 않는 사용자로 데이터베이스에 로그인합니다.',
    title_root: '{{object}}의 MYSQL_USER가 root로 설정되어 있습니다.',
    text_root:
      '`{{image}}`은(는) `MYSQL_USER=root` 설정을§1 거부합니다. 이 변수는 별도의 사용자를 만들 때 쓰며, root에는 `{{name}}`만 있으면 됩니다.',
  },
  serviceLink: {
    title: '{{object}}이(가) {{name}} 변수를 덮어씁니다.',
    text: '이름이 `{{first}}`인§1 서비스가 있으면 각 파드에 `{{name}}=tcp://…` 변수가 생깁니다. `{{second}}`은(는)§2 이 변수를 포트 번호로 읽습니다.',
  },
  noProgram: {
    title: '{{object}}이(가) 이미지에 없는 프로그램을 실행하려고 합니다.',
    text: '`{{container}}` 컨테이너가 실행할 `{{first}}`을(를)§1 `{{second}}` 이미지에서§2 찾지 못했습니다.',
  },
  exits: {
    title: '{{container}} 컨테이너에 계속 실행되는 프로세스가 없습니다.',
    text: '명령이§1 정상 종료되지만, 파드의 `restartPolicy`가 `Always`이므로 kubelet이 컨테이너를 재시작합니다. 실행 후 끝나는 작업에는 잡(Job)을 사용하세요.',
    text_image:
      '지정한 명령이 없고, `{{first}}` 이미지의§1 기본 명령은 바로 종료됩니다. 그러면 kubelet이 컨테이너를 재시작합니다.',
  },
  endlessInit: {
    title: '{{container}} 초기화 컨테이너가 끝나지 않습니다.',
    text: '이 컨테이너가 끝나야 파드의 다른 컨테이너가 시작되는데, 계속 실행됩니다§1.',
  },
  jobSidecar: {
    title: '작업이 끝난 뒤에도 {{container}} 컨테이너가 계속 실행됩니다.',
    text: '파드는 모든 컨테이너가 끝나야 완료되는데, `{{first}}`은(는)§1 `{{second}}`이(가)§2 끝나도 계속 실행됩니다. 사이드카(`restartPolicy: Always`인 초기화 컨테이너)로 만들면 kubelet이 종료합니다.',
  },
  samePort: {
    title: '{{object}}의 두 컨테이너가 {{port}} 포트를 함께 쓰려고 합니다.',
    text: '한 파드의 컨테이너는 포트를 공유하므로, `{{second}}`이(가)§2 이미 연 포트를 `{{first}}`은(는)§1 열 수 없습니다.',
  },
  postStart: {
    title: '{{container}} 컨테이너의 postStart 훅이 실패합니다.',
    text: '훅이§1 실패하면 kubelet이 컨테이너를 종료합니다.',
    title_running: '{{container}} 컨테이너의 postStart 훅이 끝나지 않았습니다.',
    text_running:
      'Kubeglass가 훅을§1 기다리다 대기를 마쳤습니다. kubelet은 훅에 시간 제한을 두지 않으며, 파드는 훅이 끝날 때까지 `{{status}}` 상태입니다.',
    title_order: '{{container}} 컨테이너의 postStart 훅이 뒤에 오는 컨테이너를 기다립니다.',
    text_order:
      '훅은§1 `localhost`에 연결하지만, kubelet은 훅이 끝난 뒤에야 다음 컨테이너인 `{{second}}`을(를)§2 시작합니다.',
  },
  unmounted: {
    title: '{{first}} PVC를 마운트하는 컨테이너가 없습니다.',
    text: '{{object}}에 `{{first}}` 볼륨이§1 있지만 어느 `volumeMounts`에도 없습니다. `{{second}}`이(가)§2 쓴 데이터는 파드가 교체되면 사라집니다.',
    text_template:
      '{{object}}에 `{{first}}` 클레임 템플릿이§1 있지만 어느 `volumeMounts`에도 없습니다. `{{second}}`이(가)§2 쓴 데이터는 파드가 교체되면 사라집니다.',
    text_claim:
      '이 PVC를§1 쓰는 파드가 없고, {{other}}에는 `{{second}}`이(가)§2 쓸 볼륨이 없습니다. 데이터는 파드가 교체되면 사라집니다.',
  },
  hostPath: {
    title: '{{other}}의 데이터가 한 노드에만 남습니다.',
    text: '`hostPath`인 `{{path}}`은(는)§1 파드가 실행되는 노드의 디렉터리인데, {{other}}은(는)§2 특정 노드에 고정되어 있지 않습니다. 다른 노드에서 시작한 대체 파드에는 파일이 없습니다. 스토리지 클래스가 있는 PVC나 `nodeAffinity`가 있는 `local` 볼륨을 사용하세요.',
  },
  hidingMount: {
    title: '마운트가 이미지의 {{first}}에 있는 파일을 가립니다.',
    text_files: '마운트가 `{{first}}` 디렉터리§1 전체를 {{other}}의 내용으로 대체하므로 `{{names}}`만§2 보입니다.',
    text_filesNeeded:
      '마운트가 `{{first}}` 디렉터리§1 전체를 {{other}}의 내용으로 대체하므로 `{{names}}`만§2 보입니다. 프로그램에는 `{{name}}`도 필요합니다.',
    text_empty: '마운트가 `{{first}}` 디렉터리§1 전체를 대체하는데, 이 볼륨은 처음에 비어 있습니다.',
    text_emptyNeeded:
      '마운트가 `{{first}}` 디렉터리§1 전체를 대체하는데, 이 볼륨은 처음에 비어 있습니다. 프로그램에는 `{{name}}`이(가) 필요합니다.',
  },
  directoryMount: {
    title: '파일이 있어야 할 경로에 디렉터리가 마운트됩니다.',
    text: '`subPath`가 없으면 `{{first}}` 경로는§1 디렉터리가 되고, {{other}}의 `{{name}}` 파일은§2 그 안에 들어갑니다.',
  },
  dataDirectory: {
    title: '{{object}}의 데이터 디렉터리가 비어 있지 않습니다.',
    text: '`{{first}}`에§1 볼륨의 루트가 마운트되는데, 새 디스크의 루트에는 `lost+found`가 있습니다. `{{second}}`에는§2 빈 디렉터리가 필요합니다.',
    title_missed: '{{object}}의 데이터가 볼륨에 저장되지 않습니다.',
    text_missed: '볼륨의 마운트 경로는 `{{first}}`입니다§1. `{{second}}`은(는) 데이터를 `{{name}}`에 저장합니다§2.',
  },
  readOnly: {
    title: '{{object}}이(가) 읽기 전용 경로에 쓰려고 합니다.',
    text: '프로그램이 파일을 써야 하는 경로가 컨테이너의 `{{name}}: true` 설정§1 때문에 읽기 전용입니다.',
    text_source: '프로그램이 `{{first}}`에§1 쓰려고 하지만, 마운트된 {{second}}은(는)§2 항상 읽기 전용입니다.',
  },
  fileMode: {
    title: '{{object}}의 스크립트에 실행 권한이 없습니다.',
    text: '컨테이너가 마운트된 파일을§2 실행하려고 하지만, 볼륨의 `defaultMode`에§1 실행 권한이 없습니다.',
  },
  user: {
    title: '{{object}}이(가) 이미지에 필요한 권한 없이 실행됩니다.',
    text: '`{{first}}` 사용자로§1 실행되는데, `{{second}}`이(가)§2 이 사용자에게 권한이 없는 작업을 시도합니다.',
    text_volume: '`{{first}}`에§1 마운트된 볼륨은 root 소유인데, 컨테이너는 `fsGroup` 없이 다른 사용자로§2 실행됩니다.',
    text_capabilities: '`{{first}}` 권한(capability)을§1 제거했지만, `{{second}}`에는§2 그중 일부가 필요합니다.',
    title_unknownUser: '{{object}}에는 root로 실행되지 않는 이미지가 필요합니다.',
    text_unknownUser:
      '`runAsNonRoot: true`가§1 있고 `runAsUser`는 없습니다. Kubeglass는 `{{second}}` 이미지의§2 사용자를 몰라 root로 추정하므로, 실제 클러스터에서는 시작될 수도 있습니다.',
    title_root: '{{object}}은(는) root로 실행할 수 없습니다.',
    text_root:
      '`runAsNonRoot: true`에는§1 0이 아닌 숫자 사용자 ID가 필요한데, 파드에도 `{{second}}` 이미지에도§2 그런 ID가 없습니다.',
  },
  configFile: {
    title: '프로그램이 {{name}} 파일을 거부합니다.',
    text: '이 파일은 {{object}}에§1 정의되어 있으며, `{{second}}`에§2 마운트됩니다.',
  },
  probePort: {
    title: '{{probe}} 프로브의 포트가 맞지 않습니다.',
    text: '`{{port}}` 포트를§1 검사하지만, `{{container}}` 컨테이너의 포트는 `{{ports}}`뿐입니다§2.',
    text_listens:
      '`{{port}}` 포트를§1 검사하지만, `{{container}}` 컨테이너의 프로그램은 `{{ports}}`에서만 수신합니다§2.',
    text_service:
      '서비스의 `{{port}}` 포트를§1 검사하지만, `{{container}}` 컨테이너의 포트는 `{{ports}}`뿐입니다§2. 프로브는 파드에 직접 연결합니다.',
    text_name: '이름이 `{{first}}`인 포트를§1 검사하지만, `{{container}}` 컨테이너에는 이 이름의 포트가 없습니다§2.',
  },
  probe: {
    title: '{{container}}의 {{probe}} 프로브가 성공할 수 없습니다.',
    text_host: '프로브는 kubelet이 보내므로 `{{first}}` 주소는§1 파드가 아니라 노드를 가리킵니다.',
    text_path: '`{{first}}` 경로를§1 요청하면 `{{second}}`이(가)§2 {{status}} 상태 코드로 응답합니다.',
    text_scheme: '프로브는 HTTPS를§1 사용하지만, `{{second}}`은(는)§2 평문 HTTP로 응답합니다.',
    text_protocol: 'HTTP 요청을§1 보내지만, `{{second}}`은(는)§2 이 포트에서 HTTP를 사용하지 않습니다.',
    text_command: '프로브가 실행할 프로그램을§1 `{{second}}` 이미지에서§2 찾지 못했습니다.',
  },
  earlyProbe: {
    title: '{{probe}} 프로브가 {{container}} 컨테이너의 시작을 충분히 기다리지 않습니다.',
    text: '약 {{seconds}}초 안에§1 프로브가 성공하지 않으면 컨테이너가 재시작되는데, 그때까지 포트가 열리지 않았습니다.',
    text_expected:
      '약 {{seconds}}초 안에§1 프로브가 성공하지 않으면 컨테이너가 재시작되는데, 설정으로 보아 시작에는 {{expected}}초가§2 걸립니다.',
  },
  autoscaler: {
    title: '{{container}} 컨테이너에 {{resource}} 요청이 없습니다.',
    text: '{{other}}의 목표 사용량은 {{resource}} 요청의 {{second}}%인데§2, 이 컨테이너에는 요청이 없습니다§1. 파드의 모든 컨테이너에 요청을 설정해야 합니다.',
    title_kind: '{{first}}은(는) 스케일할 수 없습니다.',
    text_kind: '{{object}}의 대상인 {{other}}에는§1 레플리카 수 설정이 없습니다§2.',
    title_version: '{{object}}에 지정한 대상의 apiVersion이 맞지 않습니다.',
    text_version: '`{{first}}`에서§1 대상을 찾지만, {{other}}의 API 버전은 `{{second}}`입니다§2.',
  },
  account: {
    title: '{{object}}이(가) 전용 서비스어카운트를 사용하지 않습니다.',
    text: '파드가 `default`로§1 실행되므로 {{other}}이(가) `{{second}}`에§2 부여한 권한을 쓸 수 없습니다. `serviceAccountName`에 이 이름을 지정한 파드가 없습니다.',
    title_token: '{{object}}이(가) 권한을 쓰는 데 필요한 토큰을 마운트하지 않습니다.',
    text_token:
      '`automountServiceAccountToken: false` 설정§1 때문에 파드에 자격 증명이 없어 {{other}}의 권한을§2 쓸 수 없습니다.',
    title_subject: '{{object}}의 주체(subject)가 맞지 않습니다.',
    text_subject: '`{{first}}`에§1 권한을 부여하지만, {{other}}은(는) `{{second}}` 서비스어카운트로§2 실행됩니다.',
  },
  role: {
    title: '{{object}}의 규칙 중 일부가 효과가 없습니다.',
    text_name: '`{{first}}`을(를)§1 지정했지만, 올바른 리소스 이름은 `{{name}}`입니다.',
    text_group: '규칙의 `apiGroups`는 `{{names}}`인데§1, `{{name}}` 리소스는§2 `{{group}}` 그룹에 속합니다.',
    text_scope:
      '`{{first}}` 리소스는§1 네임스페이스에 속하지 않는데, 롤바인딩은§2 네임스페이스 안에서만 적용됩니다. 클러스터롤(ClusterRole)과 클러스터롤바인딩(ClusterRoleBinding)이 필요합니다.',
    text_verb: '`{{first}}`은(는)§1 없는 동사(verb)입니다. 사용할 수 있는 동사는 `{{names}}`입니다.',
  },
  forbidden: {
    title: '{{name}} 서비스어카운트에는 {{resource}}에 대한 {{verb}} 권한이 없습니다.',
    text: '`{{workload}}`은(는) `{{name}}` 서비스어카운트로§1 실행되는데, 여기에 롤을 부여하는 바인딩이 없습니다.',
    text_role:
      '`{{workload}}`은(는) `{{name}}` 서비스어카운트로§2 실행되는데, {{object}}에§1 이 작업을 허용하는 규칙이 없습니다.',
    text_namespace:
      '`{{workload}}`은(는) `{{name}}` 서비스어카운트로§2 실행되는데, {{object}}은(는) `{{first}}` 네임스페이스에서만§1 적용됩니다.',
  },
};

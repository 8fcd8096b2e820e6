export const fileRules = {
  secretAddress: {
    title: '{{name}}이(가) 시크릿에서 읽는 주소로는 연결할 수 없습니다.',
    text_host: '`{{source}}`의§1 호스트와 일치하는 서비스가 없습니다.',
    text_localhost: '`{{source}}` 값이§1 localhost, 즉 파드 자신을 가리킵니다.',
    text_addressPort: '`{{source}}`에§1 지정한 포트가 해당 서비스에§2 없습니다.',
    text_browser: '`{{source}}` 값은§1 방문자의 브라우저에 전달되지만, 이 이름은 클러스터 안에서만 조회됩니다.',
  },
  image: {
    title: '{{first}} 이미지를 받을 수 없습니다.',
    text: '`{{first}}`은(는)§1 공식 이미지가 아닙니다. 이름이 비슷한 공식 이미지는 `{{name}}`입니다.',
  },
  imageName: {
    title: '{{first}}은(는) 올바른 이미지 이름이 아닙니다.',
    text: '`registry/name:tag` 형식으로§1 태그는 하나만 쓰세요. 각 부분은 비거나 점, 하이픈으로 시작할 수 없습니다.',
    text_placeholder: '`{{part}}`은(는)§1 자리 표시자이며 쿠버네티스는 값을 채워 주지 않습니다. 실제 값으로 바꾸세요.',
    text_scheme: '이미지 이름은§1 URL이 아니므로 `{{part}}`(으)로 시작할 수 없습니다.',
    text_character: '이미지 이름에는§1 "{{part}}"(U+{{code}}) 문자를 쓸 수 없습니다.',
    text_uppercase: '이미지의 리포지터리 이름은§1 소문자여야 합니다. 대문자는 태그에만 쓸 수 있습니다.',
    text_quotes: 'YAML은 둥근 따옴표를§1 이름의 일부로 읽습니다. 양쪽 따옴표를 모두 지우세요.',
  },
  quotes: {
    title: '{{object}}에 둥근 따옴표로 감싼 값이 있습니다.',
    text: 'YAML은 이 둥근 따옴표를§1 값의 일부로 취급합니다. 따옴표를 지우거나 곧은 따옴표를 사용하세요.',
  },
  secretValue: {
    title: '{{object}}의 값이 인코딩되지 않은 것 같습니다.',
    text: '쿠버네티스가 `{{name}}` 값을§1 base64로 디코딩하므로 앱은 깨진 값을 받습니다. 값을 인코딩하거나 `stringData`를 사용하세요.',
    title_newline: '{{object}}의 값이 줄바꿈으로 끝납니다.',
    text_newline:
      '앱이 받는 `{{name}}` 값에§1 줄바꿈이 포함됩니다. `echo -n`으로 인코딩하거나 `stringData`를 사용하세요.',
  },
  duplicate: {
    title: '파일에 {{object}} 정의가 여러 개 있습니다.',
    text: '마지막 정의만§1 실행됩니다.',
  },
  repeatedKey: {
    title: '{{object}}에 "{{name}}" 키가 중복되어 있습니다.',
    text: '마지막 `{{name}}` 키만§1 남고 앞의 키는§2 값과 함께 버려집니다. 하나로 합치세요.',
    text_same: '마지막 `{{name}}` 키만§1 남고 앞의 키는§2 버려집니다. 두 값은 같습니다.',
  },
  unexplained: {
    title: '{{object}}에 보낸 요청이 실패합니다.',
    text: 'Kubeglass가 원인이 되는 필드를 찾지 못했습니다.',
    title_zero: '{{other}}(으)로 가는 요청이 실패합니다.',
    text_zero: '{{object}}이(가) `replicas: 0`입니다.',
    title_call: '{{object}}에서 {{host}}에 연결할 수 없습니다.',
  },
  unreadable: {
    title: '{{path}}의 일부를 읽을 수 없습니다.',
    title_file: '{{path}} 파일을 사용할 수 없습니다.',
  },
  rejected: {
    title: '{{object}} 생성이 거부되었습니다.',
    title_separator: '{{object}}이(가) 생성되지 않았습니다.',
  },
};

export const hints = {
  spelling: '`{{detail}}`의 오타인지 확인하세요. 대소문자도 같아야 합니다.',
  deeper: '`{{name}}` 필드는 한 단계 안쪽인 `{{detail}}` 아래에 있어야 할 것 같습니다.',
  shallower: '`{{name}}` 필드는 더 왼쪽, `{{detail}}` 필드와 같은 단계에 있어야 할 것 같습니다.',
  elsewhere: '여기에는 `{{name}}` 필드를 쓸 수 없습니다. `{{detail}}` 아래에 있어야 할 것 같습니다.',
  unknown: '여기에는 `{{name}}` 필드를 쓸 수 없습니다. 철자와 들여쓰기를 확인하세요.',
  quote: '이 값은 문자열이어야 합니다. 따옴표로 감싸세요.',
  number: '`{{name}}` 값은 따옴표나 단위가 없는 정수여야 합니다.',
  boolean: '`{{name}}` 값은 따옴표가 없는 `true` 또는 `false`여야 합니다.',
  list: '`{{name}}` 값은 목록이어야 합니다. 항목마다 새 줄에서 하이픈과 공백으로 시작하세요.',
  map: '`{{name}}`의 이 자리에는 `key: value` 형식이 필요합니다. 하이픈과 콜론 뒤의 공백을 확인하세요.',
  single:
    '`{{name}}`의 이 자리에는 값 하나만 올 수 있습니다. 들여쓰기를 확인하고, 콜론이나 괄호가 있는 값은 따옴표로 감싸세요.',
  base64: '`{{name}}` 값이 base64가 아닙니다. 값을 인코딩하거나, 시크릿의 평문은 `stringData`에 넣으세요.',
  quantity: '`{{name}}` 값이 올바른 수량이 아닙니다. 크기는 `256Mi`나 `1Gi`, CPU는 `500m`이나 `1`처럼 쓰세요.',
  version: '이 종류에는 `apiVersion: {{detail}}` 버전을 사용하세요. 버전에 따라 필드가 다를 수 있습니다.',
  versionAndSelector:
    '`apiVersion: {{detail}}` 버전을 사용하고, `spec.selector`의 `matchLabels`에 파드의 레이블을 추가하세요.',
  kind: '이 쿠버네티스 버전에는 없는 종류입니다. 제거되었거나 이름이 틀렸습니다.',
  separator:
    '이 줄의 키가 중복되어 kubectl은 나중 값만 사용합니다. 여기서 다른 오브젝트가 시작된다면 윗줄에 `---`를 넣으세요.',
  typographic: 'YAML은 이 둥근 따옴표를 값의 일부로 읽습니다. 따옴표를 지우거나 곧은 따옴표로 바꾸세요.',
  fence: '이 줄은 마크다운 코드 펜스이므로 kubectl이 파일을 거부합니다. 펜스 사이의 YAML만 남기세요.',
  heredoc: '이 줄은 셸 명령이므로 kubectl이 파일을 거부합니다. 히어독(heredoc) 안의 YAML만 남기세요.',
  indented: '전체가 들여쓰기되어 kubectl이 파일을 거부합니다. `apiVersion`이 줄 맨 앞에 오도록 왼쪽으로 옮기세요.',
  array: 'kubectl은 오브젝트의 배열을 거부합니다. `apiVersion: v1`과 `kind: List`를 쓰고 `items` 아래에 넣으세요.',
  dash: '이 줄에 `---` 대신 `{{detail}}` 문자가 있어 kubectl이 파일을 거부합니다. 하이픈 세 개를 입력하세요.',
  syntax: '이 줄과 그 위쪽 줄의 들여쓰기, 콜론, 따옴표를 확인하세요.',
  backend: '`serviceName`과 `servicePort`를 `service: {name: 이름, port: {number: 포트}}` 형식으로 바꾸세요.',
  pathType: '이 경로에 `pathType: Prefix`를 추가하세요. 하위 경로를 제외하려면 `Exact`를 쓰세요.',
  labels: '파드 템플릿에는 `spec.selector`의 레이블이 모두 있어야 합니다.',
  volume: '파드의 `volumes`에 이 이름의 올바른 볼륨이 없습니다.',
  name: '이름에는 영문 소문자, 숫자, 하이픈만 사용하세요.',
  restartPolicy: '파드의 `restartPolicy`를 아래 값 중 하나로 설정하세요.',
  choice: '`{{name}}` 값은 아래 지원되는 값 중 하나여야 합니다. 대소문자도 같아야 합니다.',
  compose: 'Docker Compose 파일입니다. `kompose convert`로 쿠버네티스 매니페스트로 변환하세요.',
  template: 'Helm 템플릿입니다. 차트 폴더를 열거나 `helm template`의 출력을 붙여 넣으세요.',
  notObject: '쿠버네티스 오브젝트가 아닙니다. 들여쓰지 않은 `apiVersion`과 `kind`가 필요합니다.',
  required: '여기에는 `{{name}}` 필드가 필요합니다.',
};

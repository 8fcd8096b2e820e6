import type { actions as english } from '../en/actions.ts';
import type { Translation } from '../translation.ts';

export const actions: Translation<typeof english> = {
  drains: '파드를 축출하고 새 파드의 배치를 막습니다',
  title: '작업',
  load: '부하',
  label: {
    autoscale: '오토스케일링',
    stopAutoscaling: '오토스케일링 중지',
    release: '새 버전 배포',
    restart: '재시작',
    rollBack: '롤백',
    send: '트래픽 보내기',
    more: '부하 늘리기',
    less: '부하 줄이기',
    stop: '트래픽 중지',
    removeNode: '노드 제거',
  },
  about: {
    autoscale: '레플리카 {{min}}~{{max}}개, 목표 CPU 사용률 {{percent}}%',
    stopAutoscaling: '오토스케일러를 삭제하고 파드는 유지합니다',
    release: '이미지를 바꿔 롤아웃을 시작합니다',
    restart: '파드를 새 파드로 교체합니다',
    rollBack: '이전 리비전으로 되돌립니다',
    onDelete: 'OnDelete 전략에서는 파드를 직접 삭제해야 반영됩니다',
    rate_other: '초당 요청 {{rate}}건',
    removeNode: '드레인한 뒤 노드와 머신을 삭제합니다',
    removeDeadNode: '노드와 머신을 삭제합니다',
  },
  why: {
    noReplicas: '레플리카가 0개이면 동작하지 않습니다. 먼저 레플리카를 늘리세요.',
    noRevision: '이전 리비전이 없습니다. 새 버전을 배포하거나 재시작하면 새 리비전이 생깁니다.',
    paused: '롤아웃이 일시 중지되었습니다. 먼저 재개하세요.',
    headless: '헤드리스 서비스에는 요청을 보낼 IP 주소가 없습니다. 클라이언트가 파드에 직접 접속합니다.',
    externalName: 'ExternalName 서비스는 DNS 별칭이므로 요청을 보낼 IP 주소가 없습니다.',
  },
  release: {
    title: '{{name}}의 새 버전 배포',
    text: '새 버전의 이미지를 입력하세요. 롤아웃이 실패하는 모습을 보려면 nginx:oops처럼 없는 태그를 쓰세요.',
    image: '{{name}} 컨테이너의 이미지(현재 {{image}})',
    invalid: 'nginx:1.28처럼 이미지의 이름과 태그를 공백 없이 입력하세요.',
    same: '현재 이미지와 같습니다. 콜론 뒤의 태그를 바꾸세요.',
    run: '배포',
    cancel: '취소',
  },
  notice: {
    autoscaled:
      '{{name}}의 오토스케일러(HPA)를 생성했습니다. 레플리카는 {{min}}~{{max}}개, 목표 CPU 사용률은 {{percent}}%입니다.',
    installedAndAutoscaled:
      'CPU 사용량을 측정할 metrics-server를 설치하고 {{name}}의 오토스케일러(HPA)를 생성했습니다. 레플리카는 {{min}}~{{max}}개, 목표 CPU 사용률은 {{percent}}%입니다.',
    noMetrics: 'metrics-server가 없어 오토스케일러가 CPU 사용량을 측정할 수 없습니다. 강사에게 설치를 요청하세요.',
    noRequest:
      '{{name}}의 모든 컨테이너에 CPU 요청이 있어야 오토스케일러가 동작합니다. 요청을 설정하면 파드가 교체됩니다.',
    overridden: '{{name}}에는 오토스케일러가 있어, 직접 정한 레플리카 수를 오토스케일러가 덮어씁니다.',
    suspended: '레플리카가 0개인 동안 {{name}}의 오토스케일링이 멈춥니다. 재개하려면 레플리카를 늘리세요.',
    nothingToAutoscale: '오토스케일러 없이 실행 중인 디플로이먼트가 없습니다. 먼저 디플로이먼트를 추가하세요.',
    draining: '{{name}}을(를) 드레인하는 중입니다. 파드가 모두 축출되면 제거합니다.',
    removed: '{{name}}을(를) 클러스터에서 제거했습니다.',
  },
};

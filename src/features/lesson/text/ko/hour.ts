import type { hour as english } from '../en/hour.ts';
import type { Translation } from '../../../../app/i18n/translation.ts';

export const hour: Translation<typeof english> = {
  title: '한 시간에 배우는 쿠버네티스',
  about:
    '짧은 레슨 아홉 개에서 온라인 쇼핑몰을 늘리고, 업데이트하고, 서버 장애를 견디게 해 봅니다. Docker만 알면 됩니다.',
  complete: '한 시간 코스를 모두 마쳤습니다',
  canExplain: '이제 **{{what}}** 설명할 수 있습니다.',
  canExplainAll: '이제 다음을 설명할 수 있습니다.',
  explains: {
    'the-house': '컨트롤 플레인과 노드가 무엇을 하는지',
    'first-manifest': '매니페스트에 오브젝트를 어떻게 적는지',
    'say-it-once': '컨트롤러가 의도한 상태를 어떻게 맞추는지',
    'pod-dies': '사라진 파드와 멈춘 컨테이너를 누가 복구하는지',
    'names-stay': '서비스가 파드를 어떻게 찾는지',
    deployment: '중단 없이 어떻게 업데이트하는지',
    'who-goes-where': '파드가 왜 그 노드에 배치되는지',
    'node-dies': '노드에 장애가 나면 무슨 일이 생기는지',
    'nine-steps': '파드를 시작할 때 누가 무엇을 하는지',
  },
  problems: {
    'the-house': '쇼핑몰이 커져서 Docker 서버 한 대가 아니라 여러 대에서 실행됩니다. 이 서버들은 무엇이 관리할까요?',
    'first-manifest': '쇼핑몰에 캐시가 필요합니다. 새로운 것을 추가하려면 클러스터에 그 내용을 적어 보내야 합니다.',
    'say-it-once':
      '쇼핑몰의 매니페스트는 파일에 있지만, 바쁜 날에는 명령으로 클러스터를 바꾸기도 합니다. 둘이 달라지면 어느 쪽을 따를까요?',
    'pod-dies':
      '몇 주 뒤, 쇼핑몰의 파드는 3개가 되었습니다. 사라진 파드는 대체됩니다. 그런데 클러스터는 어떤 파드가 쇼핑몰의 것인지 어떻게 알까요?',
    'names-stay':
      '쇼핑몰의 새 파드는 매번 새 IP 주소를 받습니다. 클러스터의 다른 앱은 어떻게 계속 쇼핑몰을 찾을 수 있을까요?',
    deployment: '쇼핑몰의 새 버전이 나왔습니다. 고객의 요청을 하나도 놓치지 않고 배포해야 합니다.',
    'who-goes-where':
      '쇼핑몰에 검색, 메일 같은 앱이 늘면서 노드가 차고 있습니다. 덩치 큰 매출 보고서 파드는 어디에 들어갈까요?',
    'node-dies': '다시 쇼핑몰입니다. 노드 세 개에 파드가 하나씩 있는데, 오늘 밤 노드 하나의 전원이 꺼집니다.',
    'nine-steps':
      '쇼핑몰은 문제가 생길 때마다 새 파드로 버텼습니다. 파드 하나를 시작할 때 누가 무엇을 하는지 말할 수 있나요?',
  },
  picture: {
    controlPlane: '컨트롤 플레인',
    node: '노드',
    manifest: '매니페스트',
    reconciliation: '조정',
    selfHealing: '자가 치유',
    service: '서비스',
    rollingUpdate: '롤링 업데이트',
    scheduling: '스케줄링',
    nodeFailure: '노드 장애',
    nineSteps: '파드 생성 아홉 단계',
  },
};

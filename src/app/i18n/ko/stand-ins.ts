import type { standIns as english } from '../en/stand-ins.ts';
import type { Translation } from '../translation.ts';

export const standIns: Translation<typeof english> = {
  title: '모의 프로그램',
  runs: '이 파드는 모의 프로그램(stand-in)을 실행합니다.',
  workloadRuns: '이 워크로드의 파드는 모의 프로그램(stand-in)을 실행합니다.',
  meaning:
    '모의 프로그램은 실제 프로그램 대신 실행되며, 동작 설정이나 호출 실패로 오류가 나지 않는 한 200으로 응답합니다. 매니페스트는 시험할 수 있지만 앱의 코드는 시험할 수 없습니다.',
  pull: '이 이미지를 받을 수 없습니다. 이름과 태그를 확인하세요. Kubeglass의 가상 레지스트리에는 비공개 이미지나 로컬 이미지가 없습니다.',
  unknown: 'Kubeglass가 모르는 이미지라 여기서는 실패하지만, 실제 클러스터에서는 정상일 수 있습니다.',
  secret: 'Kubeglass는 시크릿 값을 보관하지 않으므로 여기서만 실패할 수 있습니다. 임시 값으로 바뀐 항목:',
  configMap: '가져온 파일에 컨피그맵의 데이터가 없어 Kubeglass에서만 실패할 수 있습니다. 임시 값으로 바뀐 항목:',
  hidden: '링크에 환경 변수 값이 빠져 있어 실패할 수 있습니다. 임시 값으로 바뀐 항목:',
  unsupported: 'Kubeglass는 이 이미지의 일부만 시뮬레이션하므로 여기서만 실패할 수 있습니다. 로그:',
  external: 'Kubeglass는 클러스터 밖의 실제 서버에 접속하지 못하므로 여기서만 실패할 수 있습니다. 서버:',
  replace: '모의 프로그램 사용',
  use: '실제로 있는 이미지: 모의 프로그램 사용',
  useAll: '이미지 {{number}}개 모두 모의 프로그램 사용',
  more: '다음 이미지도 실패합니다: {{images}}',
  settings: '{{image}}의 모의 프로그램',
  startup: '시작 소요 시간(초)',
  startupHint: '새 컨테이너가 요청을 받기까지 걸리는 시간입니다. 실행 중인 컨테이너는 계속 실행됩니다.',
  invalid: '0부터 {{max}}까지의 정수를 입력하세요.',
  set: '설정',
  turnOff: '모의 프로그램 끄기',
};

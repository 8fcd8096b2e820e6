import type { faults as english } from '../en/faults.ts';
import type { Translation } from '../translation.ts';

export const faults: Translation<typeof english> = {
  'power-off': {
    name: '전원 끄기',
    menu: '전원 끄기',
    done: '{{what}}의 전원을 껐습니다.',
  },
  'power-on': {
    repair: '전원 켜기',
    repairName: '전원 켜기',
    done: '{{what}}의 전원을 켰습니다.',
  },
  shutdown: {
    done: '{{what}}의 정상 종료(graceful shutdown)를 시작했습니다.',
  },
  'add-node': {
    name: '노드 추가',
    done: '{{what}} 노드를 추가했습니다.',
  },
  'write-manifest': {
    done: '{{what}}에 스태틱 파드 매니페스트를 저장했습니다.',
  },
  'remove-manifest': {
    done: '{{what}}에서 스태틱 파드 매니페스트를 삭제했습니다.',
  },
  freeze: {
    name: '동결',
    menu: '{{name}} 동결',
    done: '{{what}}을(를) 동결했습니다.',
  },
  thaw: {
    repair: '{{name}} 동결 해제',
    repairName: '동결 해제',
    done: '{{what}}의 동결을 해제했습니다.',
  },
  crash: {
    name: '강제 종료',
    menu: '{{name}} 강제 종료',
    done: '{{what}}을(를) 강제 종료했습니다.',
  },
  restart: {
    menu: '{{name}} 재시작',
    done: '{{what}}을(를) 재시작했습니다.',
  },
  stop: {
    name: '중지',
    menu: '{{name}} 중지',
    done: '{{what}}을(를) 중지했습니다.',
  },
  start: {
    repair: '{{name}} 시작',
    repairName: '시작',
    done: '{{what}}을(를) 시작했습니다.',
  },
  'set-controllers': {
    done: '실행할 컨트롤러를 변경했습니다.',
  },
  'crash-container': {
    name: '컨테이너 강제 종료',
    menu: '컨테이너 {{name}} 강제 종료',
    done: '{{what}}의 컨테이너를 강제 종료했습니다.',
  },
  'hang-container': {
    name: '컨테이너 응답 멈추기',
    menu: '컨테이너 {{name}} 응답 멈추기',
    done: '{{what}}의 컨테이너가 응답하지 않게 했습니다.',
  },
  'resume-container': {
    repair: '컨테이너 {{name}} 응답 재개',
    repairName: '컨테이너 응답 재개',
    done: '{{what}}의 컨테이너가 다시 응답하게 했습니다.',
  },
  cut: {
    name: '네트워크 링크 끊기',
    menu: 'API 서버와의 링크 끊기',
    menu_all: '모든 링크 끊기',
    done: '{{what}}의 네트워크 링크를 끊었습니다.',
  },
  slow: {
    name: '네트워크 링크 지연',
    menu: '링크 500 ms 지연',
    done: '{{what}}의 네트워크 링크를 지연시켰습니다.',
  },
  heal: {
    repair: '링크 복구',
    repairName: '링크 복구',
    done: '{{what}}의 네트워크 링크를 복구했습니다.',
  },
  drop: {
    done: '전송 중인 메시지를 버렸습니다({{what}}).',
  },
  'fill-disk': {
    name: '디스크 채우기',
    menu: '디스크 채우기',
    repair: '디스크 비우기',
    repairName: '디스크 비우기',
    done: '{{what}}의 디스크 사용량을 변경했습니다.',
  },
  'fill-memory': {
    name: '메모리 채우기',
    menu: '메모리 채우기',
    repair: '메모리 비우기',
    repairName: '메모리 비우기',
    done: '{{what}}의 메모리 사용량을 변경했습니다.',
  },
  'delete-machine': {
    name: '머신 삭제',
    menu: '클라우드에서 머신 삭제',
    done: '{{what}}의 머신을 삭제했습니다.',
  },
  'set-quota': {
    name: '할당량 소진',
    menu: '머신 할당량 소진',
    repair: '머신 할당량 늘리기',
    repairName: '할당량 늘리기',
    done: '클라우드 할당량({{what}})을 변경했습니다.',
  },
  processOn: '{{node}}의 {{process}}',
};

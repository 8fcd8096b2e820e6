import type { stories as english } from '../en/stories.ts';
import type { Translation } from '../../../../app/i18n/translation.ts';

export const stories: Translation<typeof english> = {
  contents: '과정 따라가기',
  session: '과정 따라가기: {{title}}',
  story: '과정 따라가기',
  tell: '과정 따라가기',
  watch: '과정 따라가기',
  ready: {
    birth: 'API 요청부터 컨테이너 실행까지 9단계로 봅니다.',
    loss: '쿠버네티스가 장애를 감지하는 방법과 파드를 바로 대체하지 않는 이유를 봅니다.',
    rollout: '디플로이먼트가 중단 없이 모든 파드를 교체하는 과정을 봅니다.',
    choice: '파드 하나를 위해 노드를 필터링하고 점수를 매기는 과정을 봅니다.',
    request: '사용자의 요청이 서비스를 거쳐 파드에 갔다가 돌아오는 경로를 봅니다.',
    leader: '대기 중인 스케줄러가 Lease로 리더를 이어받는 과정을 봅니다.',
    arrival: '클라우드 제공자가 응답하지 않는 동안 노드가 조인합니다.',
  },
  titles: {
    birth: '파드가 생성되는 과정',
    loss: '노드 장애가 처리되는 과정',
    rollout: '롤링 업데이트 과정',
    request: '요청이 파드에 도달하는 경로',
    choice: '스케줄러가 노드를 고르는 과정',
    leader: '리더 선출 과정',
    arrival: '클라우드 노드가 조인하는 과정',
  },
  predictedRight: '정답입니다: {{choice}}',
  predictedWrong: '예측과 달랐습니다. 내 예측: {{choice}}',
  leave: '따라가기 끝내기',
  returnToLesson: '레슨으로 돌아가기',
  returnToCluster: '클러스터로 돌아가기',
  more: '다른 레슨과 과정 보기',
  loading: '기록을 불러오는 중…',
  noHistory: {
    title: '{{name}}의 기록이 없습니다.',
    text: '처음 메시지가 더 이상 저장되어 있지 않거나, 시뮬레이션 시작 전부터 있던 오브젝트입니다.',
  },
  noRequests: {
    title: '{{name}}이(가) 최근에 응답한 요청이 없습니다.',
    text: '서비스에 트래픽을 보낸 뒤 다시 시도하세요.',
  },
  requestGone: {
    title: '이 요청은 더 이상 저장되어 있지 않습니다.',
    text: '최근 요청만 보관합니다. 더 최근의 요청을 선택하세요.',
  },
  request: '메시지 열기',
  scores: '{{node}} 선택 점수 보기',
  object: '저장된 오브젝트 보기',
  scoresOf: '{{node}}을(를) 고른 과정',
  noScores: '스케줄러는 최근 결정만 보관하므로 이 결정은 남아 있지 않습니다.',
  close: '닫기',
};

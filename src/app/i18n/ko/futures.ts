import type { futures as english } from '../en/futures.ts';
import type { Translation } from '../translation.ts';

export const futures: Translation<typeof english> = {
  about:
    '되감거나 실행을 취소하면 그때까지의 진행이 여기에 남습니다. 현재 분기와 비교하거나 그 분기로 돌아갈 수 있습니다.',
  none: '다른 분기가 없습니다.',
  span: '{{time}}부터 {{span}} 동안 진행',
  named: '{{side}}: {{name}}',
  unchanged: '변경 없음',
  long_other: '{{first}}, 그 밖의 변경 {{count}}개, {{last}}',
  faults: {
    'power-off': '{{name}} 전원 끄기',
    'power-on': '{{name}} 전원 켜기',
    stop: '{{name}} 중지',
    start: '{{name}} 시작',
  },
  did: {
    scale: '{{name}} 레플리카 {{to}}개로 조정',
    image: '{{name}} 이미지 변경({{to}})',
    restart: '{{name}} 재시작',
    rollBack: '{{name}} 롤백',
    autoscale: '{{name}} 오토스케일러 추가',
    expose: '{{name}} 서비스 노출',
    create: '{{name}} 생성',
    delete: '{{name}} 삭제',
    drain: '{{name}} 드레인',
    cordon: '{{name}} 코든(cordon)',
    uncordon: '{{name}} 코든 해제',
    traffic: '{{name}} 부하를 초당 {{to}}건으로 변경',
    apply: '매니페스트 적용',
    'delete-manifest': '매니페스트의 오브젝트 삭제',
    import: '앱 가져오기',
    run: '“{{line}}” 실행',
  },
};

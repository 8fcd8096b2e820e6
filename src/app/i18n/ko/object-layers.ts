import type { objectLayers as english } from '../en/object-layers.ts';
import type { Translation } from '../translation.ts';

export const objectLayers: Translation<typeof english> = {
  more_other: '외 {{count}}개',
  selectors: {
    selects: '셀렉터',
    found: '직전 {{found}}개',
    finds: '일치 {{found}}/{{desired}}',
    findsPods_other: '일치 {{count}}',
    empty: '아직 파드를 선택하는 오브젝트가 없습니다. 디플로이먼트나 서비스를 만드세요.',
  },
  budget: {
    floor_other: 'Ready 파드가 {{count}}개는 있어야 합니다.',
    spare: '여유는 {{allowed}}개입니다.',
    none: '여유가 없습니다.',
    waiting: '하나 더 Ready가 되어야 여유가 생깁니다.',
    below: '지금은 {{ready}}개로 부족합니다.',
    noPods: '셀렉터와 일치하는 파드가 없습니다.',
    refused: '축출 요청 거부됨 (429)',
    empty: 'PodDisruptionBudget이 없으므로 드레인하면 노드의 파드가 한꺼번에 축출됩니다.',
  },
  operator: {
    loop: '오퍼레이터의 컨트롤 루프',
    earlier: '이전: {{verb}}',
    skipped: '요청 없음',
    phase: { observe: '관찰', compare: '비교', act: '실행', wait: '대기' },
    about: {
      observe: '의도한 상태를 읽습니다.',
      compare: '현재 상태를 읽습니다.',
      act: '현재 상태를 바꿉니다.',
      wait: '다음 반복을 기다립니다.',
    },
    owns: '소유',
    ownsNothing: '딸린 오브젝트 없음',
    noObjects: '아직 {{kind}} 없음',
    unread: '{{kind}} 오브젝트를 조회하는 파드 없음',
    empty: '커스텀 리소스가 없습니다. CustomResourceDefinition을 적용해서 새 종류를 추가하세요.',
  },
};

import type { explore as english } from '../en/explore.ts';
import type { Translation } from '../translation.ts';

export const explore: Translation<typeof english> = {
  title: '탐색',
  graph: '오브젝트와 관계',
  allText: '기본 제공 오브젝트 포함',
  everything: '모두 보기',
  filters: '필터',
  namespace: '네임스페이스',
  workloadNamespaces: '내 네임스페이스',
  allNamespaces: '모든 네임스페이스',
  name: '이름',
  labels: '레이블',
  labelsExample: 'app=web,!canary',
  badLabels: '레이블 셀렉터가 올바르지 않습니다. key=value, key!=value, key, !key를 쉼표로 구분해 입력하세요.',
  around: '관련 오브젝트만',
  aroundHint: '먼저 오브젝트를 고르세요.',
  showAll: '모두 다시 보기',
  relations: '관계',
  relation: { owner: '소유', selector: '선택', reference: '참조', binding: '바인딩' },
  kinds: '종류',
  many: '유사 항목 {{count}}개',
  empty: '아직 생성한 오브젝트가 없습니다. 매니페스트를 적용하면 오브젝트와 관계가 표시됩니다.',
  nothingFits: '필터와 일치하는 오브젝트가 없습니다.',
  left_other: '항목 {{count}}개가 표시되지 않았습니다. 필터를 좁혀 보세요.',
};

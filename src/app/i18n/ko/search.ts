import type { search as english } from '../en/search.ts';
import type { Translation } from '../translation.ts';

export const search: Translation<typeof english> = {
  placeholder: '레슨, 용어, 작업, 오브젝트 검색',
  empty:
    '"{{query}}" 검색 결과가 없습니다. 단어 수를 줄이거나 서비스, PVC 같은 용어 또는 파드나 노드 이름으로 검색하세요.',
  glossaryTip: '파드나 PVC처럼 한 단어 또는 약어로 검색하세요.',
  groups: {
    exact: '정확히 일치',
    lesson: '레슨',
    challenge: '도전 과제',
    story: '과정 따라가기',
    term: '용어집',
    preset: '새 클러스터 시작',
    action: '작업',
    object: '오브젝트',
    change: '클러스터 변경',
    fault: '장애',
  },
};

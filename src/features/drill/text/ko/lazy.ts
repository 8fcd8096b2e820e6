import type { Translation } from '../../../../app/i18n/translation.ts';
import type { drillMenu as english } from '../en/lazy.ts';

export const drillMenu: Translation<typeof english> = {
  run: '장애 훈련 실행',
  effect: '모든 노드와 영역의 장애 시험',
  offer: '장애 훈련은 클러스터 복사본에서 노드와 영역의 장애를 하나씩 시험합니다.',
  afterImport: '가져온 뒤 장애 훈련 실행',
};

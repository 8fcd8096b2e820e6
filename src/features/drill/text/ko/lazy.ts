import type { Translation } from '../../../../app/i18n/translation.ts';
import type { drillMenu as english } from '../en/lazy.ts';

export const drillMenu: Translation<typeof english> = {
  run: '장애 훈련 실행',
  effect: '모든 노드와 영역의 장애 시험',
  offer:
    '노드나 영역에 장애가 나면 어떤 서비스가 계속 동작할까요? 장애 훈련은 클러스터 복사본에서 각 장애를 시험합니다.',
  afterImport: '가져온 뒤 장애 훈련 실행',
};

import type { Translation } from '../../../../app/i18n/translation.ts';
import type { roleMenu as english } from '../en/initial.ts';

export const roleMenu: Translation<typeof english> = {
  lesson: '컨트롤 플레인 되어 보기',
  takeOver: '직접 맡기',
  handBack: '역할 돌려주기',
  node: '노드 컨트롤러',
  replicaset: '레플리카셋 컨트롤러',
  scheduler: 'kube-scheduler',
};

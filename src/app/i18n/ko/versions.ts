import type { versions as english } from '../en/versions.ts';
import type { Translation } from '../translation.ts';

export const versions: Translation<typeof english> = {
  label: '쿠버네티스 버전 안내',
  notSimulated: '이 오브젝트의 일부 설정은 시뮬레이션되지 않습니다',
  needs: '{{name}}에는 쿠버네티스 {{version}} 이상이 필요합니다.',
  simulated_other: '이 클러스터가 실행하는 {{version}}에서는 기본적으로 무시되거나 거부됩니다.',
  ingressNginx:
    'ingress-nginx는 2026년 3월에 지원이 종료되었습니다. 새 클러스터에는 Gateway API나 다른 인그레스 컨트롤러를 사용하세요.',
  ipvs: 'IPVS 모드는 쿠버네티스 v1.35부터 사용 중단(deprecated)되었습니다. 새 클러스터에는 nftables를 사용하세요.',
};

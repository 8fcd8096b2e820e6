import type { components as english } from '../en/components.ts';
import type { Translation } from '../translation.ts';

export const components: Translation<typeof english> = {
  'kube-apiserver': {
    role: '모든 컴포넌트가 이곳을 통해 통신합니다',
  },
  'kube-scheduler': {
    short: '스케줄러',
    role: '파드의 노드를 고릅니다',
  },
  'kube-controller-manager': {
    short: '컨트롤러',
    role: '하트비트를 보고 파드를 교체합니다',
  },
  etcd: {
    role: '의도한 상태를 저장합니다',
  },
  'cloud-controller-manager': {
    short: '클라우드 컨트롤러',
    role: '클러스터를 클라우드와 연동합니다',
    shortRole: '클라우드 연동',
  },
  'cluster-autoscaler': {
    short: '노드 오토스케일러',
    role: '노드를 추가하고 제거합니다',
    shortRole: '노드 수 조정',
  },
  kubectl: {
    role: '명령을 보냅니다',
    title: '나',
  },
  kubelet: {
    role: '노드에 할당된 파드를 실행합니다',
  },
  'kube-proxy': {
    role: '서비스 트래픽을 파드로 라우팅합니다',
  },
  runtime: {
    role: '이미지를 받아 컨테이너를 실행합니다',
  },
  registry: {
    short: '레지스트리',
    role: '이미지',
  },
  storage: {
    short: '스토리지',
    role: '디스크',
  },
  cloud: {
    short: '클라우드',
    role: '머신',
  },
  traffic: {
    role: '앱에 요청을 보냅니다',
  },
  'load-balancer': {
    role: '정상인 API 서버로 요청을 전달합니다',
  },
};

import type { textView as english } from '../en/text-view.ts';
import type { Translation } from '../translation.ts';

export const textView: Translation<typeof english> = {
  title: '텍스트로 보기',
  close: '스테이지로 돌아가기',
  unscheduled: '노드가 없는 파드',
  pods: '{{name}}의 파드',
  processes: '{{name}}의 컴포넌트',
  cordoned: '코든 상태',
  comparison: '실제: {{actual}}. 쿠버네티스 판단: {{believed}}.',
  actualOnly: '실제: {{actual}}.',
  node: {
    off: '전원 꺼짐',
    kubelet: '켜져 있지만 kubelet이 동작하지 않음',
    cut: '켜져 있지만 API 서버와 단절됨',
    restarted: '켜져 있고 kubelet의 보고를 기다리는 중',
  },
  nodeBelief: {
    Ready: 'Ready',
    NotReady: 'NotReady',
    Unknown: 'NotReady(Unknown 상태)',
    joining: '등록되지 않음',
  },
  pod: {
    off: '노드 전원이 꺼져 실행되지 않음',
    kubelet: '노드는 켜져 있지만 kubelet이 파드를 관리하거나 상태를 갱신하지 않음',
    cut: '노드는 켜져 있지만 상태를 보고할 수 없음',
    restarted: '노드는 켜져 있지만 아직 상태를 보고하지 않음',
  },
  podBelief: {
    ready: '{{status}}, Ready',
    notReady: '{{status}}, Ready 아님',
  },
  component: {
    off: '머신 전원이 꺼져 실행되지 않음',
    stopped: '중지됨',
    frozen: '동결됨',
    cut: '실행 중이지만 링크가 끊김',
    restarted: '다시 실행 중',
    few: '쿼럼 없이 실행 중',
  },
  componentBelief: {
    leads: 'Lease가 만료되지 않아 여전히 리더임',
    nobody: '리더 없음',
    former: '이전 프로세스가 여전히 리더임',
    before: '마지막으로 저장된 상태',
    other: '{{other}}의 레플리카가 처리 중',
  },
};

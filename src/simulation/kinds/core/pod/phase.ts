import type { Pod } from 'kubernetes-types/core/v1.d.ts';

/**
 * Whether the phase is Succeeded or Failed, which a pod never leaves. Source: kubernetes v1.32 pkg/api/v1/pod/util.go,
 * IsPodPhaseTerminal.
 */
function isTerminalPhase(phase: string | undefined): boolean {
  return phase === 'Succeeded' || phase === 'Failed';
}

/** Source: kubernetes v1.32 pkg/api/v1/pod/util.go, IsPodTerminal. */
export function isTerminal(pod: Pod): boolean {
  return isTerminalPhase(pod.status?.phase);
}

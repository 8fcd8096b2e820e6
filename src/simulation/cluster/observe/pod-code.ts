import { type PodCode, podCodes } from '../../../protocol/records/fleet.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';

interface ContainerStatus {
  readonly state?: {
    readonly waiting?: { readonly reason?: string };
    readonly terminated?: { readonly exitCode?: number };
  };
}

const FAILURES = /BackOff|Err|Invalid/;

/** Encodes a pod's status as one number. It's a coarser version of the STATUS column of `kubectl get pods`. */
export function podCode({ metadata, spec, status }: KubeObject): PodCode {
  if (metadata.deletionTimestamp !== undefined) return podCodes.terminating;
  if (status?.phase === 'Succeeded') return podCodes.succeeded;
  if (status?.phase === 'Failed') return podCodes.failed;
  const containers: readonly ContainerStatus[] = status?.containerStatuses ?? [];
  if (containers.some(isFailing)) return podCodes.failing;
  if (status?.phase === 'Running') return isReady(status.conditions) ? podCodes.ready : podCodes.notReady;
  return spec?.nodeName ? podCodes.creating : podCodes.pending;
}

const isFailing = ({ state }: ContainerStatus): boolean =>
  FAILURES.test(state?.waiting?.reason ?? '') || (state?.terminated?.exitCode ?? 0) !== 0;

const isReady = (conditions: readonly { readonly type: string; readonly status: string }[] = []): boolean =>
  conditions.some(({ type, status }) => type === 'Ready' && status === 'True');

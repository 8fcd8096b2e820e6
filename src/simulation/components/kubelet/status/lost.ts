import type { ContainerStatus, PodStatus } from 'kubernetes-types/core/v1.d.ts';
import type { PodObject } from '../context.ts';
import { isSidecar } from '../runtime/restart.ts';
import { STATUS_UNKNOWN } from './container-statuses.ts';

const MESSAGE = 'The container could not be located when the pod was terminated';

/** Returns a terminated pod's container status. A container whose exit wasn't observed is marked as failed. */
export function lost(status: ContainerStatus): ContainerStatus {
  if (status.state?.terminated) return status;
  const terminated = { reason: STATUS_UNKNOWN, message: MESSAGE, exitCode: 137, startedAt: null, finishedAt: null };
  return { ...status, state: { terminated }, ready: false, started: false } as unknown as ContainerStatus;
}

const hasStarted = ({ state, lastState }: ContainerStatus): boolean =>
  !state?.waiting || lastState?.terminated !== undefined;

/**
 * Applies `lost` to the init containers that were reached, which always includes the first. Source: kubernetes v1.32
 * pkg/kubelet/status/status_manager.go, initializedContainers.
 */
export function withLost(statuses: readonly ContainerStatus[]): ContainerStatus[] {
  const last = Math.max(0, statuses.findLastIndex(hasStarted));
  return statuses.map((status, i) => (i <= last ? lost(status) : status));
}

/** Returns whether the pod got as far as its app containers. Source: as above, hasPodInitialized. */
export function hasInitialized(
  { spec }: PodObject,
  { containerStatuses = [], initContainerStatuses = [] }: PodStatus,
): boolean {
  const final = spec!.initContainers?.at(-1);
  if (final === undefined || containerStatuses.some(hasStarted)) return true;
  const status = initContainerStatuses.at(-1);
  if (isSidecar(final)) return status?.state?.running !== undefined && status.started === true;
  return status?.state?.terminated?.exitCode === 0 || status?.lastState?.terminated?.exitCode === 0;
}

import type { ContainerLimits, ContainerStats, CriError } from '../../contracts/cri.ts';
import { memoryOf, reportContainer } from './reading.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

/** About what runc itself needs to start a process. The real threshold is a few MiB, and depends on its version. */
const RUNC_BYTES = 2 * 1_048_576;

/** Why nothing can start under a memory limit, such as `512m`, which is half a byte. Source: runc v1.1, in behavior. */
export const memoryStartError = ({ options }: Runtime, limitBytes = 0): string | undefined =>
  limitBytes > 0 && limitBytes < RUNC_BYTES && !options.instant && !options.leniency?.ignoresCgroups
    ? 'container init was OOM-killed (memory limit too low?)'
    : undefined;

/** Returns the resource usage of the running containers. */
export function containerStats({ store, kernel, options, nowUs }: Runtime): ContainerStats[] {
  const stats: ContainerStats[] = [];
  for (const record of store.containers.values()) {
    const { status, program, process, files } = record;
    if (!process?.running) continue;
    stats.push({
      containerId: status.id,
      podUid: status.podUid,
      name: status.name,
      memoryBytes: Math.min(memoryOf(record), process.options.memoryLimitBytes || Infinity),
      cpuMillicores: Math.min(program.cpuMillicores, status.cpuLimitMillicores || Infinity),
      // Before revision 6, reading the CPU time changes how it's rounded.
      cpu: options.leniency?.ignoresCgroups ? undefined : { usageUs: kernel.usedUs(process), atUs: nowUs },
      writableLayerBytes: files?.layer.bytes ?? 0,
    });
  }
  return stats;
}

/** OOM-kills all processes of a container that exceeds its memory limit, whichever one used the memory. */
export function enforceMemoryLimits(runtime: Runtime, record: ContainerRecord): void {
  const { status, process, program } = record;
  const grownBytes = memoryOf(record) - program.memoryBytes;
  if (process?.running && grownBytes !== process.grownBytes) reportContainer(runtime, record);
  if (process) runtime.kernel.growMemory(process, grownBytes);
  if (process?.running && status.memoryLimitBytes > 0 && memoryOf(record) > status.memoryLimitBytes)
    runtime.kernel.oomKill(process);
  enforcePodMemoryLimit(runtime, record);
}

/** OOM-kills the largest container if a pod's containers together exceed its pod-level limit. */
export function enforcePodMemoryLimit({ store, kernel }: Runtime, { status }: ContainerRecord): void {
  if (!status.podMemoryLimitBytes) return;
  const running = store.pod(status.podUid).containers.filter(({ process }) => process?.running);
  if (running.reduce((sum, record) => sum + memoryOf(record), 0) <= status.podMemoryLimitBytes) return;
  kernel.oomKill(running.reduce((largest, one) => (memoryOf(one) > memoryOf(largest) ? one : largest)).process!, 'pod');
}

/** Changes the limits of a running container. */
export function updateLimits(runtime: Runtime, id: string, limits: ContainerLimits): CriError | null {
  const record = runtime.store.containers.get(id);
  if (!record) return { error: `failed to find container "${id}": not found`, code: 'NotFound' };
  const apply = (): void => void (record.status = { ...record.status, ...limits });
  if (record.process?.running) runtime.kernel.processors.resize(record.process, runtime.nowUs, apply);
  else apply();
  runtime.emit('CONTAINER_UPDATED_EVENT', record.status, record.sandbox.status);
  return null;
}

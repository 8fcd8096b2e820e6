import type { Kernel } from './kernel.ts';

const MIB = 1_048_576;

/** What the control plane components use. The values approximate an idle kind cluster. */
export const componentUsage: ReadonlyMap<string, readonly [millicores: number, bytes: number]> = new Map([
  ['etcd', [18, 60 * MIB]],
  ['kube-apiserver', [45, 320 * MIB]],
  ['kube-controller-manager', [14, 70 * MIB]],
  ['kube-scheduler', [4, 30 * MIB]],
  ['metrics-server', [3, 25 * MIB]],
]);

/** The memory in use on a machine, as `kubectl top node` and `free` report it. */
export function usedMemoryBytes({ takenBytes, ballastBytes, actor }: Kernel): number {
  let bytes = takenBytes + ballastBytes;
  for (const { component, state } of actor.machine.actors)
    if (state !== 'stopped') bytes += componentUsage.get(component)?.[1] ?? 0;
  return bytes;
}

/** The text of /proc/meminfo. Differs: there is no page cache, so `free` shows all available memory as free. */
export function memoryInfo(kernel: Kernel): string {
  const freeBytes = Math.max(0, kernel.memoryBytes - usedMemoryBytes(kernel));
  const sizes = { MemTotal: kernel.memoryBytes, MemFree: freeBytes, MemAvailable: freeBytes };
  return Object.entries({ ...sizes, Buffers: 0, Cached: 0, SwapTotal: 0, SwapFree: 0 })
    .map(([name, bytes]) => `${`${name}:`.padEnd(16)}${String(Math.floor(bytes / 1_024)).padStart(8)} kB\n`)
    .join('');
}

import type { Socket } from '../../contracts/programs.ts';
import { networkOf } from './network.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

/** Lists the listening sockets in a container's network namespace: its pod's, or the whole host's. */
export function socketsOf({ kernel, store }: Runtime, record: ContainerRecord): readonly Socket[] {
  const network = networkOf(record);
  const sockets: Socket[] = [];
  for (const one of store.containers.values()) {
    if (!one.process?.running || networkOf(one) !== network) continue;
    const program = one === record ? { program: one.program.words?.[0] ?? one.status.image } : {};
    for (const port of one.program.ports) sockets.push({ port, isLocal: false, ...program });
    for (const { ports, isLocal = false } of one.listeners ?? [])
      for (const port of ports) sockets.push({ port, isLocal, ...program });
  }
  if (network === '') for (const port of kernel.host.daemons.keys()) sockets.push({ port, isLocal: false });
  return sockets.sort((a, b) => a.port - b.port);
}

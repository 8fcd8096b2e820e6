import { storeOf } from '../../components/containerd/store.ts';
import type { Actor, Machine } from '../../engine/index.ts';
import { componentUsage, runningKernel } from '../../linux/index.ts';
import type { ProcessLine, World } from '../../userland/shell/world.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { kubeletCommand } from '../configuration/kubelet-unit.ts';
import { pidOf, unitsOf } from './units.ts';

/** The command line of a unit's main process. */
export function commandOf({ component, machine }: Actor): string {
  if (component === 'kubelet') return kubeletCommand(machine).join(' ');
  return /^(containerd|crio|dockerd|cri-dockerd)$/.test(component)
    ? `/usr/bin/${component}`
    : `/usr/local/bin/${component}`;
}

/**
 * What `ps`, `pgrep` and `kill` find on a machine.
 * Differs: `ps` on a node lists systemd, its units and the first process of each container. It has no shims, pause
 * containers or kernel threads. A container's whole usage counts toward its first process, and the usage of systemd,
 * the kubelet, the container runtime and a kube-proxy unit isn't shown.
 */
export function processTable(cluster: ClusterControl, machine: Machine): Pick<World, 'processes' | 'signal'> {
  const units = (): readonly Actor[] => unitsOf(cluster, machine).filter(({ alive }) => alive);
  const containers = () =>
    runningKernel(machine) ? [...storeOf(machine).containers.values()].filter(({ process }) => process?.running) : [];
  return {
    processes() {
      const kernel = runningKernel(machine);
      if (!kernel) return [];
      const usage = (cpuUs: number, memoryBytes: number): ProcessLine['usage'] => ({
        cpuUs,
        memoryBytes,
        memoryPercent: (100 * memoryBytes) / kernel.memoryBytes,
      });
      const unitLine = (actor: Actor): ProcessLine => {
        const startedAtUs = actor.changesAtUs.at(-1)!;
        const known = componentUsage.get(actor.component);
        return {
          pid: pidOf(actor),
          user: 'root',
          command: commandOf(actor),
          startedAtUs,
          isStopped: actor.state === 'frozen',
          usage: known && usage(((cluster.engine.nowUs - startedAtUs) * known[0]) / 1_000, known[1]),
        };
      };
      return [
        { pid: 1, user: 'root', command: '/sbin/init', startedAtUs: kernel.bootedAtUs },
        ...units().map(unitLine),
        ...containers().map(({ process, program, status }) => ({
          pid: process!.pid,
          user: status.user === undefined || status.user === '0' ? 'root' : status.user,
          command: program.words?.join(' ') || process!.options.command,
          startedAtUs: process!.startedAtUs,
          usage: usage(kernel.usedUs(process!), process!.heldBytes),
        })),
      ];
    },
    signal(pid, signal) {
      const unit = units().find((actor) => pidOf(actor) === pid);
      const process = containers().find((record) => record.process!.pid === pid)?.process;
      if (signal === '') return unit !== undefined || process !== undefined;
      if (unit) cluster.supervisor.crash(unit);
      else if (process && /^(KILL|TERM|INT|QUIT)$/.test(signal))
        runningKernel(machine)!.kill(process, signal === 'KILL' ? 'SIGKILL' : 'SIGTERM');
      else return false;
      cluster.onFault?.();
      return true;
    },
  };
}

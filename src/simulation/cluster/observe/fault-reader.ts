import type { LinkRecord, MachineRecord } from '../../../protocol/index.ts';
import { diskOf, runningKernel } from '../../linux/index.ts';
import type { Host } from '../assembly/assembly.ts';
import type { AssembledCluster } from '../assembly/cluster-parts.ts';
import { runtimeOf } from '../assembly/node-programs.ts';

/** Finds the machines and links that have changed since the last look. A record is null if it's gone. */
export class FaultReader {
  private readonly knownMachines = new Map<string, string>();
  private readonly knownLinks = new Map<string, number>();
  private readonly cluster: AssembledCluster;

  constructor(cluster: AssembledCluster) {
    this.cluster = cluster;
  }

  *machines(): Generator<readonly [string, MachineRecord | null]> {
    const { assembly, topology } = this.cluster;
    for (const name of this.knownMachines.keys())
      if (!assembly.hosts.has(name) && this.knownMachines.delete(name)) yield [name, null];
    for (const [name, host] of assembly.hosts) {
      const { powered, zone } = host.machine;
      const filled = filledOf(host);
      const text = `${host.role} ${powered} ${filled.join()}`;
      if (this.knownMachines.get(name) === text) continue;
      this.knownMachines.set(name, text);
      const record: MachineRecord = {
        name,
        role: host.role,
        ...(topology.minikube && host.role === 'control-plane' && { isAlsoWorker: true }),
        zone,
        powered,
        ...runtimeField(host),
        ...(filled.length > 0 ? { filled } : {}),
      };
      yield [name, record];
    }
  }

  *links(): Generator<readonly [string, LinkRecord | null]> {
    const gone = new Set(this.knownLinks.keys());
    for (const { a, b, cut, extraUs } of this.cluster.engine.network.linkFaults) {
      const key = `${a}|${b}|${cut ? 'cut' : 'slow'}`;
      gone.delete(key);
      if (this.knownLinks.get(key) === extraUs) continue;
      this.knownLinks.set(key, extraUs);
      yield [key, { a, b, cut, extraUs }];
    }
    for (const key of gone) {
      this.knownLinks.delete(key);
      yield [key, null];
    }
  }
}

function filledOf({ machine, role }: Host): ('disk' | 'memory')[] {
  const filled: ('disk' | 'memory')[] = [];
  if (role === 'outside') return filled;
  if (diskOf(machine).ballastBytes > 0) filled.push('disk');
  if ((runningKernel(machine)?.ballastBytes ?? 0) > 0) filled.push('memory');
  return filled;
}

function runtimeField(host: Host): Pick<MachineRecord, 'runtime'> {
  const component = runtimeOf(host)?.component;
  return component === 'crio' || component === 'dockerd' ? { runtime: component } : {};
}

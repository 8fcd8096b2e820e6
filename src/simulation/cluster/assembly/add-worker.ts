import type { MachineControl } from './cluster-parts.ts';

/** Adds a copy of the topology's first node to the zone that has the fewest workers, and powers it on. */
export function addWorker(cluster: MachineControl, name: string): void {
  const { assembly, topology } = cluster;
  const workers = [...assembly.hosts.values()].filter(({ role }) => role === 'worker');
  const countIn = (zone: string): number => workers.filter(({ machine }) => machine.zone === zone).length;
  // The topology's zones are used, so that a zone whose workers were all removed still counts.
  const zone = topology.nodes
    .map((node) => node.zone)
    .reduce((best, other) => (countIn(other) < countIn(best) ? other : best));
  cluster.join({ ...topology.nodes[0], name, zone });
}

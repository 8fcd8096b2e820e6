import type { MachineControl } from './cluster-parts.ts';

/** Switches one more machine on, like the first of the topology, in the zone that has the fewest. */
export function addWorker(cluster: MachineControl, name: string): void {
  const { assembly, topology } = cluster;
  const workers = [...assembly.hosts.values()].filter(({ role }) => role === 'worker');
  const countIn = (zone: string): number => workers.filter(({ machine }) => machine.zone === zone).length;
  // Also one whose machines are all gone.
  const zone = topology.nodes
    .map((node) => node.zone)
    .reduce((best, other) => (countIn(other) < countIn(best) ? other : best));
  cluster.join({ ...topology.nodes[0], name, zone });
}

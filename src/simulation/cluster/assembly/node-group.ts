import { autoscaledNodes } from '../../../protocol/scenarios/topology.ts';
import { NodeGroup } from '../../outside/cloud/node-group.ts';
import { addWorker } from './add-worker.ts';
import type { MachineControl } from './cluster-parts.ts';
import { removeWorker } from './remove-worker.ts';

/**
 * Lets the cloud provider add and remove workers for the autoscaler. Nodes that differ from the topology's first node
 * aren't in the group.
 */
export function connectNodeGroup(cluster: MachineControl): void {
  const { assembly, engine, topology } = cluster;
  const grouped = new Set(autoscaledNodes(topology.nodes));
  const others = new Set(topology.nodes.filter((node) => !grouped.has(node)).map(({ name }) => name));
  assembly.provider!.group = new NodeGroup(engine, {
    machines: () =>
      [...assembly.hosts.values()]
        .filter(({ role, machine }) => role === 'worker' && !others.has(machine.name))
        .map(({ machine }) => machine.name),
    refuse: () => assembly.provider!.refuseMachine(),
    make(name) {
      addWorker(cluster, name);
      cluster.onFault?.();
    },
    takeBack: (name) => removeWorker(cluster, name),
  });
}

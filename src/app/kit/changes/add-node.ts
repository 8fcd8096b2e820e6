import { usesKubeadm } from '../../../protocol/index.ts';
import { freeName } from '../../state/commands/free-name.ts';
import { store } from '../../state/index.ts';
import { actionsOf } from '../../state/queries/actions.ts';
import { ownsCluster, type Step } from './steps.ts';

/** Whether a node would join by itself, and none is about to. */
export function canAddNode(): boolean {
  const { topology, world } = store();
  const isJoining = actionsOf(world).some(({ kind, result }) => kind === 'add-node' && !result);
  return ownsCluster() && !isJoining && !topology.getState()?.autoscaler && !usesKubeadm(topology.getState());
}

/** Adds a machine that joins the cluster automatically. It's a copy of `peer`, a node that the cluster started with. */
export function addNodeStep(peer?: string): Step {
  const target = freeName(new Set(store().world.tables.machines.keys()), 'node', 1);
  const line = `fault add-node ${target}${peer ? ` peer=${peer}` : ''}`;
  return { command: { type: 'fault', fault: 'add-node', target, ...(peer && { peer }) }, line };
}

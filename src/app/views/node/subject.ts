import { isWorker, type MarkRecord } from '../../../protocol/index.ts';
import { isNodeLost, nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

/** The machines that have a kubelet. A control plane machine may run without one. */
export const nodeNames = ({ machinesByRole, tables }: World): string[] => [
  ...new Set([
    ...machinesByRole.keys('control-plane').filter((name) => tables.actors.has(`${name}/kubelet`)),
    ...machinesByRole.keys('worker'),
  ]),
];

/** The machine that a name such as `node-1`, `nodes/node-1` or `node-1/kubelet` stands for, even before it joins. */
export function machineNamed(world: World, name: string | undefined): string | undefined {
  const machine = world.get('machines', name?.replace(/^nodes?\//, '').split('/')[0] ?? '');
  return machine?.role === 'outside' ? undefined : machine?.name;
}

/** On a tie, a bare cluster starts with its control plane, and any other with a worker. */
function urgencyOf({ world, topology }: Snapshot, name: string): number {
  const view = nodeHealthOf(world.object(`nodes/${name}`));
  if (isNodeLost(world.get('machines', name), view) || view.pressures.length > 0) return Infinity;
  const isIdle = !topology?.bare && !isWorker(world.get('machines', name));
  return isIdle ? -1 : world.podsByNode.keys(name).length;
}

/** The machine that the user last named in a command or a fault, or joined with kubeadm. */
function lastTarget({ marks, atUs, topology }: Snapshot, names: readonly string[]): string | undefined {
  const all = new Set(names);
  const nameIn = ({ about, method }: MarkRecord) =>
    `${about} ${method}`.split(/[\s/]+/).findLast((word) => all.has(word));
  const joins = (topology?.bare ? names : []).flatMap((name) =>
    marks.about(`nodes/${name}`).filter((mark) => mark.method === 'kubelet.node-registered' && mark.atUs <= atUs),
  );
  const last = [...marks.actsUntil(atUs), ...joins].sort((a, b) => a.atUs - b.atUs).findLast(nameIn);
  return last && nameIn(last);
}

/**
 * Chooses a node: that of a pod among the subjects, or else one of the subjects' machines or of all. Among several, it
 * takes the one that the user last acted on, then the `previous` choice unless that is empty, then one in trouble, then
 * the busiest.
 */
export function chooseNode(snapshot: Snapshot, previous?: string): string | undefined {
  const { world, subjects } = snapshot;
  const all = nodeNames(world);
  const isNode = (name: string | undefined): name is string => all.includes(name ?? '');
  const ofPods = subjects.filter((key) => key.startsWith('pods/')).map((key) => nodeNameOf(world.object(key)!));
  const named = [ofPods, subjects.map((key) => machineNamed(world, key)), all]
    .map((names) => [...new Set(names)].filter(isNode))
    .find(({ length }) => length > 0);
  if (!named) return undefined;
  const best = named.reduce((one, name) => (urgencyOf(snapshot, name) > urgencyOf(snapshot, one) ? name : one));
  const stays = named.some((name) => name === previous && urgencyOf(snapshot, name) > 0);
  return lastTarget(snapshot, named) ?? (stays ? previous : best);
}

import { isReady } from '../../../read-cluster/objects.ts';
import { store, wordsOf } from '../../state/index.ts';
import { isPowered } from '../gestures/actions.ts';
import { kubectlStep, notify, ownsCluster, runSteps } from './steps.ts';

export const drainLine = (node: string): string => `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`;

/** A storm's faults are planned for the machines that it starts with. */
export function canRemoveNode(name: string): boolean {
  const { world, largeCluster, topology } = store();
  return (
    ownsCluster() &&
    !largeCluster.exists &&
    !topology.getState()?.storm &&
    world.get('machines', name)?.role === 'worker'
  );
}

/** Whether the node can stop its pods. Otherwise a drain would wait for them in vain. */
export function canDrain(name: string): boolean {
  const node = store().world.object(`nodes/${name}`);
  return node !== undefined && isReady(node) && isPowered(name);
}

/** Drains a node, deletes its Node object and removes its machine, as one undo step. A failed drain stops it. */
export async function removeNode(name: string): Promise<void> {
  const { world, notices } = store();
  const drain = canDrain(name) ? [`${drainLine(name)} --timeout=2m`] : [];
  const lines = world.object(`nodes/${name}`) ? [...drain, `kubectl delete node ${name}`] : [];
  const command = { type: 'fault', fault: 'delete-machine', target: name } as const;
  const progress = drain.map((code) => notify('draining', { name }, { code, stays: true }));
  const isRemoved = await runSteps([...lines.map(kubectlStep), { command, line: wordsOf(command) }], true);
  for (const id of progress) notices.getState().dismiss(id);
  if (isRemoved) notify('removed', { name });
}

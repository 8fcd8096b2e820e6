import { isOwnPod } from '../../../read-cluster/pods.ts';
import { store, type Target } from '../../state/index.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { componentOf } from '../components/index.ts';
import type { FaultSubject } from './fault.ts';

/** Lists stop at this many machines. In a large cluster, drag a fault onto any of the others. */
const MAX_MACHINES = 200;

/** What can break in a selected or pointed-at target. Empty if nothing can, as for the image registry. */
export function faultSubjectAt({ kind, key }: Target): FaultSubject {
  const { world } = store();
  if (kind === 'object') {
    const { resource, name } = splitObjectKey(key);
    const machine = resource === 'nodes' && world.get('machines', name);
    const pod = resource === 'pods' && world.object(key);
    return machine ? { machine } : pod ? { pod } : {};
  }
  const process = world.get('actors', key);
  // A machine's kernel is an actor, but not a process.
  if (!process || process.component === 'linux') return {};
  if (/^(users|outside)\//.test(key) && componentOf(process.component)?.unbreakable !== false) return {};
  const machine = world.get('machines', process.machine);
  return machine?.role === 'etcd' ? { process, machine } : { process };
}

/** Everything that can break: machines, then processes, then the user's pods, then system pods. */
export function allFaultSubjects(): readonly FaultSubject[] {
  const { machines, actors, objects, links } = store().world.tables;
  const withFaultyLink = new Set([...links.values()].flatMap(({ a, b }) => [a, b]));
  return [
    ...[...machines.values()]
      .filter(({ role }) => role !== 'outside')
      .filter(({ name }, index) => index < MAX_MACHINES || withFaultyLink.has(name))
      .map((machine) => ({ machine })),
    ...[...actors.keys()].map((key) => faultSubjectAt({ kind: 'actor', key })),
    ...[...objects.values()]
      .filter(({ resource }) => resource === 'pods')
      .sort((a, b) => Number(isOwnPod(b)) - Number(isOwnPod(a)))
      .map((pod) => ({ pod })),
  ];
}

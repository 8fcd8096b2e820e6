import type { FaultType } from '../../../protocol/index.ts';
import { hasPower } from '../../../read-cluster/nodes.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { faultsFor } from '../faults/index.ts';
import type { ViewName } from '../../../protocol/teaching/views.ts';
import { dataViewOf, namespaceFlag, navigate, store, type InspectorTab, type Target } from '../../state/index.ts';

/** Runs a fault. Only an error gets a notice, because the stage shows the effect. */
export function fault(
  type: FaultType,
  target: string,
  extra: { readonly peer?: string; readonly extraMs?: number; readonly percent?: number } = {},
): void {
  const words = [`fault ${type} ${target}`, ...Object.entries(extra).map(([name, value]) => `${name}=${value}`)];
  void store().actAndNotify({ type: 'fault', fault: type, target, ...extra }, words.join(' '), true);
}

/** Runs the same fault on several machines at once. */
export function strikeAll(type: FaultType, names: readonly string[]): void {
  const [target] = names;
  if (names.length === 1 && target !== undefined) return fault(type, target);
  void store().actAndNotify({ type: 'fault', fault: type, target: names }, `fault ${type} ${names.join(',')}`, true);
}

export function kubectl(line: string): void {
  void store().actAndNotify({ type: 'kubectl', line }, line);
}

/** Runs `kubectl delete` on an object by its key. It doesn't wait, because the stage shows the progress. */
export function deleteObject(key: string, now = false): void {
  const { resource, namespace, name } = splitObjectKey(key);
  const words = [
    'kubectl delete',
    resource.replace(/s$/, ''),
    name + namespaceFlag(namespace),
    now ? '--now' : '',
    '--wait=false',
  ];
  kubectl(words.filter(Boolean).join(' '));
}

export const isPowered = (machine: string): boolean => hasPower(store().world, machine);

export function togglePower(machine: string): void {
  fault(isPowered(machine) ? 'power-off' : 'power-on', machine);
}

/** The fault that pulls a process out or puts it back. Undefined if the target is no process that the user may switch. */
export function processSwitch(target: Target): 'stop' | 'start' | undefined {
  if (target.kind !== 'actor') return undefined;
  if (faultsFor('stop', target).length > 0) return 'stop';
  return faultsFor('repair', target).some((repair) => repair.fault === 'start') ? 'start' : undefined;
}

/** The name of a target's machine, if the target is a Node. A Node has the same name as its machine. */
export function machineOf(target: Target): string | undefined {
  if (target.kind !== 'object') return undefined;
  const { resource, name } = splitObjectKey(target.key);
  return resource === 'nodes' && store().world.get('machines', name) ? name : undefined;
}

/** Opens a target in the inspector, on the `inside` view if it has internal state to show. */
export function inspect(target: Target): void {
  const { world } = store();
  const machine = machineOf(target);
  const processes = machine === undefined ? [target.key] : world.actorsByMachine.keys(machine);
  const hasInside = processes.some((key) => world.get('actors', key)?.inspection != null);
  open(target, hasInside ? 'inside' : undefined);
}

/** The closer look that shows the inside of a target, if there is one. */
export function closerLookOf({ kind, key }: Target): ViewName | undefined {
  if (store().world.isConcealed) return undefined;
  if (kind === 'object') return key.startsWith('pods/') ? 'pod' : key.startsWith('nodes/') ? 'node' : dataViewOf(key);
  if (key === 'outside/storage') return 'storage';
  if (/\/(kube-apiserver|etcd)$/.test(key)) return 'control-plane';
  return /\/(kubelet|containerd|crio|dockerd)$/.test(key) ? 'node' : undefined;
}

/** Opens a target in the inspector, and in its closer look if it has one. */
export function lookCloser(target: Target): void {
  const name = closerLookOf(target);
  inspect(target);
  if (name) navigate({ view: name, subject: target.key });
}

/** Opens a target in the inspector, on its overview. */
export const explain = (target: Target): void => open(target, 'overview');

const open = (target: Target, view: InspectorTab | undefined): void =>
  store().selection.getState().select(target, view);

import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { store, type Target } from '../../state/index.ts';
import { commandText, faultsFor, type FaultAction } from './index.ts';

/** What a fault's target can name: a node, a process, a control plane component, a container or the cloud's quota. */
function targetsNamed(name: string): Target[] {
  if (name === 'machines') return [{ kind: 'actor', key: 'outside/cloud' }];
  const onControlPlanes = store()
    .world.machinesByRole.keys('control-plane')
    .map((machine) => `${machine}/${name}`);
  const actors = [name, `${name}/etcd`, `outside/${name}`, ...onControlPlanes].map((key): Target => ({
    kind: 'actor',
    key,
  }));
  const pod = name.split('/', 2).join('/');
  return [{ kind: 'object', key: `nodes/${name}` }, { kind: 'object', key: `pods/${pod}` }, ...actors];
}

/** The repairs for what was broken on purpose and still is, the latest first. */
export function openRepairs(): readonly FaultAction[] {
  const { playback, world } = store();
  const faults = playback.getState().bookmarks.filter(({ key }) => key === 'fault');
  const names = new Set(faults.toReversed().flatMap(({ about }) => about.split(',')));
  const repairs = [...names]
    .flatMap(targetsNamed)
    .flatMap((target) => faultsFor('repair', target))
    // Nothing else helps a machine that has no power.
    .filter(({ fault, target }) => fault === 'power-on' || !isPoweredOff(world, target.split('/')[0]!));
  return [...new Map(repairs.map((repair) => [commandText(repair), repair])).values()];
}

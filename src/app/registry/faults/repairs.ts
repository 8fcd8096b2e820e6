import { store, type Target } from '../../state/index.ts';
import { commandText, faultsFor, type FaultAction } from './index.ts';

/** What a fault's target can name: a node, a process, or a component of the control plane. */
function targetsNamed(name: string): Target[] {
  const onControlPlanes = store()
    .world.machinesByRole.keys('control-plane')
    .map((machine) => `${machine}/${name}`);
  const actors = [name, `${name}/etcd`, `outside/${name}`, ...onControlPlanes].map((key): Target => ({
    kind: 'actor',
    key,
  }));
  return [{ kind: 'object', key: `nodes/${name}` }, ...actors];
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
    .filter(
      ({ fault, target }) => fault === 'power-on' || world.get('machines', target.split('/')[0]!)?.powered !== false,
    );
  return [...new Map(repairs.map((repair) => [commandText(repair), repair])).values()];
}

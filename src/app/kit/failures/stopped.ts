import { useShallow } from 'zustand/react/shallow';
import { useStore } from 'zustand';
import type { ActorRecord } from '../../../protocol/index.ts';
import { hasPower } from '../../../read-cluster/nodes.ts';
import { type Store, useAppStore, viewUs } from '../../state/index.ts';

/** A process that was stopped on purpose, and the virtual time of that. */
export interface StoppedProcess extends Pick<ActorRecord, 'id' | 'component' | 'machine'> {
  readonly sinceUs: number;
}

/** A fault's target can also be a control plane component's name alone. */
const actorNamed = ({ world }: Store, name: string): ActorRecord | undefined =>
  world.get('actors', name) ?? world.get('actors', `${world.machinesByRole.keys('control-plane')[0]}/${name}`);

/** The processes that the `stop` fault keeps down at the time being viewed, the earliest first. */
export function stoppedProcesses(store: Store): StoppedProcess[] {
  const { marks, world, playback } = store;
  const stopped = new Map<string, StoppedProcess>();
  for (const { kind, method, about, atUs } of world.isConcealed ? [] : marks.actsUntil(viewUs(playback.getState()))) {
    if (kind !== 'fault' || !/^(stop|start|restart)$/.test(method)) continue;
    // A component whose job the user has taken over isn't missing.
    if (store.session.file.commands.some((one) => one.atUs === atUs && 'takeOver' in one.command)) continue;
    for (const actor of about.split(',').flatMap((name) => actorNamed(store, name) ?? [])) {
      const { id, component, machine, state, restart } = actor;
      const isDown = state === 'stopped' && !restart && hasPower(world, machine);
      stopped.delete(id);
      if (method === 'stop' && isDown) stopped.set(id, { id, component, machine, sinceUs: atUs });
    }
  }
  return [...stopped.values()];
}

/** The actor IDs of `stoppedProcesses`. */
export function useStoppedIds(): readonly string[] {
  const store = useAppStore();
  return useStore(
    store.playback,
    useShallow(() => stoppedProcesses(store).map(({ id }) => id)),
  );
}

/** The shortest name that tells a process from the others: `etcd`, `etcd-2` or `kubelet (node-1)`. */
export function processName(id: string): string {
  const [machine = '', component = ''] = id.split('/');
  if (machine.startsWith(`${component}-`)) return machine;
  return machine === 'control-plane' || machine === 'outside' ? component : `${component} (${machine})`;
}

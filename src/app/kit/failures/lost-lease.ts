import { useStore } from 'zustand';
import type { ActorRecord } from '../../../protocol/index.ts';
import { type Marks, useAppStore } from '../../state/index.ts';

/** A process exits within this time of losing its Lease. */
const EXIT_US = 1_000_000;

/** Whether a process is down only because it couldn't renew its leader Lease. It exited on purpose, and will restart. */
export function hasLostLease(actor: ActorRecord | undefined, marks: Marks): boolean {
  if (!actor?.restart) return false;
  const { id, component, restart } = actor;
  return marks
    .between(restart.fromUs - EXIT_US, restart.fromUs)
    .some((mark) => mark.actor === id && mark.method === `${component}.lost-lease`);
}

export function useHasLostLease(id: string): boolean {
  const { world, marks, playback } = useAppStore();
  const actor = useStore(world.cell('actors', id), (record) => (record?.restart ? record : undefined));
  // The mark may arrive after the record.
  return useStore(playback, () => hasLostLease(actor, marks));
}

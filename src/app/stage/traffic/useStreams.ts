import { useStore } from 'zustand';
import type { TrafficStreamInspection } from '../../../protocol/index.ts';
import { useAppStore } from '../../state/index.ts';
import { streamsIn } from '../../state/queries/traffic.ts';

/** The users' streams that the namespace filter shows, with their latest counts. */
export function useStreams(): readonly TrafficStreamInspection[] {
  const { world } = useAppStore();
  useStore(world.cell('actors', 'users/traffic'));
  return streamsIn(world);
}

import { useStore } from 'zustand';
import type { ObjectRecord } from '../../protocol/index.ts';
import { useAppStore } from '../state/index.ts';
import { earlierVersion } from '../state/queries/earlier.ts';

/** An object as it was before the events that a lesson's step explains, if they changed it. */
export function useEarlier(key: string): ObjectRecord | undefined {
  const { world, highlight } = useAppStore();
  const fromUs = useStore(highlight, (state) => state.explainsFromUs);
  return earlierVersion(world, key, fromUs);
}

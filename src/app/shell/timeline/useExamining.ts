import { useStore } from 'zustand';
import { isPast, store } from '../../state/index.ts';

/** Whether the controls for looking at single moments are useful: while paused, in the past, or with the lanes open. */
export function useExamining(): boolean {
  const hasLanes = useStore(store().settings, ({ instruments }) => instruments);
  return useStore(store().playback, (state) => (state.ready && state.clock.paused) || isPast(state)) || hasLanes;
}

import { useContext, useEffect, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { useAppStore } from '../../state/index.ts';
import { LayersContext } from '../layers/layers.ts';

const REDUCED = '(prefers-reduced-motion: reduce)';

function onMotionChange(listener: () => void): () => void {
  const query = matchMedia(REDUCED);
  query.addEventListener('change', listener);
  return () => query.removeEventListener('change', listener);
}

/** Whether the app's or the system's settings ask for reduced motion. */
export function useIsStill(): boolean {
  const isChosen = useStore(useAppStore().settings, ({ motion }) => motion === 'reduced');
  return useSyncExternalStore(onMotionChange, () => matchMedia(REDUCED).matches) || isChosen;
}

/** Whether the Messages layer is on. The instruments include it. */
export function useShowsAllMessages(): boolean {
  const instruments = useStore(useAppStore().settings, (settings) => settings.instruments);
  return useContext(LayersContext).messages === true || instruments;
}

/** Tells the clock what the Cluster view draws in motion, for as long as it's open. */
export function useDrawn(): void {
  const store = useAppStore();
  const [trips, messages] = [!useIsStill(), useShowsAllMessages()];
  useEffect(() => {
    store.motion.draw({ trips, messages });
    return () => store.motion.draw();
  }, [store, trips, messages]);
}

import { useStore } from 'zustand';
import type { Store } from '../store.ts';

/** Whether the store still waits for its cluster. Until then, nothing may say that the cluster is empty. */
export const useIsLoading = ({ playback }: Store): boolean =>
  useStore(playback, ({ ready, loading }) => !ready || loading !== null);

import { useStore } from 'zustand';
import { mayChange, store } from '../page.ts';

/** Whether the teacher's controls are off, because a student is viewing the class's shared cluster. */
export const useLocked = (): boolean => useStore(store().playback, ({ isLocked }) => isLocked);

export const useMayChange = (key: string): boolean => useStore(store().playback, () => mayChange(key));

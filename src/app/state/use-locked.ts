import { useStore } from 'zustand';
import { store } from './page.ts';

/** Whether the teacher's controls are off, because a student is viewing the class's shared cluster. */
export const useLocked = (): boolean => useStore(store().playback, ({ isLocked }) => isLocked);

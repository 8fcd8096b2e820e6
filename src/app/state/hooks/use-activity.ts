import { useStore } from 'zustand';
import type { Activity } from '../activities/activity.ts';
import { store } from '../page.ts';

/** What the user is doing. */
export const useCurrentActivity = (): Activity => useStore(store().activity.state);

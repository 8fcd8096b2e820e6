import { useStore } from 'zustand';
import { store } from '../page.ts';

/** Whether an unsolved challenge limits what the page shows and offers. */
export const useConcealed = (): boolean => useStore(store().concealment.isOn);

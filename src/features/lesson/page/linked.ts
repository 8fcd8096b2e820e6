import { createStore } from 'zustand/vanilla';

/** A lesson that a link requested and that hasn't started yet. */
export const linked = createStore<{ readonly lesson: string | null }>()(() => ({ lesson: null }));

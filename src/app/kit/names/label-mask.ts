import { createStore } from 'zustand/vanilla';

/** Replaces private parts of a name before it's shortened, because nothing can recognize them afterward. */
export const labelMask = createStore<{ readonly mask?: ((name: string) => string) | undefined }>()(() => ({}));

export const masked = (name: string): string => labelMask.getState().mask?.(name) ?? name;

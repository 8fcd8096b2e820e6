import { useEffectEvent, useLayoutEffect } from 'react';
import { createStore } from 'zustand/vanilla';

/** The functions that close the open dialogs, the topmost last. */
export const openDialogs = createStore<readonly (() => void)[]>()(() => []);

/** Lists a dialog in `openDialogs` while it's open, so that the browser's Back button can close it. */
export function useListedDialog(isOpen: boolean, onClose: () => void): void {
  const closeLatest = useEffectEvent(onClose);
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const close = (): void => closeLatest();
    openDialogs.setState((all) => [...all, close], true);
    return () => openDialogs.setState((all) => all.filter((other) => other !== close), true);
  }, [isOpen]);
}

// What lies over the page, so that the browser's Back button can close it.
import { useEffectEvent, useLayoutEffect, useState, type Ref } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';

/** The functions that close what is open, the topmost last. */
export type Overlays = StoreApi<readonly (() => void)[]>;

export const openDialogs: Overlays = createStore<readonly (() => void)[]>()(() => []);

/** Menus, dropdown lists, definitions and a phone's bars. */
export const openMenus: Overlays = createStore<readonly (() => void)[]>()(() => []);

/** Lists an overlay while it's open. */
export function useOverlay(overlays: Overlays, isOpen: boolean, onClose: () => void): void {
  const closeLatest = useEffectEvent(onClose);
  useLayoutEffect(() => {
    if (!isOpen) return undefined;
    const close = (): void => closeLatest();
    overlays.setState((all) => [...all, close], true);
    return () => overlays.setState((all) => all.filter((other) => other !== close), true);
  }, [overlays, isOpen]);
}

/** What a menu or select takes over from the button that stood in for it. `ref` is for its trigger. */
export interface Handover {
  readonly defaultOpen?: boolean;
  readonly ref?: Ref<HTMLButtonElement>;
}

/** The props for the root of a Radix menu, select or popover that is listed in `openMenus`. */
export function useMenuState(defaultOpen = false) {
  const [open, onOpenChange] = useState(defaultOpen);
  useOverlay(openMenus, open, () => onOpenChange(false));
  return { open, onOpenChange };
}

/** Closes the overlays above the first `kept`, as their own controls would. */
export function closeOverlays(overlays: Overlays, kept = 0): void {
  for (const close of overlays.getState().slice(kept).reverse()) close();
}

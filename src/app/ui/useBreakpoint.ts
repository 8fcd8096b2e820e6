import { useCallback, useSyncExternalStore } from 'react';
import { breakpoints } from './breakpoints.ts';

export function useBreakpoint(name: keyof typeof breakpoints): boolean {
  const subscribe = useCallback(
    (listener: () => void) => {
      const list = matchMedia(breakpoints[name]);
      list.addEventListener('change', listener);
      return () => list.removeEventListener('change', listener);
    },
    [name],
  );
  return useSyncExternalStore(subscribe, () => matchMedia(breakpoints[name]).matches);
}

/** Whether the window is a phone's, held either way. */
export function useIsHandheld(): boolean {
  const [isPhone, isShort, isTouch] = [useBreakpoint('phone'), useBreakpoint('short'), useBreakpoint('touch')];
  return isPhone || (isShort && isTouch);
}

import { useInsertionEffect } from 'react';

/**
 * Puts a class on the page's root element while `isOn`, before anything is measured. It lets a component style another
 * part of the page. A `:has()` above the stage would do the same, but restyles the page whenever any element changes.
 */
export function usePageClass(name: string, isOn = true): void {
  useInsertionEffect(() => {
    if (!isOn) return undefined;
    const { classList } = document.documentElement;
    classList.add(name);
    return () => classList.remove(name);
  }, [name, isOn]);
}

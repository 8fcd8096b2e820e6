import { useEffect, useRef, type ReactNode } from 'react';
import { afterResize } from '../../ui/watch-size.ts';

/**
 * The notes under the screen. The drawer grows by their height, so that the output keeps its rows. It stays that tall
 * while this tab is shown, or the stage would resize with every command.
 */
export function Notes({ isActive, children }: { readonly isActive: boolean; readonly children: ReactNode }) {
  const notes = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = notes.current!;
    const drawer = element.closest<HTMLElement>('.drawer');
    if (!isActive || !drawer) return undefined;
    let tallestPx = 0;
    const stop = afterResize(element, () => {
      tallestPx = Math.max(tallestPx, element.offsetHeight);
      drawer.style.setProperty('--notes-height', `${tallestPx}px`);
    });
    return () => {
      stop();
      drawer.style.removeProperty('--notes-height');
    };
  }, [isActive]);
  return (
    <div ref={notes} className="terminal__notes">
      {children}
    </div>
  );
}

import { useEffect, useRef, type ReactNode } from 'react';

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
    let [tallestPx, frame] = [0, 0];
    const grow = (): void => {
      tallestPx = Math.max(tallestPx, element.offsetHeight);
      drawer.style.setProperty('--notes-height', `${tallestPx}px`);
    };
    // A resize inside the observer's callback would be reported as an error.
    const sizes = new ResizeObserver(() => (frame = requestAnimationFrame(grow)));
    sizes.observe(element);
    return () => {
      sizes.disconnect();
      cancelAnimationFrame(frame);
      drawer.style.removeProperty('--notes-height');
    };
  }, [isActive]);
  return (
    <div ref={notes} className="terminal__notes">
      {children}
    </div>
  );
}

import { useEffect, useRef } from 'react';

export type PointerLook = 'spotlight' | 'laser';

/** Follows the mouse or the focused element, so that the pointer also works with the keyboard. */
export function Pointer({ look }: { readonly look: PointerLook }) {
  const dot = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const put = (x: number, y: number): void =>
      dot.current?.style.setProperty('transform', `translate(${x}px, ${y}px)`);
    const move = (event: PointerEvent): void => put(event.clientX, event.clientY);
    const focus = (event: FocusEvent): void => {
      if (!(event.target instanceof Element) || !event.target.closest('.stage, .explore')) return;
      const { left, top, width, height } = event.target.getBoundingClientRect();
      put(left + width / 2, top + height / 2);
    };
    put(window.innerWidth / 2, window.innerHeight / 2);
    window.addEventListener('pointermove', move);
    window.addEventListener('focusin', focus);
    return () => {
      window.removeEventListener('pointermove', move);
      window.removeEventListener('focusin', focus);
    };
  }, []);
  return (
    <div className={`pointer pointer--${look}`} aria-hidden="true" data-look={look}>
      <div ref={dot} className="pointer__dot" />
    </div>
  );
}

import { useLayoutEffect, useRef } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { clamp } from '../../kit/look/geometry.ts';
import type { DraggedPart } from './usePartDrag.ts';

/** Half of the hint's greatest width, and its least distance from a finger, in CSS pixels. */
const [HINT_REACH, FINGER] = [150, 36];

/** A copy of the dragged part that follows the pointer, under a hint that says what releasing it does. */
export function PartGhost({ name, element, home, from, at, outcome }: DraggedPart) {
  const { t } = useTexts('stage');
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { offsetWidth: width, offsetHeight: height } = element;
    const copy = element.cloneNode(true) as HTMLElement;
    Object.assign(copy.style, { left: 0, top: 0, width: `${width}px`, height: `${height}px` });
    copy.style.scale = String(home.width / width);
    frame.current!.replaceChildren(copy);
    element.toggleAttribute('data-held', true);
    return () => element.removeAttribute('data-held');
  }, [element, home]);
  const [x, y] = [home.x + at.clientX - from.clientX, home.y + at.clientY - from.clientY];
  const hintX = clamp(at.clientX, HINT_REACH, innerWidth - HINT_REACH);
  const hintY = Math.max(48, Math.min(y - 6, at.clientY - FINGER));
  return (
    <>
      <div className="part-shield" />
      <div ref={frame} className="part-ghost" style={{ translate: `${x}px ${y}px` }} inert aria-hidden="true" />
      <b className={`part-hint part-hint--${outcome}`} style={{ translate: `${hintX}px ${hintY}px` }}>
        {t(`release.${outcome}`, { name })}
      </b>
    </>
  );
}

import { useEffect, useRef, useState, type KeyboardEvent, type PointerEvent } from 'react';
import { watchSize } from './watch-size.ts';

interface SplitterProps {
  readonly label: string;
  /** The edge of the parent element that the splitter moves. */
  readonly edge: 'top' | 'right';
  readonly min: number;
  readonly max: number;
  /** Receives the parent's new size in pixels, or 0 to restore its default size. */
  readonly onResize: (size: number) => void;
  /** Called for a press that doesn't move it. */
  readonly onTap?: () => void;
}

/** Pixels per key press. */
const STEP = 24;

const parentOf = (handle: HTMLElement): HTMLElement => (handle.offsetParent ?? handle.parentElement) as HTMLElement;

/** A handle that resizes its positioned parent by dragging or with arrow keys. Enter or a double-click resets it. */
export function Splitter({ label, edge, min, max, onResize, onTap }: SplitterProps) {
  const handle = useRef<HTMLDivElement>(null);
  const dragStart = useRef<{ position: number; size: number; hasMoved?: boolean } | null>(null);
  const [size, setSize] = useState(min);
  const isTop = edge === 'top';
  const dimension = isTop ? 'offsetHeight' : 'offsetWidth';
  useEffect(() => {
    const parent = parentOf(handle.current!);
    return watchSize(parent, () => setSize(parent[dimension]));
  }, [dimension]);
  // CSS may limit the size that was asked for, so changes start from the size on the screen.
  const measure = (): number => parentOf(handle.current!)[dimension];
  const resize = (next: number): void => onResize(Math.round(Math.max(min, Math.min(max, next))));
  const positionOf = (event: PointerEvent): number => (isTop ? -event.clientY : event.clientX);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === (isTop ? 'ArrowUp' : 'ArrowRight')) resize(measure() + STEP);
    else if (event.key === (isTop ? 'ArrowDown' : 'ArrowLeft')) resize(measure() - STEP);
    else if (event.key === 'Home') resize(min);
    else if (event.key === 'End') resize(max);
    else if (event.key === 'Enter') onResize(0);
    else return;
    event.preventDefault();
  };
  return (
    <div
      ref={handle}
      className={`splitter splitter--${edge}`}
      role="separator"
      aria-orientation={isTop ? 'horizontal' : 'vertical'}
      aria-label={label}
      aria-valuenow={size}
      aria-valuemin={Math.min(min, size)}
      aria-valuemax={Math.max(max, size)}
      tabIndex={0}
      onKeyDown={onKeyDown}
      onDoubleClick={() => onResize(0)}
      onPointerDown={(event) => {
        dragStart.current = { position: positionOf(event), size: measure() };
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={(event) => {
        const start = dragStart.current;
        if (!start) return;
        start.hasMoved ||= Math.abs(positionOf(event) - start.position) > 3;
        if (start.hasMoved) resize(start.size + positionOf(event) - start.position);
      }}
      onPointerUp={() => dragStart.current?.hasMoved || onTap?.()}
      onLostPointerCapture={() => (dragStart.current = null)}
    />
  );
}

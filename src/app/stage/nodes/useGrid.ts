import { useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { glide, type Way } from './glide.ts';
import { glidesFreely, gridFor, isSameField, nextGrid, placeAt, slotAt, type Field, type Grid } from './slots.ts';

/**
 * The grid for a field's pods. When a change in their number changes their size, each pod is animated to its new
 * position. Further size changes wait until the animation ends.
 */
export function useGrid(
  places: number,
  field: Field,
): { readonly grid: Grid; readonly ref: RefObject<HTMLDivElement | null> } {
  const [drawn, setDrawn] = useState(() => gridFor(places, field));
  const [gliding, setGliding] = useState(false);
  const stays = isSameField(drawn.field, field);
  const grid = gliding && stays ? drawn : nextGrid(drawn, places, field);
  if (grid !== drawn) {
    setDrawn(grid);
    setGliding(stays);
  }
  const ref = useRef<HTMLDivElement>(null);
  const finish = useRef<() => void>(undefined);
  const last = useRef({ grid, places });
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { grid, places };
    if (before.grid === grid) return;
    // The offsets of an earlier glide belong to another grid, and would throw the pods out of their node.
    finish.current?.();
    finish.current = gliding ? glide(waysOf(ref.current!, before, grid), () => setGliding(false)) : undefined;
  }, [grid, places, gliding]);
  return { grid, ref };
}

/** The offset of each pod's old position from its new one. If any would pass over another, those that move fade in. */
function waysOf(
  { children }: HTMLElement,
  before: { readonly grid: Grid; readonly places: number },
  grid: Grid,
): Way[] {
  const pods = ([...children] as HTMLElement[])
    .filter((child) => child.matches('.pod__place'))
    .map((what) => {
      const slot = slotAt(grid, { x: parseFloat(what.style.marginLeft), y: parseFloat(what.style.marginTop) });
      return { what, slot };
    });
  const isFree = pods.every(({ slot }) => slot < before.places && glidesFreely(before.grid, grid, slot));
  return pods.map(({ what, slot }) => {
    const [from, to] = [placeAt(before.grid, slot), placeAt(grid, slot)];
    return { what, x: from.x - to.x, y: from.y - to.y, fades: !isFree && slot > 0 };
  });
}

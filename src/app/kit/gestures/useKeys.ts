import { useCallback, type KeyboardEvent } from 'react';
import { keyOf } from '../../ui/index.ts';
import { mayChange } from '../../state/index.ts';
import { deleteObject, fault, inspect, lookCloser, machineOf, processSwitch, togglePower } from './actions.ts';
import { isOwnButton, targetAt } from './targets.ts';

const arrows: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** Handles keys on the stage: Enter looks closer, Space inspects, P stops or starts, Delete deletes and arrows move. */
export function useKeys(): (event: KeyboardEvent<HTMLElement>) => void {
  return useCallback((event) => {
    const found = targetAt(event.target);
    if (!found || isOwnButton(event.target) || event.ctrlKey || event.metaKey || event.altKey) return;
    if (act(keyOf(event.nativeEvent), found)) event.preventDefault();
  }, []);
}

function act(key: string, { target, element }: NonNullable<ReturnType<typeof targetAt>>): boolean {
  const arrow = arrows[key];
  if (arrow) return walk(element, arrow);
  const machine = machineOf(target);
  switch (key) {
    case 'Enter':
      lookCloser(target);
      return true;
    case ' ':
      inspect(target);
      return true;
    case 'p': {
      const change = processSwitch(target);
      if (change) fault(change, target.key);
      else if (machine !== undefined) togglePower(machine);
      return (change ?? machine) !== undefined;
    }
    case 'Delete':
    case 'Backspace':
      if (target.kind !== 'object' || !target.key.startsWith('pods/') || !mayChange(target.key)) return false;
      deleteObject(target.key);
      // The element is about to be removed, so move the focus to its card.
      element.closest<HTMLElement>('.react-flow__node, .stage')?.focus();
      return true;
    default:
      return false;
  }
}

/** Moves the focus to the nearest element of the same kind in a direction: among cards, or among pods and badges. */
function walk(from: HTMLElement, [dx, dy]: readonly [number, number]): boolean {
  const at = middle(from);
  let best: HTMLElement | undefined;
  let bestCost = Infinity;
  for (const element of from.closest('.stage')?.querySelectorAll<HTMLElement>('[data-target][tabindex]') ?? []) {
    const to = middle(element);
    const [x, y] = [to.x - at.x, to.y - at.y];
    const along = x * dx + y * dy;
    if (element === from || along < 4 || element.matches('button') !== from.matches('button')) continue;
    const cost = along + 3 * Math.abs(x * dy + y * dx);
    if (cost < bestCost) [best, bestCost] = [element, cost];
  }
  best?.focus();
  return best !== undefined;
}

function middle(element: HTMLElement): { readonly x: number; readonly y: number } {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}

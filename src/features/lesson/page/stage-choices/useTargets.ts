import { useEffect, useState } from 'react';
import { isOwnButton } from '../../../../app/kit/gestures/targets.ts';
import { everyFrame } from '../../../../app/ui/frames.ts';
import type { Choice } from '../../../../app/guide/document/model.ts';
import { findTargets, SELECTABLE, targetHit, type ChoiceTarget } from './targets.ts';

const REFRESH_MS = 60;

export interface Targets {
  readonly stage: HTMLElement | null;
  readonly targets: readonly ChoiceTarget[];
}

const partsOf = ({ stage, targets }: Targets): unknown[] => [
  stage,
  ...targets.flatMap(({ index, element, box }) => [index, element, ...Object.values(box)]),
];

function isSame(a: Targets, b: Targets): boolean {
  const [before, after] = [partsOf(a), partsOf(b)];
  return before.length === after.length && before.every((part, at) => part === after[at]);
}

/** Follows the choices' targets as the picture moves, or another view opens. */
export function useTargets(choices: readonly Choice[]): Targets {
  const [found, setFound] = useState<Targets>({ stage: null, targets: [] });
  useEffect(() => {
    let lookedMs = -Infinity;
    return everyFrame((nowMs) => {
      if (nowMs - lookedMs < REFRESH_MS) return;
      lookedMs = nowMs;
      const stage = document.getElementById('stage');
      const next = { stage, targets: stage ? findTargets(stage, choices) : [] };
      setFound((before) => (isSame(before, next) ? before : next));
    });
  }, [choices]);
  return found;
}

/**
 * Takes a click, Enter or Space on the stage's things away from the stage, which would open the inspector or another
 * view. `onPress` gets the target, or only the element if that isn't one. Menus and drags work as usual.
 */
export function useTargetPresses(
  { stage, targets }: Targets,
  onPress: (element: Element, target: ChoiceTarget | undefined) => void,
): void {
  useEffect(() => {
    if (!stage || targets.length === 0) return undefined;
    const take = (event: MouseEvent | KeyboardEvent): void => {
      if ('key' in event && event.key !== 'Enter' && event.key !== ' ') return;
      const [at, origin] = [event.target as Element, stage.getBoundingClientRect()];
      const isPointed = 'clientX' in event && event.detail > 0 && !at.closest('.view-bar');
      const point = isPointed ? { x: event.clientX - origin.x, y: event.clientY - origin.y } : undefined;
      const target = targetHit(targets, at, point);
      const element = target?.element ?? (isOwnButton(at) ? null : at.closest(SELECTABLE));
      if (!element) return;
      event.preventDefault();
      event.stopPropagation();
      onPress(element, target);
    };
    const types = ['click', 'dblclick', 'keydown'] as const;
    for (const type of types) stage.addEventListener(type, take, true);
    for (const { element } of targets) element.toggleAttribute('data-choice', true);
    return () => {
      for (const type of types) stage.removeEventListener(type, take, true);
      for (const { element } of targets) element.toggleAttribute('data-choice', false);
    };
  }, [stage, targets, onPress]);
}

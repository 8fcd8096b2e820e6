// Finds what stands for each choice in whichever view is open. Boxes are in CSS pixels from the stage's corner.
import { targetAt } from '../../../../app/kit/gestures/targets.ts';
import type { Point, Rect } from '../../../../app/kit/look/geometry.ts';
import { refersTo } from '../../../../app/state/index.ts';
import type { Choice } from '../../../../app/guide/document/model.ts';
import { type Surroundings } from './places.ts';

export interface ChoiceTarget {
  /** The choice's position. Several targets can stand for one choice. */
  readonly index: number;
  readonly element: HTMLElement;
  readonly box: Rect;
}

export const SELECTABLE = '[data-target], [data-part]';
/** A smaller target also takes the clicks around it, up to this size. */
const FINGER = 36;

type Measurable = Element | Range;

export function boxIn(stage: Element, element: Measurable): Rect {
  const [origin, { x, y, width, height }] = [stage.getBoundingClientRect(), element.getBoundingClientRect()];
  const { round } = Math;
  return { x: round(x - origin.x), y: round(y - origin.y), width: round(width), height: round(height) };
}

function standsFor(element: HTMLElement, name: string): boolean {
  const { part, target } = element.dataset;
  return part === name || (target !== undefined && refersTo(name, targetAt(element)!.target.key));
}

/** If an object is drawn twice, as a pod is on its node and in its workload, the larger drawing is the target. */
export function findTargets(stage: Element, choices: readonly Choice[]): ChoiceTarget[] {
  const found = [...stage.querySelectorAll<HTMLElement>(SELECTABLE)].flatMap((element) => {
    const index = choices.findIndex(({ target }) => target !== undefined && standsFor(element, target));
    const isTarget = index >= 0 && element.checkVisibility?.({ visibilityProperty: true }) !== false;
    return isTarget ? { index, element, box: boxIn(stage, element) } : [];
  });
  found.sort((a, b) => a.box.width * a.box.height - b.box.width * b.box.height);
  const identityOf = ({ element }: ChoiceTarget): unknown =>
    element.dataset['part'] ? element : element.dataset['target'];
  return [...new Map(found.map((one) => [identityOf(one), one])).values()];
}

/** In a drawn view, what is inside a target is its sibling in the document. */
function liesOn(element: Element, target: Element): boolean {
  const { x, y, width, height } = boxIn(target, element);
  const whole = boxIn(target, target);
  return width > 0 && x >= -1 && y >= -1 && x + width <= whole.width + 1 && y + height <= whole.height + 1;
}

/** The smallest target that contains an element, or else a point, or else is within a finger's width of it. */
export function targetHit(targets: readonly ChoiceTarget[], at: Element, point?: Point): ChoiceTarget | undefined {
  // A click on another card is meant for that card, unless a target is inside it or is the area around it.
  const other = at.closest(SELECTABLE);
  const near = targets.filter(
    ({ element }) => !other || other.contains(element) || !element.dataset['target'] || liesOn(other, element),
  );
  const within = (least: number): ChoiceTarget | undefined =>
    point &&
    near.find(
      ({ box: { x, y, width, height } }) =>
        Math.abs(point.x - x - width / 2) < Math.max(width, least) / 2 &&
        Math.abs(point.y - y - height / 2) < Math.max(height, least) / 2,
    );
  return targets.find(({ element }) => element.contains(at)) ?? within(0) ?? within(FINGER);
}

/** A block's box is often much wider than its words. Generated text has no range. */
function wordsIn(element: Element): Measurable {
  if (element.matches('.pod, .drawn-pod') || element.textContent === '') return element;
  const range = document.createRange();
  range.selectNodeContents(element);
  return range;
}

/** What a mark for an element shouldn't cover: the other answers, and the stage's words, icons and pods. */
export const surroundingsOf = (stage: Element, targets: readonly ChoiceTarget[], own: Element): Surroundings => ({
  stage: boxIn(stage, stage),
  answers: targets.flatMap(({ element, box }) => (element === own ? [] : box)),
  content: [...stage.querySelectorAll('span, b, p, button, h3, dd, svg.lucide, .countdown')]
    .filter((element) => element !== own && !element.closest('.stage-choices'))
    .filter((element) => element.childElementCount === 0 || element.matches('button, svg'))
    .map((element) => boxIn(stage, wordsIn(element))),
});

import type { Node } from '@xyflow/react';
import type { Target } from '../../state/index.ts';

/** The attribute that links an element to a target: `data-target="object nodes/node-1"`. */
export const targetAttribute = (target: Target): { readonly 'data-target': string } => ({
  'data-target': `${target.kind} ${target.key}`,
});

/** `targetAttribute` for React Flow's wrapper around a card, which is the element that gets focus. */
export const wrapperAttributes = (target: Target): NonNullable<Node['domAttributes']> =>
  targetAttribute(target) as object;

/** Whether an element is a control with an action of its own, which must not select anything. */
export const isOwnButton = (at: EventTarget | null): boolean =>
  at instanceof Element && at.closest('button:not([data-target]), input, select') !== null;

/** The closest element with a `data-target` attribute, and its target. */
export function targetAt(
  element: EventTarget | null,
): { readonly target: Target; readonly element: HTMLElement } | undefined {
  const marked = element instanceof Element ? element.closest<HTMLElement>('[data-target]') : null;
  const [kind, key] = marked?.dataset['target']?.split(' ') ?? [];
  if (!marked || key === undefined || (kind !== 'object' && kind !== 'actor')) return undefined;
  return { target: { kind, key }, element: marked };
}

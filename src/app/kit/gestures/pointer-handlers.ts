import type { MouseEvent } from 'react';
import { pageState, store, type Target } from '../../state/index.ts';
import { lookCloser } from './actions.ts';
import { isOwnButton, targetAt } from './targets.ts';

/** What the first click of a double-click hit. Selecting it can move the picture under the second. */
let clicked: Target | undefined;

const isFreePlay = (): boolean =>
  store().lesson.getState().id === '' && !store().options.embedded && !pageState.getState().presenting;

/** In every view, a click selects a target, and a double-click looks at it more closely. */
export const pointerHandlers = {
  onClick(event: MouseEvent): void {
    if (isOwnButton(event.target) || !event.currentTarget.contains(event.target as Node)) return;
    const found = targetAt(event.target) ?? targetAt(document.elementFromPoint(event.clientX, event.clientY));
    if (event.detail > 1 && clicked) return;
    clicked = found?.target;
    // Its card looks like a command line, so people start typing.
    if (clicked?.key === 'users/kubectl' && isFreePlay()) store().offerLine();
    else if (clicked) store().selection.getState().select(clicked);
  },
  onDoubleClick(event: MouseEvent): void {
    if (isOwnButton(event.target)) return;
    const target = clicked ?? targetAt(event.target)?.target;
    clicked = undefined;
    if (target) lookCloser(target);
  },
};

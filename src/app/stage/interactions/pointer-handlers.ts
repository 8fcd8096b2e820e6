import type { MouseEvent } from 'react';
import { store } from '../../state/index.ts';
import { lookCloser } from './actions.ts';
import { isOwnButton, targetAt } from './targets.ts';

/** In every view, a click selects a target, and a double-click looks at it more closely. */
export const pointerHandlers = {
  onClick(event: MouseEvent): void {
    if (isOwnButton(event.target) || !event.currentTarget.contains(event.target as Node)) return;
    const found = targetAt(event.target) ?? targetAt(document.elementFromPoint(event.clientX, event.clientY));
    if (found) store().selection.getState().select(found.target);
  },
  onDoubleClick(event: MouseEvent): void {
    if (isOwnButton(event.target)) return;
    const found = targetAt(event.target);
    if (found) lookCloser(found.target);
  },
};

import { expect, test } from 'vitest';
import { startDrag, swallowTap } from './drag.ts';

test('only the touch that is ending is swallowed, however soon the next tap comes', () => {
  const clicks = (): boolean => document.body.dispatchEvent(new Event('touchend', { bubbles: true, cancelable: true }));
  swallowTap();
  expect([clicks(), clicks()]).toEqual([false, true]);
});

test('a drag selects no text', () => {
  const selects = (): boolean => document.body.dispatchEvent(new Event('selectstart', { cancelable: true }));
  startDrag({ clientX: 0, clientY: 0, timeStamp: 0 }, { move: () => {}, drop: () => {} });
  expect(selects()).toBe(false);
  window.dispatchEvent(new Event('pointerup'));
  expect(selects()).toBe(true);
});

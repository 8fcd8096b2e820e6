import { expect, test } from 'vitest';
import { swallowTap } from './drag.ts';

test('only the touch that is ending is swallowed, however soon the next tap comes', () => {
  const clicks = (): boolean => document.body.dispatchEvent(new Event('touchend', { bubbles: true, cancelable: true }));
  swallowTap();
  expect([clicks(), clicks()]).toEqual([false, true]);
});

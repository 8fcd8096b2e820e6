import { expect, test } from 'vitest';
import { glidePods } from './glide.ts';

test('no copy of a pod is drawn while the next view loads', async () => {
  const stage = document.body.appendChild(document.createElement('section'));
  const box = { left: '0px', top: '0px', width: '80px', height: '40px' };
  const place = { element: document.createElement('button'), box, color: 'blue' };
  const gliding = glidePods(stage, new Map([['object pods/default/web', place]]));
  expect(stage.querySelector('i')).toBeNull();
  await gliding;
  expect(stage.querySelector('i')).toBeNull();
});

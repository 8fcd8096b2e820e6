import { act, fireEvent, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { isPast, pageState, store } from '../../src/app/state/index.ts';
import { openApp, phone } from '../harness/app.tsx';
import { click, find, press } from '../harness/app/find.ts';

test('on a phone, the load keeps its label during failures, and the tray puts back what it has no room for', async () => {
  const app = await openApp({ first: true, hash: '#start=shop', size: phone });
  const users = await find('group', 'Users');
  await app.command({ type: 'fault', fault: 'power-off', target: ['node-2', 'node-3'] });
  await app.advanceBy(10_000);
  await waitFor(() => expect(users).toHaveTextContent(/^Users 12\/s.*fail/));
  await press('+ 1 more', await find('region', 'Power-off tray'));
  await click('menuitem', 'Power on: node-3');
  await waitFor(() => expect(store().world.poweredOff.keys('')).toEqual(['node-2']));
});

test('a drag that starts on a marker moves the playhead', async () => {
  const app = await openApp({ hash: '#start=shop', size: phone });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  const marker = await find('button', /^\d:\d\d: Powered off node-2/);
  marker.parentElement!.getBoundingClientRect = () => new DOMRect(0, 0, 200, 32);
  fireEvent.pointerDown(marker, { clientX: 198 });
  fireEvent.pointerMove(marker, { clientX: 196 });
  expect(isPast(store().playback.getState())).toBe(false);
  fireEvent.pointerMove(marker, { clientX: 100 });
  fireEvent.pointerUp(marker);
  const { playheadUs, nowUs, scrubbing } = store().playback.getState();
  expect(playheadUs! / nowUs).toBeCloseTo(0.5, 1);
  expect(scrubbing).toBe(false);
});

test('an output that is too long for the terminal offers more room, and then the way back', async () => {
  await openApp({ hash: '#start=shop' });
  act(() => store().offerLine('kubectl get pods -o yaml', true));
  await press('Show more output');
  expect(pageState.getState().maximized).toBe('drawer');
  await press('Shrink the terminal');
  expect(pageState.getState().maximized).toBeNull();
});

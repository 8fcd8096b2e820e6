import { act } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openApp } from '../../../../tests/harness/app.tsx';
import { navigate, store } from '../index.ts';

declare const kubeglass: { when(holds: () => boolean, options: { timeoutMs: number }): Promise<unknown> };

const isPaused = () => store().playback.getState().clock.paused;

/** Opens an idle cluster whose clock runs. `leave` lets real time pass without simulating all of it. */
async function open(hash = '#start=empty') {
  const app = await openApp({ hash });
  const now = performance.now.bind(performance);
  let awayMs = 0;
  const spy = vi.spyOn(performance, 'now').mockImplementation(() => now() + awayMs);
  onTestFinished(() => spy.mockRestore());
  const leave = async (seconds: number) => {
    awayMs += seconds * 1_000;
    await app.wait(600);
  };
  await leave(0);
  return { app, leave };
}

function hideTab() {
  const spy = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  onTestFinished(() => spy.mockRestore());
  document.dispatchEvent(new Event('visibilitychange'));
}

test('an idle cluster rests after ten minutes without input, and continues at the next touch or command', async () => {
  const { app, leave } = await open();
  await leave(590);
  expect(isPaused()).toBe(false);
  await leave(10);
  expect(isPaused()).toBe(true);
  dispatchEvent(new Event('pointermove'));
  await leave(590);
  expect(isPaused()).toBe(false);
  await leave(600);
  expect(isPaused()).toBe(true);
  expect((await app.command({ type: 'kubectl', line: 'get nodes' }))?.exitCode).toBe(0);
});

test('the input that ends a rest still plays, pauses or rewinds', async () => {
  const { app, leave } = await open();
  await leave(600);
  await app.user.keyboard(' ');
  await leave(0);
  expect(isPaused()).toBe(false);
  await leave(600);
  await app.command({ type: 'seek', virtualTimeMs: (await app.state()).nowMs - 200 });
  await leave(0);
  expect(isPaused()).toBe(true);
  act(() => store().toPresent());
  await leave(0);
  expect(isPaused()).toBe(false);
  await leave(600);
  await app.command({ type: 'pause' });
  await leave(600);
  dispatchEvent(new Event('pointermove'));
  await leave(0);
  expect(isPaused()).toBe(true);
});

test('an input that overtakes the start of a rest leaves later rests working', async () => {
  const { leave } = await open();
  const stop = store().playback.subscribe(() => (stop(), dispatchEvent(new Event('pointermove'))));
  await leave(600);
  expect(isPaused()).toBe(false);
  await leave(600);
  expect(isPaused()).toBe(true);
  dispatchEvent(new Event('pointermove'));
  await leave(0);
  expect(isPaused()).toBe(false);
});

test('a hidden tab rests after a minute, but not while something is in progress or a script waits', async () => {
  const { app, leave } = await open();
  await app.command({ type: 'speed', speed: 1 });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-1' });
  hideTab();
  await leave(60);
  expect(isPaused()).toBe(false);
  await app.advanceBy(1_000_000);
  await app.command({ type: 'play' });
  let isOver = false;
  const waiting = kubeglass.when(() => isOver, { timeoutMs: 600_000 });
  await leave(0);
  await leave(60);
  expect(isPaused()).toBe(false);
  isOver = true;
  await app.finish(waiting);
  await leave(55);
  expect(isPaused()).toBe(false);
  await leave(5);
  expect(isPaused()).toBe(true);
});

test.each([
  ['a presentation', '#start=empty', () => navigate({ presenting: true })],
  ['a visible embed', '?embed=1#start=empty', () => {}],
  ['the storm', '#start=empty', () => store().activity.enter({ activity: { kind: 'storm', day: '2027-01-04' } })],
])('%s never rests', async (_, hash, begin) => {
  const { app, leave } = await open(hash);
  act(() => void begin());
  // In Auto tempo, a presentation pauses by itself between events.
  await app.command({ type: 'speed', speed: 1 });
  await app.command({ type: 'play' });
  await leave(0);
  await leave(600);
  expect(store().playback.getState().clock).toMatchObject({ paused: false, isIdle: true });
});

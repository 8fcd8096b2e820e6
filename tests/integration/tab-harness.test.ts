import { expect, onTestFinished, test } from 'vitest';
import { freshSession } from '../../src/protocol/index.ts';
import { openTab } from '../harness/tab.ts';

test("a wait that doesn't end prints its condition and the tab's state", async () => {
  const { store, until, close } = await openTab();
  onTestFinished(close);
  await expect(until(() => store.session.isServed, 10)).rejects.toThrow(/after 10 ms: .*isServed.*"nowUs": \d+/s);
});

test("a session starts even if it's requested during the turn of the previous worker", async () => {
  const { store, until, close } = await openTab();
  onTestFinished(close);
  const stop = store.playback.subscribe(() => {
    stop();
    store.start(freshSession('next'));
  });
  await until(() => store.playback.getState().seed === 'next');
  expect(store.session.next).toBeUndefined();
});

import { expect, test } from 'vitest';
import { openTab } from '../harness/tab.ts';

const SECOND_US = 1_000_000;

test('a moment that the page has forgotten comes back by replay, and the present can be returned to', async () => {
  const { store, until, close } = await openTab();
  const { playback, world, branches } = store;
  const now = (): number => playback.getState().nowUs;
  const advance = async (seconds: number): Promise<void> => {
    store.clock({ type: 'advance', toUs: seconds * SECOND_US });
    await until(() => now() === seconds * SECOND_US);
  };
  await advance(40);
  void store.act({ type: 'kubectl', line: 'create namespace blue' });
  await until(() => playback.getState().done === 1);
  await advance(60);
  // Act as if the host had sent only the net result of the first 50 seconds.
  world.append([{ atUs: now(), table: 'links', key: 'none', after: null, span: 0 }], true, 50 * SECOND_US);
  await advance(61);
  expect(playback.getState().earliestUs).toBe(50 * SECOND_US);
  store.seek(0);
  expect(playback.getState().playheadUs).toBe(50 * SECOND_US);

  void branches.replayTo(35 * SECOND_US);
  await until(() => playback.getState().ghosts.length === 1 && world.byResource.count('namespaces') > 0);
  expect(playback.getState()).toMatchObject({ nowUs: 35 * SECOND_US, earliestUs: 0, clock: { paused: true } });
  expect(world.object('namespaces/blue')).toBeUndefined();
  store.seek(30 * SECOND_US);
  expect(playback.getState().playheadUs).toBe(30 * SECOND_US);
  expect(world.byResource.count('namespaces')).toBeGreaterThan(0);

  const [ghost] = playback.getState().ghosts;
  expect(ghost).toMatchObject({ fromUs: 40 * SECOND_US - 1, toUs: 61 * SECOND_US });
  void branches.returnTo(ghost!.id);
  await until(() => now() === 61 * SECOND_US);
  expect(world.object('namespaces/blue')).toBeDefined();
  close();
});

import { expect, test } from 'vitest';
import { openTab } from '../../../../tests/harness/tab.ts';
import { shop } from '../../../protocol/index.ts';
import { SliderGesture, type SliderAction } from './slider-gesture.ts';
import { replayed } from '../../../../tests/harness/wait.ts';

const scale: SliderAction = {
  effectUs: 60_000_000,
  commandOf: (replicas) => {
    const line = `kubectl scale deployment shop --replicas=${replicas}`;
    return { command: { type: 'kubectl', line }, code: line };
  },
};

test('a drag applies its latest value at once, even while paused, as one undo step with one notice', async () => {
  const { store, until, close } = await openTab();
  store.start(shop);
  await until(() => store.world.object('deployments/default/shop') !== undefined);
  const replicas = (): unknown => store.world.object('deployments/default/shop')!.object.spec.replicas;
  const lines = () =>
    store.session.file.commands.flatMap(({ command }) => (command.type === 'kubectl' ? command.line : []));
  const [before, gesture] = [replicas(), new SliderGesture(store)];
  let frames = 0;
  store.onFrame = () => frames++;
  gesture.hold(true);
  gesture.move(4, scale);
  await until(() => replicas() === 4);
  expect(frames).toBeLessThanOrEqual(3);

  store.clock({ type: 'pause' });
  for (const value of [5, 6, 7, 8]) gesture.move(value, scale);
  gesture.hold(false);
  await until(() => !store.playback.getState().sliding);
  expect([replicas(), store.playback.getState().clock.paused]).toEqual([8, true]);
  expect(lines()).toEqual([4, 8].map((value) => scale.commandOf(value).code));
  expect(store.notices.getState().notices.filter(({ key }) => key === 'done')).toMatchObject([{ code: lines()[1] }]);

  let isUndone = false;
  void replayed(store.branches.undo()).then(() => (isUndone = true));
  await until(() => isUndone);
  expect([replicas(), lines()]).toEqual([before, []]);
  close();
});

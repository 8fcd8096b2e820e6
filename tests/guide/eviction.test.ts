import { expect, onTestFinished, test } from 'vitest';
import { lastAction } from '../../src/app/state/actions.ts';
import { startCluster } from '../harness/random-cluster.ts';

test('an eviction stays scheduled until the pod is deleted', async () => {
  const { store, kubectl, run, wait, close } = await startCluster();
  onTestFinished(close);
  const nowUs = () => store.playback.getState().nowUs;
  const awaited = () => lastAction(store.world)!.wait!;
  await kubectl('kubectl create deployment web --image=nginx --replicas=3');
  await wait(20);
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(70);
  const { dueUs } = awaited();
  await wait((dueUs! - nowUs()) / 1_000_000);
  expect(awaited().kind).toBe('evict');
  while (awaited().kind === 'evict') {
    expect(awaited().dueUs).toBe(dueUs);
    await wait(0.0002);
  }
});

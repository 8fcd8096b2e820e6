import { expect, onTestFinished, test } from 'vitest';
import { readRecovery } from '../../src/app/guide/status/recovery.ts';
import { nodeFailureOf } from '../../src/app/stage/failures/node-failure.ts';
import { startCluster } from '../harness/random-cluster.ts';

test('an eviction stays scheduled until the pod is deleted', async () => {
  const { store, kubectl, run, wait, close } = await startCluster();
  onTestFinished(close);
  const nowUs = () => store.playback.getState().nowUs;
  const recovery = () => readRecovery(store, nodeFailureOf(store.world, 'node-2', 50_000_000)!, nowUs());
  await kubectl('kubectl create deployment web --image=nginx --replicas=3');
  await wait(20);
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(70);
  const { dueUs } = recovery();
  await wait((dueUs! - nowUs()) / 1_000_000);
  expect(recovery().stage).toBe('tolerating');
  while (recovery().stage === 'tolerating') {
    expect(recovery().dueUs).toBe(dueUs);
    await wait(0.0002);
  }
});

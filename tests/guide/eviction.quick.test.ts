import { expect, onTestFinished, test } from 'vitest';
import { skipAction } from '../../src/app/guide/status/steps/on-stage.ts';
import { lastAction } from '../../src/app/state/queries/actions.ts';
import { workers } from '../../src/protocol/index.ts';
import { startCluster } from '../harness/random-cluster.ts';
import { statusOf } from '../harness/status.ts';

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

test("the countdown is for the user's pod, and says why a new leader makes it longer", async () => {
  const { store, kubectl, run, wait, close } = await startCluster(workers({ count: 6, dns: true, replicas: 3 }));
  onTestFinished(close);
  const note = async (language: 'en' | 'ko' = 'en') => skipAction((await statusOf(store)).facts, language)?.description;
  const holder = () =>
    String(store.world.object('leases/kube-system/kube-controller-manager')!.object['spec'].holderIdentity);
  await kubectl('create deployment web --image=nginx --replicas=6');
  await wait(20);
  await run({ type: 'fault', fault: 'power-off', target: ['control-plane', 'etcd-1', 'node-1', 'node-4'] });
  await wait(120);
  expect(store.playback.getState().upcoming.join()).toContain('coredns');
  expect(await note()).toMatch(/^web-\S+ will be evicted in [^.]+\.$/);
  await run({ type: 'fault', fault: 'power-off', target: holder().split('_')[0]! });
  await wait(25);
  expect(await note()).toMatch(/^web-\S+ will be evicted in 4 minutes 5/);
  const { id } = (await statusOf(store)).facts.actions.find(({ kind }) => kind === 'node-failure')!;
  const { document, steps, times } = await statusOf(store, 'en', { action: id });
  expect(`${steps.at(-1)} ${times.at(-1)}`).toMatch(/will evict .* in 4:5\d$/);
  expect(document.sentences.join(' ')).toContain('new leader, which started the eviction timer');
  expect((await statusOf(store, 'ko', { action: id })).document.sentences.join(' ')).toContain('리더가 바뀌어');
});

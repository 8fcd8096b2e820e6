import { expect, test } from 'vitest';
import { nodeFailureOf } from '../../../read-cluster/node-failure.ts';
import { wordsOf } from '../../../app/state/index.ts';
import { shop } from '../../../protocol/presets/shop.ts';
import { Runner } from '../page/runner.ts';
import { openLab } from './lab.ts';

test.each([
  ['etcd', '+usersServed -noEtcd -notDeleted +restartedUnseen -unrecorded'],
  ['kube-apiserver', '+usersServed -noServer -notDeleted +restartedUnseen -unrecorded'],
  ['kube-scheduler', '+usersServed +answers -noScheduler +restarted +noticed'],
  ['kube-controller-manager', '+usersServed +answers -staleEndpoint +restarted -unwatched'],
  ['node-2/kubelet', '+usersContainers +answers -notStarted -noKubelet +noticed'],
  ['node-2/containerd', '+usersContainers +answers -notStarted -noRuntime +noticed'],
  ['node-2/kube-proxy', '+usersRules +answers +replaced -staleRules +restarted +noticed'],
  ['node-2/kubelet node-1/kube-proxy', '+usersRules +answers -notStarted -staleRules -noKubelet +noticed'],
  ['kube-scheduler node-1/kubelet', '+usersContainers +answers -noScheduler -noKubelet +noticed'],
])('without %s: %s', async (parts, expected) => {
  const lab = await openLab(shop);
  await lab.stop(...parts.split(' '));
  expect(await lab.answers()).toBe(expected);
});

test("a dead node doesn't spoil the next experiment, and the user's own commands stay", async () => {
  const { store, runner, ...lab } = await openLab(shop);
  await lab.stop('kube-controller-manager');
  expect(await lab.answers(['noticed', 'users', 'replaced', 'users'])).toBe(
    '-unwatched +usersServed -staleEndpoint +usersServed',
  );
  expect(store.playback.getState().ghosts).toEqual([]);
  await lab.answers(['noticed']);
  await lab.kubectl('create configmap mine');
  await lab.stop('kube-scheduler');
  expect(await lab.answers(['users'])).toBe('+usersServed');
  expect(Object.keys(runner.state.getState().results)).toEqual(['users']);
  expect(store.world.object('configmaps/default/mine')).toBeDefined();
});

test('an experiment is found in the log, so it is undone after a reload too', async () => {
  const { store, ...lab } = await openLab(shop);
  await lab.stop('kube-scheduler');
  const pods = store.world.readyPods.keys('').toSorted();
  await lab.answers(['replaced']);
  await lab.finish(new Runner(store).undo().then((isDone) => expect(isDone).toBe(true)));
  expect(store.world.readyPods.keys('').toSorted()).toEqual(pods);
  expect(wordsOf(store.session.file.commands.at(-1)!.command)).toContain('stop');
});

test('an experiment that the user interferes with has no result', async () => {
  const { runner, ...lab } = await openLab(shop);
  await lab.stop('kube-scheduler');
  await lab.finish(runner.start('noticed'));
  await lab.run({ type: 'fault', fault: 'power-on', target: 'node-3' });
  await lab.wait(100);
  expect(runner.state.getState()).toEqual(expect.objectContaining({ running: undefined, results: {} }));
});

test("a pod that couldn't be deleted is still there once etcd is back", async () => {
  const { store, ...lab } = await openLab(shop);
  const pods = store.world.readyPods.keys('').toSorted();
  await lab.stop('etcd');
  await lab.answers(['replaced']);
  await lab.run({ type: 'fault', fault: 'start', target: 'etcd' });
  await lab.wait(40);
  expect(store.world.readyPods.keys('').toSorted()).toEqual(pods);
});

test("a dead node's countdown starts again with the controller manager, and is right", async () => {
  const { store, runner, ...lab } = await openLab(shop);
  const failure = () => nodeFailureOf(store.world, 'node-3', 50_000_000)!;
  await lab.stop('kube-controller-manager');
  await lab.answers(['noticed']);
  await lab.run({ type: 'fault', fault: 'start', target: 'kube-controller-manager' });
  await lab.wait(25);
  await lab.wait((failure().untilUs! - runner.scene.nowUs) / 1_000_000 - 1);
  expect(failure().believed).toBe('Ready');
  await lab.wait(8);
  expect(failure().believed).toBe('Unknown');
});

import { expect, onTestFinished, test } from 'vitest';
import { openCluster } from '../../../../tests/harness/cluster-tab.ts';
import { openTab } from '../../../../tests/harness/tab.ts';
import { isReady } from '../../../read-cluster/objects.ts';
import { viewUs } from '../../state/index.ts';
import { activityAt, holds } from './activity.ts';
import { replayed } from '../../../../tests/harness/wait.ts';

async function open() {
  const tab = await openTab();
  onTestFinished(() => tab.close());
  const { store } = tab;
  const cluster = openCluster(tab);
  const nowUs = () => viewUs(store.playback.getState());
  const shown = () => {
    const { controller } = activityAt(store.marks, nowUs());
    return controller && holds(controller, store.world, nowUs()) ? controller.method : undefined;
  };
  const undo = (): Promise<void> => {
    let isUndone = false;
    void replayed(store.branches.undo()).then(() => (isUndone = true));
    return tab.until(() => isUndone);
  };
  return { ...cluster, store, nowUs, shown, undo };
}

async function withEvictionDue() {
  const cluster = await open();
  await cluster.kubectl('create deployment web --image=nginx --replicas=3');
  await cluster.wait(20);
  await cluster.run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await cluster.wait(90);
  expect(cluster.shown()).toBe('tainteviction.scheduled');
  return cluster;
}

test('a canceled eviction is predicted only in the past, also after a later command', async () => {
  const { run, kubectl, wait, shown, store, nowUs } = await withEvictionDue();
  const dueUs = nowUs();
  await run({ type: 'fault', fault: 'power-on', target: 'node-2' });
  await wait(60);
  expect(shown()).not.toBe('tainteviction.scheduled');
  await kubectl('get pods');
  expect(shown()).toBeUndefined();
  store.seek(dueUs);
  expect(shown()).toBe('tainteviction.scheduled');
});

test('no eviction is predicted on a node that is Ready again, even before its taint is removed', async () => {
  const { run, wait, shown, store } = await withEvictionDue();
  await run({ type: 'fault', fault: 'power-on', target: 'node-2' });
  const node = () => store.world.object('nodes/node-2')!;
  while (!isReady(node())) await wait(0.05);
  expect(node().object.spec.taints).toContainEqual(expect.objectContaining({ effect: 'NoExecute' }));
  expect(shown()).not.toBe('tainteviction.scheduled');
});

test('Undo shows the eviction of the future that it returns to', async () => {
  const { run, kubectl, wait, shown, undo } = await withEvictionDue();
  await run({ type: 'fault', fault: 'power-on', target: 'node-2' });
  await wait(60);
  await kubectl('get pods');
  await kubectl('delete deployment web');
  await undo();
  await wait(1);
  expect(shown()).toBeUndefined();
  await undo();
  await wait(1);
  expect(shown()).toBe('tainteviction.scheduled');
});

test('an eviction that a restarted controller manager has forgotten is not predicted', async () => {
  const { run, kubectl, wait, shown } = await withEvictionDue();
  const target = 'control-plane/kube-controller-manager';
  await run({ type: 'fault', fault: 'stop', target });
  await run({ type: 'fault', fault: 'power-on', target: 'node-2' });
  await wait(40);
  await kubectl('taint node node-2 node.kubernetes.io/unreachable-');
  await run({ type: 'fault', fault: 'start', target });
  await wait(60);
  await kubectl('get pods');
  expect(shown()).toBeUndefined();
});

test('no retry is predicted for a suspended Job', async () => {
  const { kubectl, wait, shown } = await open();
  await kubectl('create job fails --image=busybox -- false');
  await wait(8);
  expect(shown()).toBe('job.backoff');
  await kubectl(`patch job fails -p '{"spec":{"suspend":true}}'`);
  expect(shown()).toBeUndefined();
});

test('a disk is said to attach only while its attachment exists', async () => {
  const { apply, kubectl, wait, shown, store, nowUs } = await open();
  await apply(`---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers: [{name: db, image: nginx}]}}`);
  await wait(15);
  expect(shown()).toBe('attachdetach.attach');
  const { controller } = activityAt(store.marks, nowUs());
  await kubectl('delete pod db --wait=false');
  await wait(20);
  expect(holds(controller!, store.world, nowUs())).toBe(false);
});

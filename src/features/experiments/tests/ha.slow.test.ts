import { expect, test } from 'vitest';
import { presetOf } from '../../../app/shell/cluster-editor/presets.ts';
import { inspectionOf } from '../../../protocol/index.ts';
import { shop } from '../../../protocol/presets/shop.ts';
import { openLab } from './lab.ts';

const openHa = () => openLab({ ...shop, topology: presetOf('ha'), commands: [] });

test.each([
  ['etcd', '+quorum +replaced'],
  ['kube-apiserver', '+otherServer +replaced'],
  ['kube-scheduler', '+answers +replacedBySpare'],
  ['kube-controller-manager', '+answers +replacedBySpare'],
])('everything works without the leading %s', async (component, expected) => {
  const lab = await openHa();
  const all = [...lab.store.world.tables.actors.values()].filter((actor) => actor.component === component);
  const leader = all.find(
    (actor) =>
      inspectionOf(actor, 'etcd')?.raft?.role === 'leader' ||
      inspectionOf(actor, 'kube-scheduler', 'kube-controller-manager')?.leader,
  );
  await lab.stop((leader ?? all[0]!).id);
  // The users come last, so that the others start before a new leader is elected.
  expect(await lab.answers(['kubectl', 'replaced', 'restarted', 'noticed', 'users'])).toBe(
    `${expected} +restarted +noticed +usersServed`,
  );
});

test('without a quorum, the sample app still serves its users', async () => {
  const lab = await openHa();
  await lab.stop('etcd-1/etcd', 'etcd-2/etcd');
  expect(await lab.answers()).toBe('+usersServed -noQuorum -notDeleted +restartedUnseen -unrecorded');
});

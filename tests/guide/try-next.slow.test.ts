import { expect, test } from 'vitest';
import { addShop } from '../../src/app/guide/status/next/shop.ts';
import { triedIn, tryNext } from '../../src/app/guide/status/next/try-next.ts';
import { presetOf } from '../../src/app/shell/cluster-editor/presets.ts';
import { restartOn } from '../../src/app/shell/cluster-editor/start-preset.ts';
import { createAppStore } from '../../src/app/state/index.ts';
import { markTried } from '../../src/app/state/storage/tried.ts';
import {
  defaultTopology,
  freshSession,
  givenBefore,
  livePresetIds,
  livePresets,
  shop,
  type SessionFile,
} from '../../src/protocol/index.ts';
import { openCluster } from '../harness/cluster-tab.ts';
import { statusOf } from '../harness/status.ts';
import { openTab } from '../harness/tab.ts';

async function open(first: SessionFile) {
  const tab = await openTab({ first, givenBefore }, createAppStore);
  const cluster = { ...tab, ...openCluster(tab) };
  const status = () => statusOf(tab.store);
  const offer = async () => tryNext((await status()).facts, 'en');
  /** Selects the offer, which must have this label, and returns the status some seconds later. */
  const select = async (label: string | RegExp, seconds: number) => {
    const next = await offer();
    expect(next?.label).toMatch(label);
    next!.run!();
    await cluster.wait(0.1);
    await cluster.wait(seconds);
    return status();
  };
  return { ...cluster, status, offer, select };
}

test.each(livePresetIds)(
  "%s opens with served users, and its set-up is nobody's action, also after Restart",
  async (id) => {
    const { store, status, until } = await open(livePresets[id]);
    const untouched = { cluster: 'demo', preset: id, users: 'served', actions: [] };
    expect((await status()).facts).toMatchObject(untouched);
    restartOn();
    await until(() => store.playback.getState().seed !== 'shop' && store.playback.getState().loading === null);
    expect((await status()).facts).toMatchObject(untouched);
    expect(store.playback.getState().done).toBe(0);
    expect(store.tallies.between(0, Infinity).filter(({ failed }) => failed > 0)).toEqual([]);
  },
);

test('a lost zone is named, and costs only pods of the shop', async () => {
  const { select, wait, status } = await open(livePresets['live-zones']);
  const { headline, steps } = await select('Power off zone-b', 10);
  expect(headline.eyebrow).toBe('You powered off zone-b');
  expect(steps[0]).toBe('node-2 and node-5 lose power');
  await wait(400);
  expect((await status()).status.action?.result).toMatchObject({ outcome: 'done', newPods: 2 });
});

test('etcd survives the loss of its leader, but not of a second member', async () => {
  const { select, offer, kubectl } = await open(livePresets['live-ha']);
  expect((await select('Power off the etcd leader', 40)).headline.title).toMatch(/^etcd-\d took over/);
  expect(await kubectl('label node node-1 stored=yes')).toContain('labeled');
  expect((await select('Power off a second etcd member', 20)).headline.title).toBe("Changes can't be stored in etcd.");
  expect(await offer()).toBeUndefined();
});

test('the cloud adds a node for the load, and removes one after it', async () => {
  const { store, select } = await open(livePresets['live-cloud']);
  const { headline, steps, times } = await select('Raise the load', 240);
  expect(times[steps.indexOf('kubelets start 3 pods')]).toMatch(/^0:\d\d–1:\d\d$/);
  expect(headline.text).toBe("The pods didn't all fit, so the cluster autoscaler had the cloud add workers-1.");
  expect(steps.join('\n')).toMatch(/Cluster autoscaler asks the cloud for more nodes\n.*registers workers-1/);
  expect((await select('Lower the load', 1_200)).headline.title).toBe('The autoscaler went from 6 to 3 replicas.');
  expect(store.world.machinesByRole.count('worker')).toBe(2);
});

test('the GPU workload runs on a GPU node, until there are no GPUs left', async () => {
  const { select } = await open(livePresets['live-gpu']);
  expect((await select('Start the GPU workload', 20)).steps.join()).toMatch(/picks gpu-\d/);
  expect((await select('Scale trainer to 5', 20)).headline.text).toContain("isn't enough free `nvidia.com/gpu`");
  expect((await select('Scale trainer to 4', 20)).facts.pods).toEqual({ ready: 9, total: 9 });
});

test('each result leads to something new, and a second visit skips what was done', async () => {
  const { store, select, offer, run, kubectl, wait } = await open(shop);
  await select('Delete a pod', 3);
  expect((await select(/^Power off node-\d/, 420)).headline.title).toMatch(/^\d+ requests failed.$/);
  await select('Release a new version', 60);
  const { fix } = (await select('Release a broken version', 20)).status.problem!;
  expect([fix?.label, await offer()]).toEqual(['Roll back', undefined]);
  fix!.run!();
  await wait(0.1);
  await kubectl('cordon -l kubernetes.io/hostname=node-2');
  await wait(60);
  expect((await select('Power on node-2', 60)).headline.text).toContain('no new pods on a cordoned node');
  await select('Uncordon node-2', 5);
  expect((await select('Overload the shop', 20)).status.load?.isStrained).toBe(true);
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 12 });
  await wait(40);
  const { facts } = await select('Stop etcd', 5);
  markTried(store, triedIn(facts));
  const { tried } = store.settings.getState();

  const again = await open(shop);
  markTried(again.store, tried);
  const labels: unknown[] = [];
  for (const id of ['live-tiers', 'live-zones', 'outage', 'import', 'live-ha', 'live-cloud', 'live-gpu', 'capstone']) {
    labels.push((await again.offer())?.label);
    markTried(again.store, [id]);
  }
  expect(labels.join('\n')).toMatch(
    /three tiers\n.*whole zone\n.*outage\n.*YAML\n.*highly available.*\n.*cloud.*\n.*GPUs\nThe capstone/,
  );
  expect((await again.offer())?.label).toBe('Delete a pod');
}, 60_000);

test.each([presetOf('one'), presetOf('minikube'), defaultTopology])(
  'the shop is added to "$name" without a failed request, as one undo step',
  async (topology) => {
    const { store, status, wait, until } = await open(freshSession('1', topology));
    expect((await status()).facts.canAddShop).toBe(true);
    void addShop();
    for (let second = 0; second < 45; second++) await wait(1);
    const { facts, headline } = await status();
    expect(facts).toMatchObject({ canAddShop: false, users: 'served', pods: { ready: 5, total: 5 } });
    expect(headline.title).toMatch(/^5 new pods were serving/);
    expect((await status()).status.earlier).toEqual([]);
    expect(store.tallies.between(0, Infinity).filter(({ failed }) => failed > 0)).toEqual([]);
    void store.branches.undo();
    await until(() => store.playback.getState().ghosts.length > 0);
    expect(store.session.file.commands).toEqual([]);
  },
);

test('more pods than fit are offered a node, and a release among them is not called stuck', async () => {
  const { kubectl, wait, status } = await open(shop);
  await kubectl('scale deployment/shop --replicas=20');
  await wait(30);
  await kubectl('set image deployment/shop shop=nginx:1.28');
  for (let second = 0; second < 60; second += 3) {
    await wait(3);
    expect(JSON.stringify(await status().then(({ headline, blocks }) => [headline, blocks]))).not.toMatch(/stuck|undo/);
  }
  const add = (await status()).status.problem?.fix;
  expect(add?.label).toBe('Add a node');
  add!.run!();
  await wait(0.1);
  await wait(90);
  expect((await status()).facts.pods).toEqual({ ready: 22, total: 22 });
}, 60_000);

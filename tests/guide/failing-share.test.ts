import { expect, onTestFinished, test } from 'vitest';
import { failingShare, RECENT_US, requestOutcomesOf } from '../../src/app/kit/traffic/request-outcomes.ts';
import { workers } from '../../src/protocol/scenarios/topology.ts';
import { startCluster, type TestCluster } from '../harness/random-cluster.ts';

async function startShop(requestsPerSecond: number): Promise<TestCluster> {
  const cluster = await startCluster(workers({ count: 3 }));
  onTestFinished(cluster.close);
  await cluster.kubectl('create deployment shop --image=nginx --replicas=3');
  await cluster.kubectl('expose deployment shop --port=80');
  await cluster.wait(20);
  await cluster.run({ type: 'traffic', service: 'shop', requestsPerSecond });
  await cluster.wait(5);
  return cluster;
}

/** What the strip and the headline say in each of the next seconds. */
async function outcomesOver({ store, wait }: TestCluster, seconds: number): Promise<string[]> {
  const outcomes: string[] = [];
  while (outcomes.length < seconds) {
    await wait(1);
    const { nowUs } = store.playback.getState();
    outcomes.push(requestOutcomesOf(failingShare(store.tallies.between(nowUs - RECENT_US, nowUs), nowUs)));
  }
  return outcomes;
}

test.for([3, 5, 12, 1_000])('stale rules on one node of three fail 1 in 3 of %i requests per second', async (rate) => {
  const cluster = await startShop(rate);
  expect((await cluster.run({ type: 'fault', fault: 'stop', target: 'node-1/kube-proxy' })).exitCode).toBe(0);
  await cluster.kubectl('rollout restart deployment/shop');
  await cluster.wait(12);
  expect(new Set(await outcomesOver(cluster, 40))).toEqual(new Set(['third']));
});

test.for([5, 12, 1_000])('one dead node of three fails a steady 1 in 3 of %i requests per second', async (rate) => {
  const cluster = await startShop(rate);
  await cluster.run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await cluster.wait(5);
  expect(new Set(await outcomesOver(cluster, 30))).toEqual(new Set(['third']));
});

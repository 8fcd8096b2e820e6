import { expect, onTestFinished, test } from 'vitest';
import { stageCalls } from '../../src/app/stage/traffic/service-calls.ts';
import { usersSummary } from '../../src/app/stage/traffic/users-summary.ts';
import { openShop, statusOf } from '../harness/status.ts';

const [SHOP, CART] = ['services/default/shop', 'services/default/cart'];

async function open() {
  const cluster = await openShop();
  onTestFinished(() => cluster.close());
  const { playback } = cluster.store;
  return { ...cluster, calls: (selected?: string) => stageCalls(cluster.store, playback.getState().nowUs, selected) };
}

test("a lesson can leave out the shop's cart, unless one end of the call is selected", async () => {
  const { calls } = await open();
  expect(calls('nodes/node-1')).toMatchObject({ calls: [{ from: SHOP, to: CART, fails: false }], quiet: [CART] });
  for (const key of ['deployments/default/shop', 'deployments/default/cart', CART])
    expect(calls(key).quiet).toEqual([]);
});

test('a failing call is red and explained until it works again', async () => {
  const { calls, kubectl, wait, store } = await open();
  await kubectl('scale deploy cart --replicas=0');
  await wait(20);
  expect(calls().calls).toEqual([{ from: SHOP, to: CART, fails: true }]);
  expect((await statusOf(store)).headline).toMatchObject({
    title: 'Every request fails, because cart has no pods.',
    text: expect.stringMatching(/^shop calls cart\. .*scaled to 0/),
  });
  expect((await statusOf(store, 'ko')).headline.title).toBe('cart에 파드가 없어 요청이 모두 실패합니다.');
  await kubectl('scale deploy cart --replicas=1');
  await wait(15);
  expect(calls().calls).toEqual([{ from: SHOP, to: CART, fails: false }]);
});

test("a failed call isn't red once the users' outage is over", async () => {
  const { calls, run, wait, store } = await open();
  await run({ type: 'traffic', service: 'shop', requestsPerSecond: 60 });
  await run({ type: 'fault', fault: 'power-off', target: 'node-3' });
  await wait(40);
  const seen = new Set<string>();
  for (let second = 0; second < 30; second++) {
    await wait(1);
    const { tone } = usersSummary(store.tallies.between(0, Infinity), store.playback.getState().nowUs, 60);
    seen.add(`${tone} ${calls().calls.filter(({ fails }) => fails).length}`);
  }
  expect([...seen]).toEqual(expect.arrayContaining(['bad 1', 'ok 0']));
  expect(seen).not.toContain('ok 1');
});

test("a headline that names no Service doesn't give one Service's share as that of all requests", async () => {
  const { kubectl, run, wait, store } = await open();
  await kubectl('create deployment web --image=nginx');
  await kubectl('expose deployment web --port=80');
  await wait(10);
  await run({ type: 'traffic', service: 'web', requestsPerSecond: 24 });
  await kubectl('scale deploy cart --replicas=0');
  await wait(25);
  expect((await statusOf(store)).headline.title).toBe('Some requests fail, because cart has no pods.');
});
